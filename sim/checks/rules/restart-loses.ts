import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { hasLostVote, type TermAndVotedFor, voteText } from '../facts/elections/votes.ts';
import { type Breach, rule } from '../rule.ts';

export const restartLosesTerm = rule({
  property: 'term-and-vote-monotone',
  code: 'restart-loses-term',
  headline: 'Term lost in a restart',
  evidence: 'convention',
  guardsSafety: true,
  says: 'A node restarts in its stored term or a later one.',
  source: 'paper Figure 2',
  reports: ['status', 'writes'],
  on: {
    restarted(check, server, node, durable) {
      if (node.currentTerm < durable.term)
        check.fail(server.id, lostInRestartBreach(server, node, durable));
    },
  },
});

export const restartLosesVote = rule({
  property: 'term-and-vote-monotone',
  code: 'restart-loses-vote',
  headline: 'Vote lost in a restart',
  evidence: 'convention',
  guardsSafety: true,
  says: 'A node that restarts in the same term has its stored vote.',
  source: 'paper Figure 2',
  on: {
    restarted(check, server, node, durable) {
      if (hasLostVote(node, durable))
        check.fail(server.id, lostInRestartBreach(server, node, durable));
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
    restarted(check, server, node, durable) {
      const hasLost = node.currentTerm < durable.term || hasLostVote(node, durable);
      if (!hasLost || server.disk.damage.termAndVote === null) return;
      check.fail(server.id, {
        ...lostInRestartBreach(server, node, durable),
        message: `${server.name} starts although the term or vote that it had made durable is damaged`,
      });
    },
  },
});

function lostInRestartBreach({ name }: Server, node: NodeView, durable: TermAndVotedFor): Breach {
  const expected = `term ${durable.term} with ${voteText(durable.votedFor)}`;
  const observed = `term ${node.currentTerm} with ${voteText(node.votedFor)}`;
  return {
    about: { term: durable.term },
    message: `${name} restarts in ${observed}, but its disk had ${expected}`,
    expected,
    observed,
  };
}
