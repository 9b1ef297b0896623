import { endpointName, positionName } from '../../common/endpoint.ts';
import { isNewer } from '../facts/elections/receivers.ts';
import { rule } from '../rule.ts';

// An answer may leave late, like a delayed message. So only one counts that the node cannot have made before it voted.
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
        if (!isNewer(index, entryTerm, vote.lastIndex, vote.lastTerm)) return;
        if (entryTerm > term) return check.waive('replaced-since');
        does = `acknowledges entry ${positionName(index, entryTerm)} to ${endpointName(to)}`;
      } else if (!vote.hasRestarted) return check.waive('late-vote');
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
