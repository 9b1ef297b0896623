import { endpointName } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';

export const matchFalls = rule({
  property: 'replication-progress',
  code: 'match-falls',
  says: 'Within a term, a leader’s matchIndex of a peer never decreases.',
  source: 'paper Figure 2',
  on: {
    progressed(check, server, peer, { earlier, match }) {
      if (match >= earlier) return;
      check.fail(server.id, {
        about: { nodes: [peer], index: earlier },
        message: `${server.name}’s matchIndex of ${endpointName(peer)} falls from ${earlier} to ${match}`,
        expected: `a matchIndex of at least ${earlier}`,
        observed: `matchIndex ${match}`,
      });
    },
  },
});

export const nextNotAboveMatch = rule({
  property: 'replication-progress',
  code: 'next-not-above-match',
  says: 'A leader’s nextIndex of a peer is above its matchIndex.',
  source: 'thesis 3.5',
  on: {
    progressed(check, server, peer, { earlier, match, next }) {
      if (next > match || match < earlier) return;
      check.fail(server.id, {
        about: { nodes: [peer], index: next },
        message: `${server.name} would send ${endpointName(peer)} entry ${next}, which ${endpointName(peer)} acknowledged`,
        expected: `a nextIndex above its matchIndex of ${match}`,
        observed: `nextIndex ${next}`,
      });
    },
  },
});

export const matchNotAcknowledged = rule({
  property: 'replication-progress',
  code: 'match-not-acknowledged',
  says: 'Beyond what is committed, a leader’s matchIndex of a peer is no more than the peer has acknowledged.',
  source: 'paper Figure 2',
  on: {
    progressed(check, server, peer, { term, earlier, match, next }) {
      const { committedIndex, world } = check.ledger;
      if (match <= committedIndex || match < earlier || next <= match) return;
      const acknowledged = world.evidence?.acknowledgedIn(server.id, term, peer) ?? match;
      if (match <= acknowledged) return;
      check.fail(server.id, {
        about: { nodes: [peer], index: match, term },
        message: `${server.name}’s matchIndex of ${endpointName(peer)} is ${match}, which ${endpointName(peer)} has not acknowledged in term ${term}`,
        expected: `a matchIndex of at most ${acknowledged}`,
        observed: `matchIndex ${match}`,
      });
    },
  },
});
