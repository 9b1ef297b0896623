// What the pages name exists, and their generated parts are those of `npm run docs`.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CONFORMANCE_CHECKS } from '../../sim/protocol/conformance/index.ts';
import * as glossary from '../../tools/docs/glossary.ts';
import { codeIn, PAGES, read } from '../../tools/docs/pages.ts';
import { protocolSchema } from '../../tools/docs/protocol.ts';
import { drawn, generated, GENERATED, PICTURES } from '../../tools/docs/tables.ts';

test.each(GENERATED)('%s is up to date; otherwise run `npm run docs`', async (page) => {
  expect(read(page)).toBe(await generated(page));
});

test.each(PICTURES)('$name is up to date; otherwise run `npm run docs`', async (picture) => {
  expect(readFileSync(`docs/pictures/${picture.name}`, 'utf8')).toBe(await drawn(picture.command));
});

test('protocol.schema.json is up to date; otherwise run `npm run docs`', async () => {
  expect(readFileSync('docs/protocol.schema.json', 'utf8')).toBe(await protocolSchema());
});

test('docs/reference/protocol.md has the sections that check-adapter refers to', () => {
  const anchors = anchorsOf('docs/reference/protocol.md');
  for (const { name, section } of CONFORMANCE_CHECKS) expect(anchors, name).toContain(section);
});

test('the table in the README has every page', () => {
  const [, table] = read('README.md').split('## The manual');
  const pages = PAGES.filter((page) => dirname(page) === 'docs');
  const elsewhere = ['docs/bugs-found.md'];
  expect(pages.filter((page) => !table.includes(`(${page})`))).toEqual(elsewhere);
});

describe.each(PAGES)('%s', (page) => {
  test('links to what exists', () => {
    const links = [...read(page).matchAll(/\]\(([^)\s]+)\)/g)].map((match) => match[1] ?? '');
    for (const link of links.filter((each) => !/^https?:/.test(each))) {
      const [path = '', anchor] = link.split('#');
      const target = path === '' ? page : join(dirname(page), path);
      expect(existsSync(target), link).toBe(true);
      if (anchor !== undefined) expect(anchorsOf(target), link).toContain(anchor);
    }
  });

  test('names scenarios, files and functions that exist', () => {
    for (const code of codeIn(read(page).replace(/```[^]*?```/g, ''))) {
      const [topic = '', scenario] = code.split('/');
      if (scenario !== undefined && existsSync(`scenarios/${topic}`)) {
        expect(existsSync(`scenarios/${code}.raft`), code).toBe(true);
      }
      const [, file = '', name] = /^([a-z-]+\/[a-z/-]+\.ts)(?:#(\w+))?$/.exec(code) ?? [];
      if (file === '') continue;
      expect(existsSync(file), code).toBe(true);
      if (name === undefined) continue;
      const definition = new RegExp(`\\b(function\\*?|const|class|interface) ${name}\\b`);
      expect(definition.test(readFileSync(file, 'utf8')), code).toBe(true);
    }
  });
});

function anchorsOf(page: string): readonly string[] {
  const headings = read(page).matchAll(/^#+ (.+)$/gm);
  return [...headings].map(([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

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
