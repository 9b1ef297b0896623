import type { Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import type { NodeView } from '../../common/node-view.ts';
import { like, rule } from '../rule.ts';

// A library may protect its leader only in the pre-vote, which `pre-votes-against-leader` checks:
//
// 1. n1 restarts, so it knows no leader, and grants n2 a pre-vote.
// 2. n2 enters term 2. Its RequestVote is delayed, and n1 hears from the leader n0 again.
// 3. The RequestVote arrives, and n1 begins a blocking write of term 2. Its status still shows term 1.
const PRE_VOTE_ONLY_EXEMPTION = {
  when: 'pre-vote is on, leases are off, and so far only a write shows the candidate’s term',
  still: 'no candidate wins a pre-vote while a quorum hears the leader',
};

export const leaderHeedsCandidate = rule({
  property: 'no-disruption',
  code: 'leader-heeds-candidate',
  headline: 'Leader deposed by a disruptive candidate',
  evidence: 'convention',
  guardsLeases: true,
  says: 'A leader with check-quorum ignores unforced campaigns.',
  source: 'thesis 4.2.3',
  reports: ['status', 'messages'],
  needs: ['check-quorum'],
  exemptions: { 'during-write': PRE_VOTE_ONLY_EXEMPTION },
  on: {
    heedsCandidate(check, host, node, { candidate, term: currentTerm }, contacts) {
      const { id, name } = host;
      const { leader, term } = contacts;
      if (id !== leader) return;
      if (reliesOnPreVote(node, currentTerm)) return check.exempt('during-write');
      check.fail(id, {
        about: { nodes: [candidate, leader], term: currentTerm },
        message: `${name} adopts term ${currentTerm} from the candidate ${endpointName(candidate)}, although it leads term ${term}`,
        expected: `with check-quorum, ${name} ignores candidates while it leads`,
        observed: `${name} adopted the term and no longer leads`,
        details: contacts.factsOf(check.world.nodes[candidate]),
      });
    },
  },
});

export const followerHeedsCandidate = rule({
  ...like(leaderHeedsCandidate),
  code: 'follower-heeds-candidate',
  headline: 'Follower leaves a live leader for a candidate',
  says: 'A follower with check-quorum ignores unforced campaigns while it hears a live leader.',
  exemptions: {
    'during-write': PRE_VOTE_ONLY_EXEMPTION,
    'own-leader': {
      when: 'the candidate is the follower’s leader, which has therefore stepped down',
      still: 'the follower ignores all other candidates',
    },
    hurried: {
      when: 'the test or a TimeoutNow made this follower give up its leader, or changed its timer or options',
      still:
        'other followers ignore candidates, and so does this one after its leader’s next request',
    },
    'rejected-request': {
      when: 'a library with `rpcTimeout` and without leases has only rejected its leader’s requests, and has timed out',
      still: 'it ignores candidates as long as it names that leader',
    },
    'unread-request': {
      when: 'the leader’s request may still wait behind a blocking write or a lost RPC',
      still: 'the follower ignores candidates after each request that it has read',
    },
  },
  on: {
    heedsCandidate(check, host, node, { candidate, term: currentTerm, hearing }, contacts) {
      const { id, name } = host;
      const { ownTicks } = host.clock;
      const { leader } = contacts;
      if (id === leader) return;
      if (candidate === leader) return check.exempt('own-leader');
      if (hearing !== 'heard') return check.exempt(hearing);
      if (reliesOnPreVote(node, currentTerm)) return check.exempt('during-write');
      const { heardAt = 0, rejectedAt = 0 } = contacts.of(id) ?? {};
      const ago = ownTicks - Math.max(heardAt, rejectedAt);
      check.fail(id, {
        about: { nodes: [candidate, leader], term: currentTerm },
        message: `${name} adopts term ${currentTerm} from the candidate ${endpointName(candidate)}, although it ${contacts.text()}`,
        expected: `with check-quorum, ${name} ignores candidates while it is in contact with a leader`,
        observed: `${name} heard from its leader ${ago} of its ticks earlier, less than the shortest election timeout of ${node.options.electionTimeoutTicksMin}`,
        details: contacts.factsOf(check.world.nodes[candidate]),
      });
    },
  },
});

function reliesOnPreVote({ currentTerm, options }: NodeView, adopted: Term): boolean {
  return currentTerm < adopted && options.preVote && !options.leaseReads;
}
