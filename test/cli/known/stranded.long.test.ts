// A failed wait names the listed bug that strands a majority, even if the final check's repairs would hide it.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, whitewater } from '../surroundings.ts';

const ETCD = resolve('adapters/bin/etcd-3.7.0');
const LISTED = ['--adapter', `"${ETCD}"`, '--known', resolve('adapters/known/etcd-3.7.0.json')];
const REMOVED = 'when 0.settledConfig is {1}: isolate 0; remove 0; tick until 0 -> 1 is cut';

test.for([
  ['the removed leader is down', `${REMOVED}; tick 2; crash 0`, true],
  ['the removed leader is cut off', REMOVED, true],
  ['no majority is left', 'crash 0', false],
  [
    'the removal is not committed',
    'isolate 0; allow error timed-out: remove 0; tick 3; crash 0',
    false,
  ],
] as const)('%s', async ([, lines, isNamed], { skip }) => {
  skip(!existsSync(ETCD));
  const text = `edition 1.0; cluster of 2; elect 0; tick until all follow 0; ${lines}; eventually 1.state is leader within 60; `;
  const folder = folderWith({ 'a.raft': text.replaceAll('; ', '\n') });
  const { status, out } = await whitewater(folder, [
    'run',
    'a.raft',
    '--no-cause',
    '--json',
    ...LISTED,
  ]);
  expect(status).toBe(1);
  expect(/listed bug “([^”]+)/.exec(out)?.[1]).toBe(
    isNamed ? 'A membership change can leave a live majority without a leader' : undefined,
  );
});
