// Every example of the pages is run. A `raft` block without a `cluster of` line stands in a test of five
// nodes that n0 leads; one with the word `error` is refused and one with `fails` fails, both in the words of
// the next `text` block; one with a file's name is a file for the blocks and commands of its page. A line
// `…` in what is shown stands for lines that are left out. test/install runs the blocks with the word `installed`
// or `clone`, and readme.long.test.ts those with the word `adapters`.

import { cpSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { parseFile, renderDiagnostic, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { hostIn } from '../cli/surroundings.ts';
import { type Block, blocksOf, PAGES } from '../../tools/docs/pages.ts';
import { removeLater } from '../setup/remove-later.ts';
import { fast, long, slow } from '../setup/tier.ts';
import { assertShown, commandsOf } from './transcripts.ts';

const WITHIN = `edition ${NEWEST_EDITION}\ncluster of 5\nset 0.leaderTimeout to 0\ntick until all.commitIndex is 1\n`;

/** A folder per page, with its files and the scenarios that ship. */
const folders = new Map<string, string>();
afterAll(() => folders.forEach(removeLater));

function folderOf(page: string): string {
  const known = folders.get(page);
  if (known !== undefined) return known;
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-page-'));
  if (blocksOf(page).some(mayReadScenarios))
    cpSync('scenarios', join(folder, 'scenarios'), { recursive: true });
  for (const block of blocksOf(page)) {
    if (isFile(block)) writeFileSync(join(folder, block.word), block.text);
  }
  folders.set(page, folder);
  return folder;
}

function mayReadScenarios({ language, text }: Block): boolean {
  return language === 'console' || text.includes('scenarios');
}

function isFile(block: Block): boolean {
  return /^[\w-]+\.\w+$/.test(block.word);
}

function nameOf(block: Block): string {
  return isFile(block) ? block.word : 'example.raft';
}

/** A block as a file. */
function sourceOf({ text }: Block): string {
  return /^ *(cluster of|define)\b/m.test(text) ? text : `${WITHIN}${text}`;
}

function parsed(page: string, block: Block): ReturnType<typeof parseFile> {
  const folder = folderOf(page);
  return parseFile(nameOf(block), sourceOf(block), {
    read: (path) => {
      const place = join(folder, path);
      return existsSync(place) ? readFileSync(place, 'utf8') : undefined;
    },
  });
}

function diagnosticsOf(page: string, block: Block): string {
  const { diagnostics, sources } = parsed(page, block);
  const shown = diagnostics.map((each) => renderDiagnostic(each, sources.get(each.file) ?? ''));
  return shown.join('\n\n');
}

/** Runs a whole command line of Whitewater in a page's folder. */
async function whitewater(page: string, line: string): Promise<{ status: number; text: string }> {
  const words = [...line.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)];
  withoutThreads();
  const host = hostIn(folderOf(page), { columns: 100 });
  const status = await runCommandLine(
    words.map(([, single, double, bare]) => single ?? double ?? bare ?? ''),
    host,
  );
  return { status, text: host.out.text() + host.err.text() };
}

const scripts = Object.keys(
  (JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: object }).scripts,
);

/** What a reader types besides Whitewater itself: npm's own words, and the scripts of this package. */
function isNpmLine(command: string): boolean {
  return command.split(' && ').every((part) => {
    const [program, verb, script] = part.split(' ');
    if (program === 'cd' || (program === 'git' && verb === 'clone')) return true;
    if (program !== 'npm') return false;
    return verb === 'ci' || scripts.includes(verb === 'run' ? (script ?? '') : (verb ?? ''));
  });
}

const withExamples = PAGES.filter((page) =>
  blocksOf(page).some(({ language }) => language === 'raft' || language === 'console'),
);

for (const page of withExamples) {
  const blocks = blocksOf(page);
  // The commands of a page build on each other, so they run together or not at all.
  const hasSweep = blocks.some(
    ({ word, text }) =>
      word !== 'adapters' && /^\$ whitewater (fuzz|shrink|explore|check-adapter) /m.test(text),
  );
  for (const [at, block] of blocks.entries()) {
    const place = `${page}:${block.line}`;
    if (block.language === 'raft' && block.word === 'error') {
      test(`${place} is refused in these words`, () => {
        expect(blocks[at + 1]?.language).toBe('text');
        assertShown(blocks[at + 1]?.text ?? '', diagnosticsOf(page, block));
      });
    } else if (block.language === 'raft' && block.word === 'fails') {
      test(`${place} fails in these words`, async () => {
        const file = join(folderOf(page), nameOf(block));
        writeFileSync(file, sourceOf(block));
        const { status, text } = await whitewater(page, `run ${nameOf(block)}`);
        expect(status).toBe(1);
        assertShown(blocks[at + 1]?.text ?? '', text);
      });
    } else if (block.language === 'raft' && !isFailing(block, blocks)) {
      const tier = /^explore /m.test(block.text) ? slow : fast;
      tier.test(`${place} holds`, () => {
        expect(diagnosticsOf(page, block)).toBe('');
        for (const each of parsed(page, block).tests) {
          const { verdict, failure, golden } = runTest(each, { random: createRandomPort() });
          expect({ verdict, failure: failure?.message, golden }).toEqual({
            verdict: 'passed',
            failure: undefined,
            golden: [],
          });
        }
      });
    } else if (
      block.language === 'console' &&
      !['installed', 'clone', 'adapters', 'service', 'application'].includes(block.word)
    ) {
      const tier = hasSweep ? long : fast;
      tier.test.each(commandsOf(block.text))(`${place}: $command`, async (typed) => {
        if (isNpmLine(typed.command)) return;
        expect(typed.command).toMatch(/^whitewater /);
        const line = typed.command.replace(/^whitewater /, '');
        const { status, text } = await whitewater(page, line);
        if (typed.shown.trim() !== '') assertShown(typed.shown, text);
        expect(status, text).toBe(typed.status);
      });
    }
  }
}

/** Whether a named file is there to fail: a command of its page that runs it ends with 1. */
function isFailing(block: Block, blocks: readonly Block[]): boolean {
  if (!isFile(block)) return false;
  const typed = blocks.flatMap(({ language, text }) =>
    language === 'console' ? commandsOf(text) : [],
  );
  return typed.some(
    ({ command, status }) =>
      (status !== 0 || command.includes(' shrink ')) && command.includes(` ${block.word}`),
  );
}
