import { endpointName, positionName } from '../../common/endpoint.ts';
import { isMoreUpToDate } from '../facts/elections/receivers.ts';
import { rule } from '../rule.ts';

// A response may leave late, like a delayed message. So the rule fails only on a response that the node
// cannot have created before its latest vote. This run is legal (`late-vote`):
//
// 1. n2 votes for n0 in term 1, and queues the response for a sender thread.
// 2. n2 votes for n1 in term 2, and that response leaves at once.
// 3. The vote of term 1 leaves.
//
// A restart empties such a queue, so a vote in term 1 fails if n2 has restarted since step 2.
export const answersBelowVote = rule({
  property: 'term-and-vote-monotone',
  code: 'answers-below-vote',
  headline: 'Node goes back to a term before its vote',
  evidence: 'act',
  actFormOf: ['restart-loses-term', 'old-leader-obeyed', 'term-falls'],
  says: 'After voting, a node neither acknowledges new entries nor votes in an earlier term, even if it restarts.',
  source: 'paper 5.1',
  exemptions: {
    'replaced-since': {
      when: 'the acknowledged index no longer has an entry of that term or an earlier one',
      still: 'the node had the leader’s entries before',
    },
    'late-vote': {
      when: 'a vote may have left late, because the node has not restarted',
      still: 'its request arrived before the node had left that term',
    },
  },
  on: {
    answersBelowVote(check, { id, name, core }, answer, vote) {
      if (core === null) return;
      const { kind, term, to } = answer;
      let does = `votes for ${endpointName(to)}`;
      if (kind === 'append-response') {
        const { matchIndex: index } = answer;
        const entryTerm =
          (index < core.log.baseIndex
            ? check.ledger.committed.at(index)?.term
            : core.log.termAt(index)) ?? Infinity;
        if (!isMoreUpToDate(index, entryTerm, vote.lastIndex, vote.lastTerm)) return;
        if (entryTerm > term) return check.exempt('replaced-since');
        does = `acknowledges entry ${positionName(index, entryTerm)} to ${endpointName(to)}`;
      } else if (!vote.hasRestarted) return check.exempt('late-vote');
      check.fail(id, {
        facts: [kind, ...(vote.hasRestarted ? ['after-restart'] : [])],
        about: { nodes: [to], term },
        message: `${name} ${does} in term ${term}, although it has voted in term ${vote.term}`,
        expected: `it rejects requests of terms below ${vote.term}`,
        observed: `it ${does}`,
      });
    },
  },
});
