// An operator's request permits one step. It must not excuse the same step later in the run.

import { expect, it } from 'vitest';
import { appendVoters, LED, onTick } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

const JOINT = 'reconfigure to {0} staying joint; settle';

it.each([
  ['joint-left-wrongly', `${LED}; remove 2; settle; ${JOINT}`, [0, 1]],
  [
    'joint-left-unasked',
    `${LED}; reconfigure to {0 1} staying joint; settle; leave joint; settle; ${JOINT}`,
    [0],
  ],
  [
    'no-voters-left',
    'cluster of 1 with jointConsensus off; recover 0 as sole voter; campaign 0; tick 12',
    [],
  ],
])(
  'an operator’s earlier request does not permit a later configuration entry: %s fires after `%s`',
  (rule, given, voters) => {
    const bug = onTick(0, (node, out) => appendVoters(node, out, voters));
    expect(outcomeOf(runCase({ given, bug }))).toBe(rule);
  },
);
