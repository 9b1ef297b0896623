// Follows the tutorial and the guide to writing a Raft as a reader would: saves their files, types their commands,
// and makes their changes.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { blocksOf } from '../../tools/docs/pages.ts';
import { assertShown, commandsOf } from '../docs/transcripts.ts';
import { sweep } from '../setup/sweep.ts';
import { runIn } from '../web/carried.ts';
import type { Shell } from './shell.ts';
import { patched } from '../../tools/kits/steps.ts';

/** `empty` is a folder without a project, and `packed` is the file that `npm pack` made. */
export async function checkTutorial(empty: Shell, packed: string): Promise<void> {
  const user = empty
    .with({ npm_config_prefix: empty.path('global') })
    .withPath(empty.path('global/bin'));
  const shell = await follow('docs/tutorial.md', user, packed);
  const pages = shell.path('whitewater-out/pages');
  const [viewed] = readdirSync(pages);
  assert.equal((await runIn(pages, viewed)).recorded?.result.verdict, 'violated');
}

/** `empty` has `whitewater` on its PATH. */
export async function checkWritingARaft(empty: Shell, packed: string): Promise<void> {
  const page = 'docs/writing-a-raft.md';
  const shell = await follow(page, empty, packed);
  // What the page leaves to the reader, written with the page's own methods.
  const raft = readFileSync(shell.path('src/raft.ts'), 'utf8');
  const solution = readFileSync('test/install/writing-a-raft.diff', 'utf8');
  shell.write('src/raft.ts', patched(raft, solution, `the solution for ${page}`));
  await shell.run('npx tsc --noCheck false --noEmit --incremental false --tsBuildInfoFile null');
  for (const command of sweep(['check-adapter', 'suite', 'fuzz --runs 30'], ['fuzz --runs 2']))
    await shell.run(`whitewater ${command} --stage persistence`);
}

/** Like `checkWritingARaft`, for the listings in Python. */
export async function checkWritingInPython(empty: Shell, packed: string): Promise<void> {
  await follow('docs/kits/python-stages.md', empty, packed);
}

/**
 * Follows a page, and returns the shell in the folder where it ends. Blocks of `sh` are skipped,
 * because they need code that the reader writes.
 */
async function follow(page: string, empty: Shell, packed: string): Promise<Shell> {
  let shell = empty;
  for (const { language, word, text } of blocksOf(page)) {
    if (language === 'sh') continue;
    if (language === 'raft' || language === 'python') {
      shell.write(word, text);
    } else if (language === 'ts') {
      assert.equal(readFileSync(shell.path(word), 'utf8'), text, `${page} lists another ${word}`);
    } else if (language === 'diff') {
      shell.write(word, patched(readFileSync(shell.path(word), 'utf8'), text, page));
    } else {
      assert.equal(word, 'installed', `nothing runs this block:\n${text}`);
      shell = await typeIn(shell, text.replace('PATH/TO', `'${dirname(packed)}'`));
    }
  }
  return shell;
}

/** Returns the shell in the folder where the commands end. */
async function typeIn(start: Shell, block: string): Promise<Shell> {
  let shell = start;
  for (const { command, shown, status } of commandsOf(block)) {
    if (command.startsWith('cd ')) {
      shell = shell.in(command.slice('cd '.length));
    } else {
      assertShown(shown.trim() === '' ? '…' : shown, await shell.run(command, status));
    }
  }
  return shell;
}
