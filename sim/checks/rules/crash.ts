import { WORLD } from '../../common/endpoint.ts';
import { crashFacts } from '../../common/finding.ts';
import { rule } from '../rule.ts';

export const crash = rule({
  property: 'assertion',
  code: 'crash',
  evidence: 'outcome',
  says: 'The implementation does not panic, throw, or fail an assertion.',
  source: 'the implementation',
  reports: [],
  on: {
    crashed(check, { said, ...words }) {
      check.fail(WORLD, { facts: crashFacts(said), ...words });
    },
  },
});
