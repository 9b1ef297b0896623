import type { NodeId, Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { type Check, rule } from '../rule.ts';

export const twoVotes = rule({
  property: 'vote-uniqueness',
  code: 'two-votes',
  headline: 'Two votes in one term',
  evidence: 'act',
  says: 'A node votes once per term, apart from a later vote for the winner.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  exemptions: {
    // A legal run:
    //
    // 1. n0 becomes a candidate in term 1, but the write of its own vote fails. It does not count that vote.
    // 2. n1 requests votes for term 1.
    // 3. n0 still shows as a candidate, but has not voted, so it votes for n1.
    'own-vote-not-stored': {
      when: 'a candidate votes for another after a storage error, which may have hit its own vote',
      still: 'it does not lead by its own vote in that term, and votes once in later terms',
    },
  },
  on: {
    voted: (check, voter, term, candidate, first) =>
      checkVote(check, { voter, term, candidate, first }),
    votedAsCandidate: (check, voter, term, candidate) =>
      checkVote(check, { voter, term, candidate, first: voter }, true),
  },
});

type CastVote = Record<'voter' | 'candidate' | 'first', NodeId> & { term: Term };

function checkVote(check: Check, { voter, term, candidate, first }: CastVote, isByStatus = false) {
  if (first === candidate || (voter !== candidate && check.ledger.wasElected(candidate, term)))
    return;
  const names = [endpointName(first), endpointName(candidate)];
  check.fail(voter, {
    ...(isByStatus && { evidence: 'convention' }),
    facts: first === voter || candidate === voter ? ['own-vote'] : [],
    about: { nodes: [first, candidate], term },
    message: `${endpointName(voter)} gave its vote of term ${term} to ${names.join(' and then to ')}`,
    expected: `one vote in term ${term}`,
    observed: `votes for ${names.join(' and ')}`,
  });
}
