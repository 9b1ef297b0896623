import type { NodeId, Term } from '../../../core/index.ts';
import { isClient } from '../../common/endpoint.ts';
import { mayVote } from '../../common/majority.ts';
import { rule } from '../rule.ts';

/**
 * How long a follower may go without campaigning, in longest election timeouts. Some libraries wait for a
 * lease first, or draw from a wider range.
 */
const TIMEOUTS_MAX = 4;

/** A period in which a follower has received only RequestVotes, and has sent only rejections of them. */
interface RejectionPeriod {
  /** The follower's own clock at the first rejection. */
  readonly since: number;
  readonly firstTerm: Term;
}

export const rejectionRestartsTimer = rule({
  property: 'no-disruption',
  code: 'rejection-restarts-timer',
  headline: 'Rejected candidates put off an election',
  evidence: 'convention',
  says: 'A follower that rejects the candidates of later terms still times out. This only warns.',
  source: 'paper Figure 2',
  reports: ['status', 'messages'],
  needs: ['adapter'],
  state: () => ({ stretches: new Map<NodeId, RejectionPeriod>() }),
  on: {
    delivered({ state }, { kind, from, to }) {
      if (kind !== 'vote-request' && !isClient(from)) state.stretches.delete(to);
    },
    crashing({ state }, { id }) {
      state.stretches.delete(id);
    },
    sent(check, packet) {
      const { stretches } = check.state;
      const { from: id, to } = packet;
      if (isClient(to)) return;
      if (packet.kind !== 'vote-response' || packet.granted) return void stretches.delete(id);
      const { core, name, options, clock } = check.world.nodes[id];
      if (core?.role.kind !== 'follower' || !mayVote(core.configuration, id)) return;
      const stretch = stretches.getOrInsert(id, { since: clock.ownTicks, firstTerm: packet.term });
      const ticks = clock.ownTicks - stretch.since;
      const terms = packet.term - stretch.firstTerm;
      if (terms < TIMEOUTS_MAX || ticks <= TIMEOUTS_MAX * options.electionTimeoutTicksMax) return;
      check.fail(id, {
        onlyWarns: true,
        message: `${name} has only rejected candidates for ${ticks} of its ticks, and has not campaigned: a later term alone must not restart its election timer`,
        expected: 'a campaign after one election timeout',
        observed: `it is still a follower, ${terms} terms later`,
      });
    },
  },
});
