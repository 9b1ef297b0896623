// What the pages name exists, and their generated parts are those of `npm run docs`.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  CALLS,
  HelloAnswerSchema,
  OutputSchema,
  TickAnswerSchema,
} from '../../sim/protocol/messages.ts';
import * as glossary from '../../tools/docs/glossary.ts';
import { blocksOf, codeIn, numberedGuides, PAGES, read } from '../../tools/docs/pages.ts';
import { protocolSchema } from '../../tools/docs/protocol.ts';
import { drawn, generated, GENERATED, PICTURES } from '../../tools/docs/tables.ts';
import {
  protocolFieldsIn,
  type Schema,
  schemaFieldsOf,
} from '../../tools/released/schema-fields.ts';
import { fast, slow } from '../setup/tier.ts';
import { assertShown } from './transcripts.ts';

for (const page of GENERATED) {
  // Formatting the long pages of the reference is costly, but most changes concern the language's.
  const tier = /^docs\/reference\/(?!language)/.test(page) ? slow : fast;
  tier.test(`${page} is up to date; otherwise run \`npm run docs\``, async () => {
    expect(read(page)).toBe(await generated(page));
  });
}

test.each(PICTURES)('$name is up to date; otherwise run `npm run docs`', async (picture) => {
  expect(readFileSync(`docs/pictures/${picture.name}`, 'utf8')).toBe(await drawn(picture.command));
});

slow.test('protocol.schema.json is up to date; otherwise run `npm run docs`', async () => {
  expect(readFileSync('docs/protocol.schema.json', 'utf8')).toBe(await protocolSchema());
});

test('protocol.schema.json has every field and choice that Whitewater sends or accepts', () => {
  const lines = {
    call: { anyOf: Object.values(CALLS) },
    helloAnswer: HelloAnswerSchema,
    tickAnswer: TickAnswerSchema,
    answer: OutputSchema,
  };
  const fields = protocolFieldsIn(read('docs/protocol.schema.json'));
  expect(fields).toEqual(
    Object.entries(lines).flatMap(([name, line]) => schemaFieldsOf(line as Schema, name)),
  );
  expect(fields).toContain('call.start.entries[].members.voters');
  expect(fields).toContain('tickAnswer.outputs[].status.role=leader');
});

test('protocol.md names only definitions that the schema has', () => {
  const { $defs } = JSON.parse(read('docs/protocol.schema.json')) as { $defs: object };
  const named = read('docs/reference/protocol.md').match(/(?<=\$defs\/)\w+/g)!;
  expect(Object.keys($defs)).toEqual(expect.arrayContaining(named));
});

const GUIDES = numberedGuides();
const MANUAL = PAGES.filter((page) => page.startsWith('docs/'));

test('the README lists every guide, and each leads to the next', () => {
  const guides = MANUAL.filter((page) => /^docs\/(?!bugs-found)[^/]+$/.test(page));
  expect(GUIDES.toSorted()).toEqual(guides);
  for (const [at, next] of GUIDES.slice(1).entries()) {
    const lastLine = read(GUIDES[at]).trimEnd().split('\n').at(-1);
    expect(lastLine, GUIDES[at]).toContain(`(${basename(next)})`);
  }
});

test('the README links to every page', () => {
  expect(MANUAL.filter((page) => !read('README.md').includes(`(${page})`))).toEqual([]);
});

test('the README has the count of defects that the table has', () => {
  const [, defects, libraries] = /(\d+) distinct defects in (\d+)/.exec(
    read('docs/bugs-found.md'),
  )!;
  expect(read('README.md')).toContain(`${defects} defects in ${libraries} unmodified libraries`);
  const [, found, known] = /found (\d+) of the defects[^]*know of (\d+)/.exec(
    read('docs/bugs-found.md'),
  )!;
  expect(read('README.md')).toContain(`random runs found ${found} of the defects`);
  expect(read('README.md')).toContain(`reported or fixed ${known}.`);
});

test('the README shows only defects that are among the worst', () => {
  const reports = (text: string) => text.match(/adapters\/[\w-]+\/reports\/[\w-]+/g)!;
  const worst = reports(read('docs/bugs-found.md').split('## What is counted')[0]);
  expect(worst).toEqual(expect.arrayContaining(reports(read('README.md'))));
});

test('the README has the blind figures for libraries and for servers', () => {
  const page = read('docs/internals/benchmarks.md');
  const figures = [...page.matchAll(/\*\*(\d+)\*\* of \w+ \*\*(\d+)\*\*/g)];
  expect(figures).toHaveLength(2);
  for (const [, found, bugs] of figures) {
    expect(page).toContain(`| ${found} of ${bugs} `);
    expect(read('README.md')).toContain(` ${found} of ${bugs} bugs`);
  }
});

test.each(GUIDES)('%s links into no source folder', (page) => {
  const links = [...read(page).matchAll(/\]\(\.\.\/([^)#]+)/g)].map(([, path]) => path);
  expect(links.filter((path) => !/^[A-Z]+\.md$/.test(path))).toEqual([]);
});

test('the guide for libraries quotes the adapter that `init` writes', () => {
  const excerpt = blocksOf('docs/testing-your-library.md').find(({ word }) => word === 'excerpt')!;
  assertShown(`…\n${excerpt.text}…`, read('adapters/javascript/src/adapter.ts'));
});

slow.test('the architecture page has a row for every top-level folder', () => {
  const tracked = execFileSync('git', ['ls-tree', '-d', '--name-only', 'HEAD'], {
    encoding: 'utf8',
  });
  const rows = read('docs/internals/architecture.md').matchAll(/^\| `([\w.]+)\/`/gm);
  expect([...rows].map(([, folder]) => folder).sort()).toEqual(tracked.trim().split('\n').sort());
});

describe.each(PAGES)('%s', (page) => {
  test('names scenarios, files and functions that exist', () => {
    for (const code of codeIn(read(page).replace(/```[^]*?```/g, ''))) {
      const [topic = '', scenario = ''] = code.split('/');
      if (scenario !== '' && /^\w/.test(topic) && existsSync(`scenarios/${topic}`)) {
        expect(existsSync(`scenarios/${code}.raft`), code).toBe(true);
      }
      const [, file = '', name] = /^([a-z-]+\/[a-z/-]+\.ts)(?:#(\w+))?$/.exec(code) ?? [];
      if (file === '') continue;
      // `src` is in the reader's project.
      const inRepository = file.replace(/^src\//, 'adapters/javascript/$&');
      expect(existsSync(inRepository), code).toBe(true);
      if (name === undefined) continue;
      const definition = new RegExp(`\\b(function\\*?|const|class|interface) ${name}\\b`);
      expect(definition.test(readFileSync(file, 'utf8')), code).toBe(true);
    }
  });
});

test.each(Object.entries(glossary.REQUEST_REFUSALS))(
  '%s occurs in the scenarios that the reference names',
  (reason, { scenarios }) => {
    expect(scenarios).not.toEqual([]);
    for (const scenario of scenarios) {
      expect(readFileSync(`scenarios/${scenario}.raft`, 'utf8')).toContain(
        `expect error ${reason}:`,
      );
    }
  },
);
