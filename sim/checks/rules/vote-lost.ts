import { NOBODY, type NodeId } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { isMember, mayVote } from '../../common/majority.ts';
import type { Server } from '../../server/server.ts';
import type { Ledger } from '../facts/ledger.ts';
import { standsFor, type Vote, voteText } from '../facts/votes.ts';
import { type Check, rule } from '../rule.ts';

export const voteCleared = rule({
  property: 'term-and-vote-monotone',
  code: 'vote-cleared',
  headline: 'Vote forgotten within its term',
  evidence: 'convention',
  guardsSafety: true,
  says: 'A voter keeps its vote until the term ends.',
  source: 'paper Figure 2',
  on: {
    termOrVoteChanged(check, server, before, now) {
      if (now.votedFor === NOBODY) checkKept(check, server, before, now);
    },
  },
});

export const voteChanged = rule({
  property: 'term-and-vote-monotone',
  code: 'vote-changed',
  headline: 'Vote changed within its term',
  evidence: 'convention',
  guardsSafety: true,
  says: 'Within a term, a vote changes only to the winner.',
  source: 'paper Figure 2',
  on: {
    termOrVoteChanged(check, server, before, now) {
      if (now.votedFor !== NOBODY) checkKept(check, server, before, now);
    },
  },
});

// A design may store the leader's name instead, which keeps out other candidates as well. That is part of its `state`.
export const sentVoteErased = rule({
  property: 'term-and-vote-monotone',
  code: 'sent-vote-erased',
  headline: 'Vote erased from disk',
  evidence: 'act',
  actFormOf: ['vote-cleared'],
  says: 'A voter does not erase a sent vote from disk without storing anything in its place.',
  source: 'paper Figure 2',
  on: {
    voteErased(check, server, before) {
      const { id, name, disk } = server;
      const { term, votedFor } = before;
      const isSent = votedFor !== id && check.ledger.votes[id].get(term) === votedFor;
      if (!isSent || isRemoved(server)) return;
      check.fail(id, {
        about: { nodes: [votedFor], term },
        message: `${name} has sent ${endpointName(votedFor)} its vote of term ${term}, and now erases it from its disk`,
        expected: `${voteText(votedFor)} on its disk, so that it cannot vote again after a restart`,
        observed: voteText(disk.votedFor),
      });
    },
  },
});

function checkKept(check: Check, server: Server, before: Vote, now: Vote): void {
  const { ledger } = check;
  const { id, name, disk } = server;
  const { term, votedFor } = now;
  const isStored = now === disk;
  // A candidate's own vote may not have counted yet, but no design drops it.
  const dropsOwn = !isStored && before.votedFor === id && votedFor === NOBODY;
  const given = ledger.votes[id].get(term) ?? (dropsOwn ? id : undefined);
  if (term !== before.term || given === undefined) return;
  if (!keepsVote(ledger, server, given, before) || keepsVote(ledger, server, given, now)) return;
  check.fail(id, {
    facts: isStored ? ['on-disk'] : [],
    about: { nodes: [given], term },
    message: `${name} voted for ${endpointName(given)} in term ${term} and now has ${voteText(votedFor)}${isStored ? ' on its disk' : ''}`,
    expected: voteText(given),
    observed: voteText(votedFor),
  });
}

/** Whether a node that voted for `given` may have this instead. One that was removed may have none. */
function keepsVote(ledger: Ledger, server: Server, given: NodeId, vote: Vote): boolean {
  if (vote.votedFor !== NOBODY) return standsFor(ledger, given, vote);
  const { core, disk } = server;
  if (core === null) return false;
  // The disk only follows a status, which was judged when it changed.
  if (vote === disk && core.currentTerm === vote.term && core.votedFor === NOBODY) return true;
  return isRemoved(server);
}

function isRemoved({ id, core }: Server): boolean {
  if (core === null) return false;
  if (core.configurationIndex > 0 && !mayVote(core.configuration, id)) return true;
  // It may commit its removal when its log already has an entry that adds it again.
  const known = core.configurations.filter(({ index }) => index <= core.commitIndex);
  const belongs = known.map(({ configuration }) => isMember(configuration, id));
  return belongs.includes(true) && belongs.at(-1) === false;
}
