import { WORLD } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';

export const blockedMajority = rule({
  property: 'convergence',
  code: 'blocked-majority',
  headline: 'A lost membership change blocks a running majority',
  evidence: 'convention',
  says: 'A running majority of every configuration elects a leader, even after a lost promotion. On a library, this only warns. The built-in Raft fails `no-leader` instead.',
  source: 'thesis 4.1, 4.2.1',
  level: 'expectation',
  reports: ['status', 'writes'],
  on: {
    majorityBlocked(check, reason) {
      const cure =
        'a leader avoids this if, until it has committed in its term, it adds no voter and sends non-voters only committed entries';
      check.fail(WORLD, {
        onlyWarns: true,
        message: `a majority of every configuration runs, but no node can win an election: ${reason}; ${cure}`,
        expected: 'a leader',
        observed: reason,
      });
    },
  },
});
