import { NOBODY, type NodeId } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { isMember, mayVote } from '../../common/majority.ts';
import type { Ledger } from '../facts/ledger.ts';
import { isVoteForOrWinner, type TermAndVotedFor, voteText } from '../facts/elections/votes.ts';
import { type Breach, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

/**
 * A vote that nobody has seen binds nobody:
 *
 * 1. n1 stores a vote for n0 in term 1, and holds back its response.
 * 2. n1 discards the response, and clears the vote or changes it to n2.
 *
 * If n1 sent the response after all, `vote-not-durable` would fail.
 */
const UNSENT_VOTE_EXEMPTION = {
  when: 'the vote was never sent, and has not made the node a leader',
  still: 'the vote binds the node if it is sent after all',
};

const REMOVED_VOTER_EXEMPTION = {
  when: 'a committed configuration has removed or demoted the node',
  still: 'it sends no second vote in that term',
};

export const voteCleared = rule({
  property: 'term-and-vote-monotone',
  code: 'vote-cleared',
  headline: 'Vote forgotten within its term',
  evidence: 'convention',
  paperReliesOnIt: true,
  isActIf: 'it restarts without a vote that it has sent and stored',
  says: 'A voter keeps its vote until the term ends.',
  source: 'paper Figure 2',
  exemptions: { 'unsent-vote': UNSENT_VOTE_EXEMPTION, removed: REMOVED_VOTER_EXEMPTION },
  on: {
    termOrVoteChanged(check, host, before, now) {
      const { ledger } = check;
      const { id, core, disk } = host;
      if (now.term !== before.term || now.votedFor !== NOBODY) return;
      // The disk only catches up with the node's memory, which was checked when the vote was cleared there.
      if (now === disk && core?.currentTerm === now.term && core.votedFor === NOBODY) return;
      // A candidate's own vote may not be in the ledger yet, but no legal design clears it from memory.
      const dropsOwn = now !== disk && before.votedFor === id;
      const given = ledger.votes[id].get(now.term) ?? (dropsOwn ? id : undefined);
      if (given === undefined) return check.exempt('unsent-vote');
      if (!isVoteForOrWinner(ledger, given, before)) return;
      if (isRemoved(ledger, host)) return check.exempt('removed');
      // A library's mirror starts with the vote on its disk, so `restart-loses-vote` cannot see this. A node
      // that knows the term's leader may keep that in place of its vote.
      const isLostInRestart =
        host.life.since === check.world.now &&
        core?.leaderId === NOBODY &&
        given !== id &&
        disk.term === now.term &&
        disk.votedFor === given;
      check.fail(id, {
        ...lostVoteBreach(host, given, now),
        ...(isLostInRestart && { evidence: 'act' }),
      });
    },
  },
});

export const voteChanged = rule({
  ...like(voteCleared),
  code: 'vote-changed',
  headline: 'Vote changed within its term',
  isActIf: 'it has sent its vote to one node, and stores a vote for a third',
  says: 'Within a term, a vote changes only to the winner.',
  exemptions: { 'unsent-vote': UNSENT_VOTE_EXEMPTION },
  on: {
    termOrVoteChanged(check, host, before, now) {
      const { ledger } = check;
      if (now.term !== before.term || now.votedFor === NOBODY) return;
      const sent = ledger.votes[host.id].get(now.term);
      const given = sent ?? before.votedFor;
      if (given === NOBODY || isVoteForOrWinner(ledger, given, now)) return;
      if (sent === undefined) return check.exempt('unsent-vote');
      // Report only the first loss of the vote. If it was already gone before this change, that was reported
      // then.
      const wasKept =
        before.votedFor === NOBODY
          ? isRemoved(ledger, host)
          : isVoteForOrWinner(ledger, given, before);
      if (!wasKept) return;
      // A candidate may give up its own vote, and a vote for itself only keeps a node from voting again.
      const isUnsafe =
        now === host.disk && before.votedFor !== NOBODY && ![sent, now.votedFor].includes(host.id);
      check.fail(host.id, {
        ...lostVoteBreach(host, given, now),
        ...(isUnsafe && { evidence: 'act' }),
      });
    },
  },
});

// A library may replace its vote on disk with the leader's id, in its opaque `state`. That prevents a second
// vote just as well, so `voteErased` is not raised for it.
export const sentVoteErased = rule({
  property: 'term-and-vote-monotone',
  code: 'sent-vote-erased',
  headline: 'Vote erased from disk',
  evidence: 'act',
  actFormOf: ['vote-cleared'],
  says: 'A voter does not erase a sent vote from disk without storing anything in its place.',
  source: 'paper Figure 2',
  exemptions: { removed: REMOVED_VOTER_EXEMPTION },
  on: {
    voteErased(check, host, before) {
      const { id, name, disk } = host;
      const { term, votedFor } = before;
      const isSent = votedFor !== id && check.ledger.votes[id].get(term) === votedFor;
      if (!isSent) return;
      if (isRemoved(check.ledger, host)) return check.exempt('removed');
      check.fail(id, {
        about: { nodes: [votedFor], term },
        message: `${name} has sent ${endpointName(votedFor)} its vote of term ${term}, and now erases it from its disk`,
        expected: `${voteText(votedFor)} on its disk, so that it cannot vote again after a restart`,
        observed: voteText(disk.votedFor),
      });
    },
  },
});

function lostVoteBreach({ name, disk }: HostView, given: NodeId, now: TermAndVotedFor): Breach {
  const { term, votedFor } = now;
  const isStored = now === disk;
  return {
    facts: isStored ? ['on-disk'] : [],
    about: { nodes: [given], term },
    message: `${name} voted for ${endpointName(given)} in term ${term} and now has ${voteText(votedFor)}${isStored ? ' on its disk' : ''}`,
    expected: voteText(given),
    observed: voteText(votedFor),
  };
}

function isRemoved({ committedIndex }: Ledger, { id, core }: HostView): boolean {
  if (core === null) return false;
  const { configuration, configurationIndex, commitIndex } = core;
  const isCommitted = configurationIndex <= Math.max(commitIndex, committedIndex);
  if (configurationIndex > 0 && isCommitted && !mayVote(configuration, id)) return true;
  // A node may commit its removal when its log already has an entry that adds it again.
  const known = core.configurations.filter(({ index }) => index <= commitIndex);
  const belongs = known.map((at) => isMember(at.configuration, id));
  return belongs.includes(true) && belongs.at(-1) === false;
}
