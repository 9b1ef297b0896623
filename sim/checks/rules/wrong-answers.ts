import { WORLD } from '../../common/endpoint.ts';
import { excuses } from '../excuses.ts';
import { rule } from '../rule.ts';

export const staleRead = rule({
  property: 'linearizability',
  code: 'stale-read',
  headline: 'Stale read',
  evidence: 'outcome',
  says: 'A read sees every write that completed before it began.',
  source: 'paper 8',
  reports: [],
  parts: ['lease-reads'],
  exemptions: excuses('broken-lease', 'recovery'),
  on: {
    answeredWrongly(check, answer) {
      if (answer.facts !== undefined) check.fail(WORLD, answer);
    },
  },
});

export const unexplainedAnswer = rule({
  property: 'linearizability',
  code: 'unexplained-answer',
  headline: 'Answers are not linearizable',
  evidence: 'outcome',
  says: 'Some order of all requests explains every response.',
  source: 'Herlihy and Wing, 1990',
  reports: [],
  exemptions: excuses('recovery'),
  on: {
    // Without facts the cause is unknown, so the finding is like no other.
    answeredWrongly(check, answer) {
      if (answer.facts === undefined) check.fail(WORLD, answer);
    },
  },
});
