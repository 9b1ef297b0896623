// A node that has missed a removal means the predecessor of a reused id.

import { expect, it } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import * as fuzz from '../../fuzz/index.ts';
import { runText } from '../bugs/planted.ts';

/** n1 is cut off as the leader, with a log that goes beyond the removal of n2. Without check-quorum, it keeps leading. */
function run(checkQuorum: string) {
  const lines = [
    `cluster of 3 with checkQuorum ${checkQuorum}; elect 1; settle; partition 1 | 0 2`,
    ...Array.from(
      { length: 12 },
      (_, at) => `allow error superseded: client ${at + 1} sends a to 1 without redirects`,
    ),
    'tick 2; heal; isolate 1; elect 0; tick 5; reconfigure to {0 1 2 3 4} through 0; tick 20; wipe 2; remove 2; tick 20',
    'partition 1 2 | 0 3 4; add 2; tick 60; check 1.lastIndex > 0.lastIndex and 2.term is 0',
  ];
  return runText({ ...dsl, ...fuzz }, lines.join('\n'), { trace: true });
}

it.each(['on', 'off'])('the new node ignores it, with checkQuorum %s', (checkQuorum) => {
  const { verdict, failure } = run(checkQuorum);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});
