// Follows the README in a fresh clone, on a machine that has only Node, npm and a shell.

import assert from 'node:assert/strict';
import { existsSync, symlinkSync } from 'node:fs';
import { blocksOf } from '../../tools/docs/pages.ts';
import { assertShown, commandsOf } from '../docs/transcripts.ts';
import { sweep } from '../setup/sweep.ts';
import { gitUrl } from './package.ts';
import type { Shell } from './shell.ts';

const SCREEN_LINES = 24;

/** What the GitHub action's script and the tests of pipes call. Every Unix has these, and Windows skips those tests. */
const UTILITIES = 'cat cksum cut dirname grep mkfifo mktemp rm sed tee tr'.split(' ');

export async function checkReadme(home: Shell): Promise<void> {
  const url = await gitUrl(home);
  await home.run(`git clone -q '${url.replace('git+', '')}' clone`);
  const programs = home.in('programs');
  for (const name of ['node', 'npm', 'sh', 'bash', ...UTILITIES]) {
    const path = await home.run(`command -v ${name}`);
    symlinkSync(path.trim(), programs.path(name));
  }
  const clone = home
    .in('clone')
    .with({ PATH: programs.folder, WHITEWATER_TESTS: undefined, WHITEWATER_TIER: undefined });

  for (const { language, word, text } of blocksOf('README.md')) {
    if (language === 'raft') clone.write(word, text);
    if (word === 'clone') await typeIn(clone, text);
  }
  assert(!existsSync(clone.path('dist/index.d.ts')), 'the command needs no declarations');
  assert(existsSync(clone.path('dist/planting/compiled.json')), '`--bug` keeps what it compiled');
  const withArguments = await clone.run('npm start -- --grep "split vote" --json');
  assert.match(withArguments, /^\{"type":"summary"/m);
}

async function typeIn(clone: Shell, block: string): Promise<void> {
  // `npm test` takes minutes, and has a step of its own in CI, so only the tier `full` types it here.
  const leftOut = sweep<string[]>([], ['npm test']);
  for (const { command, shown, status } of commandsOf(block)) {
    if (leftOut.includes(command)) continue;
    const ended = await clone.ended(command);
    assert.equal(ended.status, status, `${command}\n${ended.out}${ended.err}`);
    assertShown(shown || '…', ended.out);
    if (command === 'npm start') assertOneScreen(ended.out);
  }
}

function assertOneScreen(out: string): void {
  // npm first prints the script, on lines that begin with `>`.
  const lines = out.replace(/^>.*/gm, '').trim().split('\n');
  assert(lines.length <= SCREEN_LINES, out);
  assertShown('…\n✓ reconfiguration … passed\n…\n… passed on the built-in Raft …\nNext, …\n…', out);
}
