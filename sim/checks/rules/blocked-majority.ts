import { WORLD } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';

export const blockedMajority = rule({
  property: 'convergence',
  code: 'blocked-majority',
  headline: 'A lost membership change blocks a running majority',
  evidence: 'outcome',
  isWaivable: true,
  says: 'A running majority of every configuration elects a leader, even after a lost promotion.',
  source: 'paper 2, thesis 4.1, 4.2.1',
  reports: ['status', 'writes'],
  parts: ['recover-alone'],
  on: {
    stalled(check, { isMajorityBlocked }) {
      if (!isMajorityBlocked) return;
      const message = 'a majority of every configuration runs, but no node can win an election';
      check.fail(WORLD, { message, expected: 'a leader', observed: message });
    },
  },
});
