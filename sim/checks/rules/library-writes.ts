import type { Entry } from '../../../core/index.ts';
import { positionName } from '../../common/endpoint.ts';
import { rule } from '../rule.ts';

export const conflictKeptAfterSnapshot = rule({
  property: 'log-matching',
  code: 'conflict-kept-after-snapshot',
  headline: 'Conflicting entries kept after a snapshot',
  evidence: 'act',
  says: 'After InstallSnapshot, a node keeps only entries that follow the snapshot.',
  source: 'paper Figure 13',
  reports: ['status', 'writes'],
  needs: ['adapter'],
  on: {
    libraryWrote(check, { id, name }, write) {
      if (write.kind !== 'rest-kept') return;
      const { snapshot, ownTerm, next } = write;
      check.fail(id, {
        message: `${name} installs a snapshot up to ${nameOf(snapshot)} and keeps the rest of its log, although that follows ${positionName(snapshot.index, ownTerm)}`,
        expected: 'a log that ends with the snapshot',
        observed: `entries from ${nameOf(next)} on`,
      });
    },
  },
});

export const coveredEntryReplaced = rule({
  property: 'committed-never-changes',
  code: 'covered-entry-replaced',
  headline: 'Entry overwritten below a snapshot',
  evidence: 'act',
  says: 'A node stores no conflicting entry at an index that its snapshot covers.',
  source: 'paper 5.4, 7',
  reports: ['status', 'writes'],
  needs: ['adapter'],
  on: {
    libraryWrote(check, { id, name, generation }, write) {
      if (write.kind !== 'covered') return;
      const { ledger } = check;
      // The node's own log has no terms for what it has compacted.
      const committed =
        generation === ledger.generation ? ledger.committed.at(write.entry.index) : undefined;
      const term = write.entry.term === write.coveredTerm ? committed?.term : write.coveredTerm;
      if (term === undefined || term === write.entry.term) return;
      const [expected, observed] = [positionName(write.entry.index, term), nameOf(write.entry)];
      check.fail(id, {
        message: `${name} writes ${observed}, although its snapshot covers ${expected}`,
        expected,
        observed,
      });
    },
  },
});

export const termFallsAlongLog = rule({
  property: 'log-matching',
  code: 'term-falls-along-log',
  headline: 'Terms decrease along a log',
  evidence: 'act',
  says: 'Terms never decrease along a log.',
  source: 'paper 5.3',
  reports: ['status', 'writes'],
  needs: ['adapter'],
  on: {
    libraryWrote(check, { id, name }, write) {
      if (write.kind !== 'other-term' || write.entry.term > write.last.term) return;
      const { entry, last } = write;
      check.fail(id, {
        message: `${name} appends ${nameOf(entry)} after ${nameOf(last)}`,
        expected: `an entry of term ${last.term} or later`,
        observed: `one of term ${entry.term}`,
      });
    },
  },
});

export const compactedBeyondSnapshot = rule({
  property: 'snapshot-integrity',
  code: 'compacted-beyond-snapshot',
  headline: 'Log compacted beyond its snapshot',
  evidence: 'act',
  says: 'A node compacts only what a stored snapshot covers.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  // An application notices only if the node crashes before the snapshot is stored.
  level: 'rule',
  needs: ['adapter'],
  on: {
    libraryWrote(check, { id, name }, write) {
      if (write.kind !== 'compaction') return;
      const { upTo, lastIndex, covered } = write;
      if (Math.min(upTo, lastIndex) <= covered) return;
      check.fail(id, {
        message: `${name} removes the entries up to ${upTo}, but has stored no snapshot that covers them`,
        expected: `a log that keeps the entries after ${covered}`,
        observed: `one that keeps those after ${upTo}`,
      });
    },
  },
});

function nameOf({ index, term }: Pick<Entry, 'index' | 'term'>): string {
  return positionName(index, term);
}
