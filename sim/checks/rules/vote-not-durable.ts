import type { NodeId, Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { isVoteForOrWinner, voteText } from '../facts/elections/votes.ts';
import { type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

const LATER_TERM_STORED_EXEMPTION = {
  when: 'the message leaves after the node has entered a later term',
  still: 'that term is durable, so the node cannot vote again',
};

export const voteNotDurable = rule({
  property: 'durable-promises',
  code: 'vote-not-durable',
  headline: 'Vote sent before it is durable',
  evidence: 'act',
  says: 'A vote is durable before it is sent.',
  source: 'paper Figure 2',
  exemptions: {
    'later-term': LATER_TERM_STORED_EXEMPTION,
    'for-winner': {
      when: 'the candidate has already won the term',
      still: 'the votes that elected it were durable',
    },
    // A legal run:
    //
    // 1. n2 stores a vote for n0 in term 1, and queues the response for a sender thread.
    // 2. n1 wins term 1 with other votes. n2 follows n1, and stores n1 in place of its vote.
    // 3. The vote for n0 leaves, although n2's disk now names n1.
    'winner-stored': {
      when: 'the node has replaced its vote with the winner of the term',
      still: 'the winner’s name is durable, so the node cannot vote again',
    },
  },
  on: {
    reliesOnVote(check, host, term, candidate) {
      const { id, disk } = host;
      if (candidate === id || !diskLacksVote(host, term, candidate)) return;
      if (disk.term > term) return check.exempt('later-term');
      if (check.ledger.wasElected(candidate, term)) return check.exempt('for-winner');
      if (isVoteForOrWinner(check.ledger, candidate, disk)) return check.exempt('winner-stored');
      reportVoteNotDurable(check, host, term, candidate);
    },
  },
});

export const ownVoteNotDurable = rule({
  ...like(voteNotDurable),
  code: 'own-vote-not-durable',
  headline: 'Leader acts before its own vote is durable',
  says: 'A leader that needed its own vote sends nothing until that vote is durable.',
  exemptions: {
    'later-term': LATER_TERM_STORED_EXEMPTION,
  },
  on: {
    reliesOnVote(check, host, term, candidate) {
      const { id, disk } = host;
      if (candidate !== id || !diskLacksVote(host, term, id)) return;
      // The node's own vote was durable earlier in this term. `vote-cleared` checks its later loss.
      if (check.ledger.durable[id].ownVoteTerm === term) return;
      if (disk.term > term) return check.exempt('later-term');
      // If its disk names another winner, `two-leaders` reports that.
      if (!isVoteForOrWinner(check.ledger, id, disk)) reportVoteNotDurable(check, host, term, id);
    },
  },
});

/**
 * Whether the disk has reached `term`, but does not have this vote. A disk in an earlier term breaks
 * `term-not-durable` instead.
 */
function diskLacksVote({ disk }: HostView, term: Term, candidate: NodeId): boolean {
  return disk.term > term || (disk.term === term && disk.votedFor !== candidate);
}

function reportVoteNotDurable(
  check: Check,
  { id, name, disk }: HostView,
  term: Term,
  candidate: NodeId,
): void {
  const isWriting = disk.pending.some(
    (write) => write.term === term && write.votedFor === candidate,
  );
  const does =
    candidate === id ? 'leads by its own vote' : `sends ${endpointName(candidate)} its vote`;
  check.fail(id, {
    facts: [isWriting ? 'write-pending' : 'never-written'],
    about: { nodes: [candidate], term },
    message: `${name} ${does} of term ${term}, which is not on its disk`,
    expected: `${voteText(candidate)} on its disk`,
    observed: voteText(disk.votedFor),
  });
}
