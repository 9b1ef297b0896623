import { NOBODY, type NodeId, type Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { hasMajority } from '../../common/majority.ts';
import { isReported } from '../../common/declared/model.ts';
import type { NodeView } from '../../common/node-view.ts';
import { blocksOnWrites } from '../design.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Breach, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const leaderNeverElected = rule({
  property: 'known-leader',
  code: 'leader-never-elected',
  headline: 'Follower names a leader that was never elected',
  evidence: 'convention',
  says: 'The leader that a follower names was elected.',
  source: 'paper 5.2',
  reports: ['status'],
  exemptions: {
    'during-write': {
      when: 'storage blocks, so the named node may have won, and crashed or resigned before it showed that',
      still: 'the votes of a quorum have reached the named node',
    },
    'leader-hint': {
      when: 'the library does not claim `exact-leader`, so it may name a candidate as a hint',
      still: 'that candidate got the follower’s latest vote',
    },
  },
  on: {
    followerChanged(check, host, node) {
      const { ledger } = check;
      if (!namesUnelectedLeader(ledger, node) || ledger.hasLed(node.leaderId, -1, node.currentTerm))
        return;
      if (mayHaveWonUnseen(ledger, node)) return check.exempt('during-write');
      if (namesCandidate(ledger, node)) return check.exempt('leader-hint');
      check.fail(host.id, wrongLeaderBreach(ledger, host, node));
    },
  },
});

export const leaderOfEarlierTerm = rule({
  ...like(leaderNeverElected),
  code: 'leader-of-earlier-term',
  headline: 'Follower names the leader of an earlier term',
  says: 'A follower does not name the leader of an earlier term.',
  reports: ['status', 'writes'],
  exemptions: {
    'during-write': {
      when: 'storage blocks, so the named node may have won again, and crashed or resigned before it showed that',
      still: 'the votes of a quorum in the follower’s term have reached the named node',
    },
    'leader-hint': {
      when: 'the library does not claim `exact-leader`, so it may keep its last leader as a hint',
      still: 'the hint ends once the follower commits an entry of its term',
    },
  },
  on: {
    followerChanged(check, host, node, before) {
      const { ledger, world } = check;
      const { leaderId, currentTerm: term } = node;
      if (!namesUnelectedLeader(ledger, node) || !ledger.hasLed(leaderId, -1, term)) return;
      const isKept = leaderId === before.leaderId || term !== before.term;
      const isHint = isKept && node.log.termAt(node.commitIndex) !== term;
      if (isHint && !world.raft.about.can.has('exact-leader')) return check.exempt('leader-hint');
      if (mayHaveWonUnseen(ledger, node, term)) return check.exempt('during-write');
      check.fail(host.id, wrongLeaderBreach(ledger, host, node));
    },
  },
});

/** Whether a node names a leader that was not elected in the node's current term. */
function namesUnelectedLeader(ledger: Ledger, { leaderId, currentTerm }: NodeView): boolean {
  return leaderId !== NOBODY && !ledger.wasElected(leaderId, currentTerm);
}

/**
 * Whether the node that a follower names as leader may have won an election that no status has shown. That
 * can happen if a library blocks on writes:
 *
 * 1. n0 campaigns in term 1, and the votes of a quorum reach it.
 * 2. n0 has won, and stores that fact. While the write blocks, its status still says "candidate".
 * 3. n0 crashes, and the write survives. So the ledger has no leader of term 1.
 * 4. n0 restarts as a follower, reads its victory from disk, and names itself as the leader.
 *
 * So this looks for a term, from `firstTerm` to the follower's own, in which a quorum's votes reached the
 * named node, and in which that node no longer campaigns. If the votes of step 1 were lost, the rule still
 * fails.
 */
function mayHaveWonUnseen(
  { world, votes }: Ledger,
  { leaderId: id, currentTerm }: NodeView,
  firstTerm = 0,
): boolean {
  const configuration = world.nodes.at(id)?.observed.configurations.at(-1)?.configuration;
  if (configuration === undefined || !blocksOnWrites(world)) return false;
  // A campaign that is still open has not been won. A crash clears the record of a campaign, but a return to
  // follower does not.
  const campaign =
    world.nodes[id].core?.role.kind === 'follower' ? undefined : world.evidence?.campaignOf(id);
  const hasVoteArrived = (voter: NodeId, term: Term): boolean =>
    world.evidence?.hasVoteArrived(id, term, voter) ?? votes[voter]?.get(term) === id;
  const hadQuorumIn = (term: Term): boolean =>
    hasMajority(
      world.evidence?.electorateOf(id, term) ?? configuration,
      (voter) => voter === id || hasVoteArrived(voter, term),
    );
  const mayHaveWonIn = (term: Term): boolean =>
    term >= firstTerm && term <= currentTerm && campaign?.term !== term && hadQuorumIn(term);
  return votes.some((byTerm) => byTerm.keys().some(mayHaveWonIn));
}

/** Whether the leader that a node names is only a hint for clients: the candidate that got its latest vote. */
function namesCandidate(
  ledger: Ledger,
  { id, leaderId, votedFor, currentTerm }: NodeView,
): boolean {
  const { world, votes } = ledger;
  const { about } = world.raft;
  if (about.can.has('exact-leader') || ledger.hasLed(leaderId, currentTerm, Infinity)) return false;
  if (isReported(about, 'writes') && votedFor === leaderId) return true;
  if (isReported(about, 'messages')) return [...votes[id].values()].at(-1) === leaderId;
  return (world.nodes.at(leaderId)?.diagnostics.campaigns.length ?? 0) > 0;
}

function wrongLeaderBreach(
  { leaders }: Ledger,
  host: HostView,
  { leaderId, currentTerm: term }: NodeView,
): Breach {
  const elected = leaders.get(term);
  const name = endpointName(leaderId);
  return {
    about: { nodes: [leaderId], term },
    message: `${host.name} follows ${name} as the leader of term ${term}, but ${name} was not elected in that term`,
    expected: elected === undefined ? 'no leader' : endpointName(elected),
    observed: name,
  };
}
