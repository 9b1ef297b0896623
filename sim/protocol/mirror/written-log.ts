// The log that a node's disk has once all pending writes are durable. It is kept only for a node whose
// adapter has reported that memory and disk differ. For any other, it is the log of the mirror.

import {
  continueAfterFailures,
  type DurableState,
  Log,
  type LogIndex,
  Output,
  type Snapshot,
  type Write,
} from '../../../core/index.ts';
import type { LogWrite, Stored } from '../../index.ts';
import { AdapterFailure } from '../connection.ts';
import type { AdapterEntry, AdapterOutput } from '../messages.ts';
import { fromAdapterEntry, toAdapterEntry, fromAdapterSnapshot } from '../translate.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * `log` has no holes, but need not contain the last entry of `snapshot`: a library may store a snapshot first, and
 * cut its log in a later write. Every change is also recorded in `changes`, so that the simulated disk can follow.
 */
export class WrittenLog {
  private readonly log: Log;
  /** The newest stored snapshot. It may be ahead of the log, or conflict with it. */
  private snapshot: Snapshot | null;
  /**
   * A snapshot with a lower index that was stored after `snapshot`. A node that never loaded the newer one
   * continues its log from here.
   */
  private older: Snapshot | undefined;
  /** The changes of the current call that the simulated disk has not collected yet. */
  private changes: Output | undefined;

  /** `earlier`: what an earlier answer within this call has written. */
  constructor(log: Log, snapshot: Snapshot | null, earlier?: Write) {
    this.log = log;
    this.snapshot = snapshot;
    if (earlier?.needed === true) Object.assign(this.out.write, earlier);
  }

  /**
   * Returns the log of a disk on which it lacks the snapshot's last entry, as after a crash between the two
   * writes. Undefined for any other disk.
   */
  static apartFromSnapshot({ snapshot, base, entries }: DurableState): WrittenLog | undefined {
    if (snapshot === null) return undefined;
    const log = new Log(entries, base);
    return log.holds(snapshot.index, snapshot.term) ? undefined : new WrittenLog(log, snapshot);
  }

  take(node: MirroredNode, write: NonNullable<AdapterOutput['write']>): void {
    const { snapshot, keepsLog = false, taken, truncate, entries = [], compact } = write;
    // Report only `diskOnly` writes to the rules. writes.ts reports the others when it changes the mirror's
    // log.
    const tell = (what: LogWrite): void => {
      if (write.diskOnly === true) node.mirror.notify({ kind: 'wrote', write: what });
    };
    if (snapshot !== undefined) {
      if (keepsLog) this.keep(fromAdapterSnapshot(snapshot));
      else this.replaceBy(fromAdapterSnapshot(snapshot));
    }
    if (taken !== undefined) this.keep(fromAdapterSnapshot(taken));
    if (truncate !== undefined) this.truncateFrom(truncate);
    for (const entry of entries) this.append(node, entry);
    if (compact !== undefined) this.compactTo(node, compact, tell);
  }

  /** Stores a snapshot without changing the log. A restart gets the snapshot with the highest index. */
  keep(snapshot: Snapshot): void {
    const newest = this.snapshot?.index ?? 0;
    if (snapshot.index < newest) this.older = snapshot;
    if (snapshot.index <= newest) return;
    this.snapshot = snapshot;
    this.out.snapshotChanged(snapshot);
  }

  compactTo(node: MirroredNode, upTo: LogIndex, tell?: (what: LogWrite) => void): void {
    const { log } = this;
    const snapshot = this.snapshotFor(upTo);
    tell?.({ kind: 'compaction', upTo, lastIndex: log.lastIndex, covered: snapshot?.index ?? 0 });
    if (snapshot === null) return;
    const { index, term } = snapshot;
    if (upTo < index || log.holds(index, term)) {
      const last = Math.min(upTo, index, log.lastIndex);
      if (last <= log.baseIndex) return;
      log.compactTo(last);
      return this.out.baseMoved();
    }
    const rest = log.lastIndex > index ? log.entriesFrom(index + 1) : [];
    if (rest.length > 0)
      tell?.({ kind: 'rest-kept', snapshot, ownTerm: log.termAt(index) ?? 0, next: rest[0] });
    this.continueFrom(node, snapshot);
    for (const entry of rest) this.append(node, toAdapterEntry(entry));
  }

  /**
   * The highest index up to `most` at which the written log matches the log in memory, or that the snapshot
   * covers.
   */
  agreedIndex(memory: Log, most: LogIndex): LogIndex {
    const { log } = this;
    const covered = Math.min(most, this.snapshot?.index ?? 0);
    let index = Math.min(most, log.lastIndex);
    while (index > covered && log.checksumAt(index) !== memory.checksumAt(index)) index--;
    return Math.max(index, covered);
  }

  /** Returns and clears the changes that the simulated disk has not collected yet. */
  takeChanges({ log, commitIndex }: MirroredNode): NonNullable<Stored['written']> {
    const { write } = this.out;
    this.changes = undefined;
    return { log: this.log, commitIndex: this.agreedIndex(log, commitIndex), write };
  }

  copy(): WrittenLog {
    const copy = new WrittenLog(this.log.copy(), this.snapshot);
    copy.older = this.older;
    return copy;
  }

  private get out(): Output {
    return (this.changes ??= new Output());
  }

  /** The snapshot that must precede the log if the log is to begin after `index`. */
  private snapshotFor(index: LogIndex): Snapshot | null {
    return this.older?.index === index && index > this.log.baseIndex ? this.older : this.snapshot;
  }

  private replaceBy(snapshot: Snapshot): void {
    this.out.snapshotChanged(snapshot);
    this.snapshot = snapshot;
    this.older = undefined;
    this.resetTo(snapshot);
  }

  private continueFrom({ mirror }: MirroredNode, snapshot: Snapshot): void {
    if (snapshot === this.older) mirror.notify({ kind: 'older-snapshot', snapshot });
    this.resetTo(snapshot);
  }

  private resetTo(snapshot: Snapshot): void {
    this.log.resetTo(snapshot);
    this.out.baseMoved();
    this.out.write.fromIndex = snapshot.index + 1;
  }

  private truncateFrom(asked: LogIndex): void {
    const index = Math.max(asked, this.log.baseIndex + 1);
    if (index > this.log.lastIndex) return;
    this.log.truncateFrom(index);
    this.out.logChangedFrom(index);
  }

  private append(node: MirroredNode, written: AdapterEntry): void {
    const { log } = this;
    const { index } = written;
    if (index <= log.baseIndex) return;
    if (index > log.lastIndex + 1) {
      const snapshot = this.snapshotFor(index - 1);
      if (snapshot?.index !== index - 1) {
        const message = `n${node.id} writes entries from index ${index} on, but the log on its disk ends at ${log.lastIndex}`;
        throw new AdapterFailure('unclear', message, 'its log has a gap');
      }
      this.continueFrom(node, snapshot);
    }
    this.truncateFrom(index);
    const onAppend = node.mirror.adapter.about.membersCountOn === 'append';
    const entry = fromAdapterEntry(log.lastChecksum, written, onAppend);
    const own = node.log.entryAt(index);
    // Ignore the log's assertion on a decreasing term. That is reported once the node has the entry in
    // memory.
    continueAfterFailures(
      () => undefined,
      () => log.append(own?.checksum === entry.checksum ? own : entry),
    );
    this.out.logChangedFrom(index);
  }
}
