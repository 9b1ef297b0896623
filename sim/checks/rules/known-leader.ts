import { NOBODY } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { hasMajority } from '../../common/majority.ts';
import { isReported } from '../../common/declared/model.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { blocksOnWrites } from '../design.ts';
import type { Ledger } from '../facts/ledger.ts';
import { type Breach, like, rule } from '../rule.ts';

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
    followerChanged(check, server, node) {
      const { ledger } = check;
      if (!namesOther(ledger, node) || ledger.hasLed(node.leaderId, -1, node.currentTerm)) return;
      if (mayHaveWonUnseen(ledger, node)) return check.waive('during-write');
      if (namesCandidate(ledger, node)) return check.waive('leader-hint');
      check.fail(server.id, wrongLeader(ledger, server, node));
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
    followerChanged(check, server, node, before) {
      const { ledger, world } = check;
      const { leaderId, currentTerm: term } = node;
      if (!namesOther(ledger, node) || !ledger.hasLed(leaderId, -1, term)) return;
      const isKept = leaderId === before.leaderId || term !== before.term;
      const isHint = isKept && node.log.termAt(node.commitIndex) !== term;
      if (isHint && !world.raft.about.can.has('exact-leader')) return check.waive('leader-hint');
      if (mayHaveWonUnseen(ledger, node, term)) return check.waive('during-write');
      check.fail(server.id, wrongLeader(ledger, server, node));
    },
  },
});

/** Whether a node follows one that was not elected in its term. */
function namesOther(ledger: Ledger, { leaderId, currentTerm }: NodeView): boolean {
  return leaderId !== NOBODY && !ledger.wasElected(leaderId, currentTerm);
}

/** Whether the named node has got a quorum's votes, and may have crashed or resigned behind the write that followed its victory. */
function mayHaveWonUnseen(
  { world, votes }: Ledger,
  { leaderId: id, currentTerm }: NodeView,
  firstTerm = 0,
): boolean {
  const configuration = world.nodes.at(id)?.configurations.at(-1)?.configuration;
  if (configuration === undefined || !blocksOnWrites(world)) return false;
  // A crash ends the record of its campaign.
  const campaign =
    world.nodes[id].core?.role.kind === 'follower' ? undefined : world.evidence?.campaignOf(id);
  return votes.some((given) =>
    [...given.keys()].some(
      (term) =>
        term >= firstTerm &&
        term <= currentTerm &&
        campaign?.term !== term &&
        hasMajority(
          world.evidence?.electorateOf(id, term) ?? configuration,
          (voter) =>
            voter === id ||
            (world.evidence?.hasVoteArrived(id, term, voter) ?? votes[voter]?.get(term) === id),
        ),
    ),
  );
}

/** Whether a hint for clients names the candidate that the node has voted for, which may lead soon. */
function namesCandidate(
  ledger: Ledger,
  { id, leaderId, votedFor, currentTerm }: NodeView,
): boolean {
  const { world, votes } = ledger;
  const { about } = world.raft;
  if (about.can.has('exact-leader') || ledger.hasLed(leaderId, currentTerm, Infinity)) return false;
  if (isReported(about, 'writes') && votedFor === leaderId) return true;
  if (isReported(about, 'messages')) return [...votes[id].values()].at(-1) === leaderId;
  return (world.nodes.at(leaderId)?.campaigns.length ?? 0) > 0;
}

function wrongLeader(
  { leaders }: Ledger,
  server: Server,
  { leaderId, currentTerm: term }: NodeView,
): Breach {
  const elected = leaders.get(term);
  const name = endpointName(leaderId);
  return {
    about: { nodes: [leaderId], term },
    message: `${server.name} follows ${name} as the leader of term ${term}, but ${name} was not elected in that term`,
    expected: elected === undefined ? 'no leader' : endpointName(elected),
    observed: name,
  };
}
