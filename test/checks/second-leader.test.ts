// A run can go on after two nodes have led one term. Both then count as leaders of that term.

import { expect, it } from 'vitest';
import { becomeLeader } from '../../core/transitions.ts';
import { ELECT } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

it.each([
  ['the first leader', 0, 'leader-of-earlier-term'],
  ['the second leader', 1, 'leader-of-earlier-term'],
  ['a node that never led', 3, 'leader-never-elected'],
])(
  'after two leaders in one term, a follower that names %s as the next term’s leader violates the matching rule',
  (_, leaderId, rule) => {
    const result = runCase({
      given: `cluster of 4; ${ELECT}`,
      lines: 'tick 1 1 times; tick 2 1 times; no convergence',
      bug: {
        tick(node) {
          if (node.id === 1) becomeLeader(node);
          else Object.assign(node, { currentTerm: 2, leaderId });
        },
      },
      off: ['elected-by-quorum', 'durable-promises', 'no-disruption', 'vote-uniqueness'],
      waive: ['two-leaders'],
    });
    expect(outcomeOf(result)).toBe(rule);
  },
);
