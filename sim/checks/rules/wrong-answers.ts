import { WORLD } from '../../common/endpoint.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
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
  exemptions: finalCheckExemptions('broken-lease', 'recovery'),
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
  exemptions: finalCheckExemptions('recovery'),
  on: {
    // An answer without facts has no known cause, so it is not grouped with any other failure.
    answeredWrongly(check, answer) {
      if (answer.facts === undefined) check.fail(WORLD, answer);
    },
  },
});
