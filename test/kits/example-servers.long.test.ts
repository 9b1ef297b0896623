// The example servers, which users copy, bring a follower up to date on a slow link.

import { expect, test } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { writeVariant } from './data-project.ts';

/** A leader fails if it sends its snapshot again with each proposal and heartbeat. */
const returnsUnderLoad = (bandwidth: number): string => `cluster of 3
elect 1
set snapshot.every to 8
set network.bandwidth to ${bandwidth}
set disk.bandwidth to 2000
keep 3 clients busy
crash 2
tick 84
restart 2
tick 120
let $committed = 1.commitIndex
tick 20
check 2.commitIndex >= $committed
`;

test.each([
  ['go', 200],
  ['javascript', 100],
  ['python', 100],
] as const)('in %s, a follower catches up under load', async (language, bandwidth) => {
  const folder = folderWith({ 'a.raft': returnsUnderLoad(bandwidth) });
  const adapter = writeVariant(folder, language, []);
  const words = ['run', 'a.raft', '--adapter', adapter, '--no-cause'];
  const { status, out } = await whitewater(folder, words);
  expect(out).toMatch(/^1 passed on/m);
  expect(status).toBe(0);
});
