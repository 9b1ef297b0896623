// Every `ts` block of a page that is followed by a `text` block is a program that prints that text.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Block, blocksOf, PAGES } from '../../tools/docs/pages.ts';

/** Between the outputs of two examples. */
const MARK = '\u0001';
/** Entry points that are not in api/public/. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  '': 'index',
  '/node': 'integrations/node/index',
  '/vitest': 'integrations/vitest/index',
};

const folder = mkdtempSync(join(tmpdir(), 'whitewater-library-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A program with the package's entry points replaced by the sources. */
function fromSources(text: string): string {
  return text.replace(/from 'whitewater(\/[a-z]+)?'/g, (_, part = '') => {
    const source = pathToFileURL(
      resolve(`${ELSEWHERE[String(part)] ?? `api/public${String(part)}`}.ts`),
    );
    return `from '${source.href}'`;
  });
}

const examples = PAGES.flatMap((page) => {
  const blocks = blocksOf(page);
  return blocks.flatMap((block, at) =>
    block.language === 'ts' && blocks[at + 1]?.language === 'text' && blocks[at + 1]?.word === ''
      ? [{ page, block, shown: blocks[at + 1] }]
      : [],
  );
});

/** What each example printed, by its place. */
let outputs: readonly string[] = [];

// One process for all of them: starting it is what takes time.
beforeAll(() => {
  const lines = examples.map(({ block }, at) => {
    writeFileSync(join(folder, `example-${at}.mts`), fromSources(block.text));
    return [
      `await import('./example-${at}.mts').catch((error) => console.log(error));`,
      `console.log('${MARK}');`,
    ].join('\n');
  });
  const all = join(folder, 'all.mts');
  writeFileSync(all, lines.join('\n'));
  const ended = spawnSync(process.execPath, ['--import', 'tsx', all], { encoding: 'utf8' });
  outputs = ended.stdout.split(`${MARK}\n`);
  expect(ended.stderr).toBe('');
});

function expectShown(output: string, shown: Block | undefined): void {
  expect(shown?.language).toBe('text');
  const lines = output.split('\n');
  const patterns = (shown?.text ?? '').split('\n').filter((line) => line !== '…');
  const isShortened = shown?.text.includes('\n…\n') ?? false;
  if (isShortened) for (const line of patterns) expect(lines).toContain(line);
  else expect(lines).toEqual(patterns);
}

test.each(examples.map((example, at) => ({ ...example, at })))(
  '$page:$block.line prints what is shown',
  ({ shown, at }) => expectShown(outputs[at] ?? '', shown),
);
