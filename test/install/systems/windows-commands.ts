// The main commands on Windows, with the built-in Raft.

import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { sweep } from '../../setup/sweep.ts';
import { assertSameHashes } from './hashes.ts';
import type { Wine } from './wine.ts';

/** Below the tier `full`, one of so many scenario files runs. */
const STRIDE = 32;
const FAILS = ['test "no majority"', 'cluster of 3', 'crash 0 1', 'eventually one leader', ''];

export async function checkCommands(wine: Wine): Promise<void> {
  assert.match(await wine.run('node -p process.platform'), /^win32/);
  cpSync(join(wine.packageFolder, 'scenarios'), wine.linux.path('scenarios'), { recursive: true });
  const sample = globSync('scenarios/*/*.raft', { cwd: wine.linux.folder })
    .sort()
    .filter((_, at) => at % STRIDE === 0);
  await wine.same(`whitewater run ${sweep('scenarios', sample.join(' '), 'full')}`);
  await wine.same('whitewater fuzz --runs 6 --seed 1 --ticks 100 --jobs 2 --fresh');
  await wine.same('whitewater replay 1.3');

  wine.linux.write('my folder/it fails.raft', FAILS.join('\r\n'));
  const said = await wine.run('whitewater run "my folder\\it fails.raft" --verbose', 1);
  assertSameHashes(await wine.run(`${printedCommand(said, 'reproduce')} --verbose`, 1), said);
}

/** The command that a report prints after a label. It must begin as the user's did. */
export function printedCommand(said: string, label: string): string {
  const line = new RegExp(`^ +${label} +(whitewater .*)`, 'm').exec(said)?.[1];
  assert(line !== undefined, `no line has "${label}  whitewater …":\n${said}`);
  return line;
}
