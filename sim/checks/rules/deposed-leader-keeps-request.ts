import { requestName } from '../../common/endpoint.ts';
import { isHeldUp, WAITING_HOLD_UPS } from '../hold-ups.ts';
import { rule } from '../rule.ts';

/** Longer than the time after which most servers give up by themselves. */
const TIMEOUTS_MAX = 10;

export const deposedLeaderKeepsRequest = rule({
  property: 'convergence',
  code: 'deposed-leader-keeps-request',
  headline: 'Deposed leader never answers a request',
  evidence: 'convention',
  says: 'A server ends the requests of its term once it has committed an entry of a later one. This only warns, because a client’s deadline may end them.',
  source: 'thesis 6.2',
  reports: [],
  needs: ['view'],
  // By the id of a request's message: the node's own tick since which it has been free to answer.
  state: () => ({ since: new Map<number, number>() }),
  on: {
    tickEnded(check) {
      const { world, state } = check;
      for (const host of world.nodes) {
        const { id, name, core, clock, options, requests } = host;
        const committedTerm = core?.log.termAt(core.commitIndex) ?? 0;
        for (const { packet, term } of requests.unplaced) {
          // A node that did not lead may have forwarded the request.
          if (term === 0 || term >= committedTerm) continue;
          if (!state.since.has(packet.id) || isHeldUp(world, host, WAITING_HOLD_UPS))
            state.since.set(packet.id, clock.ownTicks);
          const waited = clock.ownTicks - (state.since.get(packet.id) ?? 0);
          if (waited <= TIMEOUTS_MAX * options.electionTimeoutTicksMin) continue;
          state.since.set(packet.id, Infinity);
          check.fail(id, {
            onlyWarns: true,
            message: `${name} neither answers nor rejects ${requestName(packet.request)}, which it accepted as the leader of term ${term}`,
            expected: `an answer or an error, because ${name} has committed an entry of term ${committedTerm}`,
            observed: `none in the ${waited} ticks since then`,
            request: packet.request,
          });
        }
      }
    },
  },
});
