import { mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import {
  hasLostVote,
  hasVotedForOther,
  type TermAndVotedFor,
  voteText,
} from '../facts/elections/votes.ts';
import { type Breach, type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const restartLosesTerm = rule({
  property: 'term-and-vote-monotone',
  code: 'restart-loses-term',
  headline: 'Term lost in a restart',
  evidence: 'convention',
  paperReliesOnIt: true,
  isActIf: 'it has sent another node its vote of the lost term',
  says: 'A node restarts in its stored term or a later one.',
  source: 'paper Figure 2',
  reports: ['status', 'writes'],
  on: {
    restarted(check, host, node, durable) {
      if (node.currentTerm < durable.term)
        check.fail(host.id, {
          ...lostInRestartBreach(host, node, durable),
          ...(canVoteAgain(check, host, node, durable) && { evidence: 'act' }),
        });
    },
  },
});

export const restartLosesVote = rule({
  property: 'term-and-vote-monotone',
  code: 'restart-loses-vote',
  headline: 'Vote lost in a restart',
  evidence: 'convention',
  paperReliesOnIt: true,
  isActIf: 'it has sent that vote to another node',
  says: 'A node that restarts in the same term has its stored vote.',
  source: 'paper Figure 2',
  on: {
    restarted(check, host, node, durable) {
      if (hasLostVote(node, durable))
        check.fail(host.id, {
          ...lostInRestartBreach(host, node, durable),
          ...(canVoteAgain(check, host, node, durable) && { evidence: 'act' }),
        });
    },
  },
});

export const startsWithDamagedVote = rule({
  property: 'term-and-vote-monotone',
  code: 'starts-with-damaged-vote',
  headline: 'Node starts with a damaged term or vote',
  evidence: 'act',
  actFormOf: ['restart-loses-term', 'restart-loses-vote'],
  says: 'A node does not start with a corrupt term or vote.',
  source: 'thesis 3.8',
  needs: ['own-host'],
  on: {
    restarted(check, host, node, durable) {
      const hasLost = node.currentTerm < durable.term || hasLostVote(node, durable);
      if (!hasLost || host.disk.damage.termAndVote === null) return;
      check.fail(host.id, {
        ...lostInRestartBreach(host, node, durable),
        message: `${host.name} starts although the term or vote that it had made durable is damaged`,
      });
    },
  },
});

/** Whether a voter has forgotten a vote that it has sent. A damaged disk is for `starts-with-damaged-vote`. */
function canVoteAgain(
  { ledger }: Check,
  { id, disk }: HostView,
  { configuration }: NodeView,
  { term }: TermAndVotedFor,
): boolean {
  const isIntact = disk.damage.termAndVote === null;
  return isIntact && mayVote(configuration, id) && hasVotedForOther(ledger, id, term);
}

function lostInRestartBreach({ name }: HostView, node: NodeView, durable: TermAndVotedFor): Breach {
  const expected = `term ${durable.term} with ${voteText(durable.votedFor)}`;
  const observed = `term ${node.currentTerm} with ${voteText(node.votedFor)}`;
  return {
    about: { term: durable.term },
    message: `${name} restarts in ${observed}, but its disk had ${expected}`,
    expected,
    observed,
  };
}
