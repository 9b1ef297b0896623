// What a successor commits at an index says nothing about the entry that a replaced leader has there.

import { expect, test } from 'vitest';
import { appendVoters } from './bugs.ts';
import { type Bug, outcomeOf, runCase } from './case.ts';

const GIVEN = 'cluster of 5 with jointConsensus off, checkQuorum off';
const REJECTED = 'allow error not-leader, change-in-progress, superseded, timed-out:';

const acceptsEveryChange: Bug = {
  changeConfiguration(node, { voters }, _request, out) {
    appendVoters(node, out, voters);
    return { ok: true, index: node.log.lastIndex, term: node.currentTerm };
  },
};

test.each([
  ['earlier-change-open', `${GIVEN}; elect 0; tick 5`, `isolate 0; ${REJECTED} remove 4 through 0`],
  ['no-commit-in-term', `${GIVEN}, noOp off; elect 0; tick 5`, 'isolate 0'],
])(
  'the rule %s fails a deposed leader’s premature membership change, even if its successor has committed',
  (rule, given, first) => {
    const replaced = 'tick 2; elect 1; client 2 sends a to 1; tick 9';
    const lines = `${first}; ${replaced}; ${REJECTED} remove 3 through 0; tick 2`;
    expect(outcomeOf(runCase({ given, lines, bug: acceptsEveryChange }, 'fast'))).toBe(rule);
    expect(outcomeOf(runCase({ given, lines, bug: {} }, 'fast'))).toBe('passed');
  },
);
