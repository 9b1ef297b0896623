import { rule } from '../rule.ts';

export const acknowledgedEntryRemoved = rule({
  property: 'durable-promises',
  code: 'acknowledged-entry-removed',
  headline: 'Acknowledged entry removed',
  evidence: 'act',
  says: 'A follower keeps acknowledged entries until the term ends.',
  source: 'paper Figure 2',
  on: {
    entryRemoved(
      check,
      { id, name, disk },
      { currentTerm: term },
      { index, isCommitted, isAcknowledged, how },
    ) {
      if (isCommitted || !isAcknowledged) return;
      // The term has ended on its disk, in a call that is still blocked.
      if (disk.term > term) return check.waive('during-write');
      check.fail(id, {
        // Its status may not show yet that it follows a newer leader.
        ...(check.ledger.newestLeaderTerm[id] > term && { evidence: 'convention' }),
        facts: how === 'by-snapshot' ? [how] : [],
        about: { index, term },
        message: `${name} removes entry ${index} in term ${term}, although it has acknowledged it to the leader of that term`,
        expected: `its log keeps the entries up to ${check.ledger.promisedIndex[id]}`,
        observed: `they are gone from index ${index} on`,
      });
    },
  },
  waivers: ['during-write'],
});
