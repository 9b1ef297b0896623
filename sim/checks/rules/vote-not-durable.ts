import type { NodeId, Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import type { Server } from '../../server/server.ts';
import { standsFor, voteText } from '../facts/votes.ts';
import { type Check, rule } from '../rule.ts';

export const voteNotDurable = rule({
  property: 'durable-promises',
  code: 'vote-not-durable',
  headline: 'Vote sent before it is durable',
  evidence: 'act',
  says: 'A vote is durable before it is sent, unless it is for the winner.',
  source: 'paper Figure 2',
  on: {
    reliesOnVote(check, server, term, candidate) {
      if (candidate !== server.id && !check.ledger.wasElected(candidate, term))
        checkStored(check, server, term, candidate);
    },
  },
});

export const ownVoteNotDurable = rule({
  property: 'durable-promises',
  code: 'own-vote-not-durable',
  headline: 'Leader acts before its own vote is durable',
  evidence: 'act',
  says: 'A leader that needed its own vote sends nothing until that vote is durable.',
  source: 'paper Figure 2',
  on: {
    reliesOnVote(check, server, term, candidate) {
      // `vote-cleared` judges what replaces it later.
      if (candidate === server.id && check.ledger.durable[server.id].ownVoteTerm !== term)
        checkStored(check, server, term, candidate);
    },
  },
});

/** A later term on the disk keeps a node from voting again, too. An earlier one breaks another rule. */
function checkStored(
  check: Check,
  { id, name, disk }: Server,
  term: Term,
  candidate: NodeId,
): void {
  if (disk.term !== term || standsFor(check.ledger, candidate, disk)) return;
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
