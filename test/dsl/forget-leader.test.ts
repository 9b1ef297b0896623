// `forget leader` while a lease counts on the follower.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';

function run(order: string) {
  const text = `cluster of 3 with leaseReads on
set 0.leaderTimeout to 0
tick until all.commitIndex is 1
client 1 writes x = 5
tick until all.stateMachine.x is 5
client 1 reads x by lease expecting 5
${order}
check 1.leader is 0
tick 10
transfer leadership to 2
tick 30
client 1 reads x by lease expecting 5
`;
  return runTest(parseFile('a.raft', text).tests[0]);
}

test.each([
  ['forget leader 1', 'failed'],
  ['expect error refused: forget leader 1', 'passed'],
  ['allow error refused: forget leader 1', 'passed'],
  ['expect error no-change: forget leader 1', 'failed'],
])('a follower under a lease keeps its leader: `%s` has %s', (order, expected) => {
  const { verdict, notes, gaps } = run(order);
  expect([verdict, notes]).toEqual([expected, []]);
  // The follower keeps its leader, so lease reads stay checked.
  expect(gaps).toBeUndefined();
});
