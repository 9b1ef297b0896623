import {
  deferForNewerLeader,
  STORING_NEWER_TERM_EXEMPTION,
  termAfterPendingWrites,
} from '../facts/elections/hidden-terms.ts';
import { rule } from '../rule.ts';

export const acknowledgedEntryRemoved = rule({
  property: 'durable-promises',
  code: 'acknowledged-entry-removed',
  headline: 'Acknowledged entry removed',
  evidence: 'act',
  says: 'A follower keeps acknowledged entries until the term ends.',
  source: 'paper Figure 2',
  exemptions: {
    'during-write': STORING_NEWER_TERM_EXEMPTION,
  },
  on: {
    entryRemoved(check, host, { currentTerm: term }, { index, isCommitted, isAcknowledged, how }) {
      if (isCommitted || !isAcknowledged) return;
      const { id, name } = host;
      const breach = {
        facts: how === 'by-snapshot' ? [how] : [],
        details: check.ledger.causes.ofLog(host),
        about: { index, term },
        message: `${name} removes entry ${index} in term ${term}, although it has acknowledged it to the leader of that term`,
        expected: `its log keeps the entries up to ${check.ledger.promisedIndex[id]}`,
        observed: `they are gone from index ${index} on`,
      };
      const code = 'acknowledged-entry-removed';
      if (!deferForNewerLeader(check, { id, term, code, breach })) return check.fail(id, breach);
      if (termAfterPendingWrites(check, host) > term) return check.exempt('during-write');
      // The node may already follow the newer leader and store its term next, so the evidence is weaker.
      check.fail(id, { ...breach, evidence: 'convention' });
    },
  },
});
