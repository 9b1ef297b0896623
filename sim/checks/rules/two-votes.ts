import { endpointName } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';

export const twoVotes = rule({
  property: 'vote-uniqueness',
  code: 'two-votes',
  evidence: 'act',
  says: 'A node votes for one candidate in a term. A vote for the winner decides nothing more, so it may follow.',
  source: 'paper 5.2',
  reports: ['status', 'messages'],
  on: {
    voted(check, voter, term, candidate, first) {
      if (first === candidate) return;
      if (voter !== candidate && check.ledger.wasElected(candidate, term)) return;
      const names = [endpointName(first), endpointName(candidate)];
      check.fail(voter, {
        facts: first === voter || candidate === voter ? ['own-vote'] : [],
        about: { nodes: [first, candidate], term },
        message: `${endpointName(voter)} gave its vote of term ${term} to ${names.join(' and then to ')}`,
        expected: `one vote in term ${term}`,
        observed: `votes for ${names.join(' and ')}`,
      });
    },
  },
});
