// Every `ts` block of a page that is followed by a `text` block is a program that prints that text.
// So is a `js` block without a name. One with a name is a module that the page's programs can
// import.

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { format } from 'node:util';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { type Block, blocksOf, PAGES } from '../../tools/docs/pages.ts';

/** Entry points that are not in api/public/. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  '': 'index',
  '/node': 'integrations/node/index',
  '/vitest': 'integrations/vitest/index',
};

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'whitewater-library-')));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A program with the package's entry points replaced by the sources. */
function fromSources(text: string): string {
  return text.replace(/from 'whitewater(\/[a-z]+)?'/g, (_, part = '') => {
    const source = resolve(`${ELSEWHERE[String(part)] ?? `api/public${String(part)}`}.ts`);
    return `from ${JSON.stringify(relative(folder, source))}`;
  });
}

function isProgram({ language, word }: Block): boolean {
  return language === 'ts' || (language === 'js' && word === '');
}

const examples = PAGES.flatMap((page) => {
  const blocks = blocksOf(page);
  return blocks.flatMap((block, at) =>
    isProgram(block) && blocks[at + 1]?.language === 'text' && blocks[at + 1]?.word === ''
      ? [{ page, block, shown: blocks[at + 1] }]
      : [],
  );
});

/** Runs a program in this thread, and returns what it has printed. */
async function outputOf(page: string, block: Block, at: number): Promise<string> {
  for (const { language, word, text } of blocksOf(page))
    if (language === 'js' && word.endsWith('.mjs'))
      writeFileSync(join(folder, word), fromSources(text));
  const file = join(folder, `example-${at}.mts`);
  writeFileSync(file, fromSources(block.text));
  let output = '';
  const log = vi.spyOn(console, 'log').mockImplementation((...parts: unknown[]) => {
    output += `${format(...parts)}\n`;
  });
  onTestFinished(() => log.mockRestore());
  await import(file);
  return output;
}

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
  async ({ page, block, shown, at }) => expectShown(await outputOf(page, block, at), shown),
);
