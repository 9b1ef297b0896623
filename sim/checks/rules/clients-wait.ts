import { clientName, WORLD } from '../../common/endpoint.ts';
import { grouped } from '../../common/text/grouped.ts';
import { rule } from '../rule.ts';

export const clientsWait = rule({
  property: 'convergence',
  code: 'clients-wait',
  headline: 'Recovered cluster leaves clients waiting',
  evidence: 'convention',
  says: 'After faults end, the cluster does not idle while clients repeat their writes.',
  source: 'paper 8',
  level: 'expectation',
  reports: [],
  parts: ['waiting-clients'],
  on: {
    leftWaiting(check, { clients, countAtFirst, ticks, idleTicks }) {
      const first = clientName(clients[0]);
      const who =
        countAtFirst === 1
          ? first
          : `${clients.length} of ${countAtFirst} clients, such as ${first},`;
      check.fail(WORLD, {
        message: `when the final check tries the waiting writes, ${who} got no result in ${grouped(ticks)} ticks`,
        expected: 'a result for each write that its client keeps repeating',
        observed: `a new write had succeeded, but the cluster committed nothing in at least ${grouped(idleTicks)} of those ticks`,
      });
    },
  },
});
