import { clientName, WORLD } from '../../common/endpoint.ts';
import { grouped } from '../../common/text/grouped.ts';
import { rule } from '../rule.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';

export const clientsWait = rule({
  property: 'convergence',
  code: 'clients-wait',
  headline: 'Recovered cluster leaves clients waiting',
  evidence: 'outcome',
  actFormOf: ['unanswered-read', 'unanswered-command'],
  says: 'After faults end, the cluster does not idle or livelock while clients repeat their requests.',
  source: 'paper 8',
  level: 'expectation',
  reports: [],
  parts: ['waiting-clients'],
  exemptions: finalCheckExemptions('still-busy', 'long-command'),
  on: {
    leftWaiting(check, { clients, until, idleTicks, isLivelock, changes }) {
      const first = clientName(clients[0].number);
      const who = clients.length === 1 ? first : `${clients.length} clients, such as ${first},`;
      const even = changes.length === 0 ? '' : `, even ${changes.join(' and ')}`;
      check.fail(WORLD, {
        message: `when the final check repeats the waiting requests, ${who} got no result in ${grouped(until - check.world.now)} ticks${even}`,
        expected: 'a result for each request that keeps reaching the leader',
        observed: isLivelock
          ? `a new write had succeeded, but in the last ${grouped(idleTicks)} of those ticks the cluster committed no command, and only held elections or committed its own entries`
          : `a new write had succeeded, but the cluster committed nothing in at least ${grouped(idleTicks)} of those ticks`,
      });
    },
  },
});
