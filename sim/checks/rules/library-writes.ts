import type { Entry } from '../../../core/index.ts';
import { positionName } from '../../common/endpoint.ts';
import type { Packet } from '../../common/packet.ts';
import {
  isInMemory,
  isOnDisk,
  type EntriesKeptAfterSnapshot,
} from '../facts/replication/kept-entries.ts';
import { type Check, like, rule } from '../rule.ts';
import { isHeldUp, UNFINISHED_WORK_HOLD_UPS } from '../hold-ups.ts';

export const conflictKeptAfterSnapshot = rule({
  property: 'log-matching',
  code: 'conflict-kept-after-snapshot',
  headline: 'Conflicting entries kept after a snapshot',
  evidence: 'act',
  says: 'After InstallSnapshot, a node keeps only entries that follow the snapshot.',
  source: 'paper Figure 13',
  reports: ['status', 'writes'],
  needs: ['adapter'],
  exemptions: {
    // A legal run:
    //
    // 1. n1 has entries up to 4@1, and receives a snapshot that ends at 2@2.
    // 2. n1 stores the snapshot, and crashes before the second write, which would drop its log.
    // 3. n1 restarts with 3@1 and 4@1 after the snapshot, and drops them before it sends anything.
    'dropped-next': {
      when: 'the node drops them in a later write of the installation, or at its start after a crash in between',
      still:
        'they are gone before it sends a message that depends on its log, and once its writes have ended',
    },
  },
  on: {
    libraryWrote({ ledger }, { id, life }, write) {
      if (write.kind !== 'rest-kept') return;
      ledger.keptEntries = [...ledger.keptEntries, { ...write, id, incarnation: life.incarnation }];
    },
    sent(check, packet) {
      const { keptEntries } = check.ledger;
      for (let at = 0; at < keptEntries.length; at++) {
        const kept = keptEntries[at];
        if (kept.id !== packet.from || !dependsOnLog(packet)) continue;
        if (isInMemory(kept, check.world.node(kept.id))) reportKeptEntries(check, kept);
      }
    },
    tickEnded(check) {
      const { ledger, world } = check;
      for (const kept of ledger.keptEntries) {
        const host = world.node(kept.id);
        // Wait for the node's writes. A library may report the writes of its startup only with its next call.
        if (
          !host.isLive ||
          host.life.since === world.now ||
          isHeldUp(world, host, UNFINISHED_WORK_HOLD_UPS)
        )
          continue;
        if (isInMemory(kept, host) || isOnDisk(kept, host)) reportKeptEntries(check, kept);
        else {
          ledger.keptEntries = ledger.keptEntries.filter((one) => one !== kept);
          check.exempt('dropped-next');
        }
      }
    },
  },
});

/**
 * Whether a message depends on its sender's log. The acknowledgement of a heartbeat does not, and a
 * library may send it from another thread.
 */
function dependsOnLog(packet: Packet): boolean {
  if (packet.kind === 'snapshot-response') return packet.matchIndex > 0;
  if (packet.kind !== 'append-response') return packet.kind.includes('vote-');
  return packet.matchIndex > 0 || packet.refusal === 'log-mismatch';
}

function reportKeptEntries(check: Check, kept: EntriesKeptAfterSnapshot): void {
  const { ledger, world } = check;
  const { id, snapshot, ownTerm, next, divergence } = kept;
  const host = world.node(id);
  const { name, core } = host;
  const { incarnation } = host.life;
  const end = positionName(snapshot.index, snapshot.term);
  const own = positionName(snapshot.index, ownTerm);
  const keeps =
    incarnation === kept.incarnation
      ? `installs a snapshot up to ${end} and keeps the rest of its log`
      : `has stored a snapshot up to ${end}, and after a restart keeps the rest of its log`;
  ledger.keptEntries = ledger.keptEntries.filter((one) => one !== kept);
  check.fail(id, {
    message: `${name} ${keeps}, although that follows ${own}`,
    expected: 'a log that ends with the snapshot',
    observed: `entries from ${positionName(next.index, next.term)} on`,
  });
  // If the failure above is a known bug, the run goes on, so the divergence is reported too.
  if (divergence !== undefined && core !== null && !world.halted)
    world.checks.rules.logsDiverge(host, core, divergence);
}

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
    libraryWrote(check, { id, name, identity }, write) {
      if (write.kind !== 'covered') return;
      const { ledger } = check;
      // The node's log has no terms for compacted entries, so compare with the committed log too.
      const committed =
        identity.generation === ledger.generation
          ? ledger.committed.at(write.entry.index)
          : undefined;
      const term = write.entry.term === write.coveredTerm ? committed?.term : write.coveredTerm;
      if (term === undefined || term === write.entry.term) return;
      const expected = positionName(write.entry.index, term);
      const observed = entryPositionText(write.entry);
      check.fail(id, {
        message: `${name} writes ${observed}, although its snapshot covers ${expected}`,
        expected,
        observed,
      });
    },
  },
});

export const termFallsAlongLog = rule({
  ...like(conflictKeptAfterSnapshot),
  code: 'term-falls-along-log',
  headline: 'Terms decrease along a log',
  says: 'Terms never decrease along a log.',
  source: 'paper 5.3',
  on: {
    libraryWrote(check, { id, name }, write) {
      if (write.kind !== 'other-term' || write.entry.term > write.last.term) return;
      const { entry, last } = write;
      check.fail(id, {
        message: `${name} appends ${entryPositionText(entry)} after ${entryPositionText(last)}`,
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

function entryPositionText({ index, term }: Pick<Entry, 'index' | 'term'>): string {
  return positionName(index, term);
}
