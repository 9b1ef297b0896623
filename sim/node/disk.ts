// A node's disk: the durable term, vote, snapshot and log, and the pending writes. Writes become durable in
// the order in which they began, each in one step. A crash loses the pending writes, or tears the oldest,
// which leaves some of its entries after the end of the durable log.

import {
  type DiskVerdict,
  type DurableState,
  type Entry,
  inspectDisk,
  LOG_START,
  type LogBase,
  type LogIndex,
  type Node,
  NOBODY,
  type NodeId,
  type Snapshot,
  type Term,
  termAndVoteChecksum,
  type Write,
  type WritePosition,
  type ConfigurationAt,
} from '../../core/index.ts';
import type { Salt } from '../common/determinism/random.ts';
import type { Range } from '../common/latency.ts';
import type { Stored } from '../common/library.ts';
import type { Packet } from '../common/packet.ts';
import { queueEndAfter } from '../common/throughput.ts';
import { Damage } from './damage.ts';
import type { NodeFolder } from './shipped/node-folder.ts';
import type { StorageAccess } from '../common/library.ts';
import {
  afterRepair,
  ERROR_FLAGS,
  type InjectedErrors,
  NO_ERRORS,
  withErrorCounted,
} from './injected-errors.ts';
import type { Sealed } from './sealed.ts';
import type { StateMachine } from './state-machine.ts';

/** A write that is not durable yet. */
export interface PendingWrite extends WritePosition {
  readonly votedFor: NodeId;
  readonly state?: string | undefined;
  readonly partialState?: string | undefined;
  /** The new snapshot; null if the write has none. */
  readonly snapshot: Snapshot | null;
  /** The new start of the log, after a compaction or a snapshot install; null if it is unchanged. */
  readonly base: LogBase | null;
  /** `entries` replace the log from this index on; 0 if the write does not change the log. */
  readonly fromIndex: LogIndex;
  readonly entries: readonly Entry[];
  readonly commitIndex: LogIndex;
  /** Tick in which the write becomes durable. */
  readonly due: number;
  /** The messages that must not be sent until this write is durable. */
  readonly waiting: Packet[];
  /** The trace event that began the write; -1 without a trace. */
  cause: number;
}

/**
 * The disk of one node. It is plain data, and is copied with the world.
 *
 * - `entries[0]` has the index `base.index + 1`, and the log has no holes.
 * - `syncedIndex` is the end of the last completed write. Entries after it are a torn tail, which the node
 *   never acknowledged, so a restart may cut them off.
 * - The due ticks in `pending` never decrease, so no write overtakes another.
 * - Lost entries and `damage` change what a restart reads, but not what `writtenAt` returns. The checks must
 *   still know what the node had made durable when it sent an acknowledgement.
 */
class WritableDisk {
  term: Term = 0;
  votedFor: NodeId = NOBODY;
  /** Opaque data that a library stores besides the term, the vote, the log and the snapshot. */
  state: string | undefined = undefined;
  snapshot: Snapshot | null = null;
  /** Where the log begins. */
  base: LogBase = LOG_START;
  /** The log after the base. Entries are shared with the node. */
  private entries: Entry[] = [];
  /** The last index that was reported durable, recorded apart from the log. */
  syncedIndex: LogIndex = 0;
  /** The commitIndex of the node when it began the last write that is durable. */
  commitIndex: LogIndex = 0;
  /** The last entry that a durable state machine had applied when its node last crashed. */
  applied: LastAppliedEntry | null = null;
  /** @internal */
  storedMachine: StoredMachine | null = null;
  /**
   * @internal The files of a `Host`. The other fields then say what it has been told is durable, and its files
   * are held to that. Null until it starts, and after `format`.
   */
  folder: NodeFolder | null = null;
  /**
   * Whether the library reports its writes separately from its in-memory log, so that the stored snapshot may
   * be ahead of the stored log.
   */
  isWrittenApart = false;
  /** In the order in which they were started. */
  pending: PendingWrite[] = [];

  /** Seeds the latencies of writes. */
  salt: Salt = 0;
  /** How many ticks a write takes on this disk; null for the world's `diskLatency`. */
  latency: Range | null = null;
  /** @internal Where the queue of writes ends under a limited bandwidth; see `queueEndAfter`. */
  queueEnd = 0;
  /** @internal How many characters the disk has written under a limited bandwidth. */
  sizeWritten = 0;
  /**
   * @internal The index of the last snapshot that the simulated host took unasked. It is written
   * in the background, as etcd's and Kafka's servers do, so it delays no write of the node.
   */
  backgroundSnapshot: LogIndex = 0;
  /** The tick in which the disk filled up; -1 if it has room. Writes wait while it is full. */
  fullSince = -1;
  /** @internal Tick since which all writes fail; -1 when they do not. */
  failingSince = -1;
  /** The next write that would become durable fails instead. */
  failsNextSync = false;
  /** The node's next start fails to read the disk. */
  failsNextRead = false;
  /** @internal The next failing write reaches the disk, although it returns an error. */
  storesFailingWrite = false;
  /** @internal The state machine cannot save its next snapshot, or load the next one. */
  failsNextSave = false;
  failsNextLoad = false;
  /** @internal */
  errors = NO_ERRORS;
  /** Entries that were damaged, here or in the node's memory. Known by identity, since entries are shared. */
  private damagedEntries: readonly Entry[] = [];
  /** Corruption that is only on the disk, so that the node notices it only when it restarts. */
  damage: Damage = new Damage();
  /**
   * The range of entries that the disk has lost after it reported them durable; both are 0 if there is none.
   * Later entries are still stored, but cannot be read across the hole.
   */
  private lostFrom: LogIndex = 0;
  private lostTo: LogIndex = 0;
  /** The whole content is gone. */
  wiped = false;
  /**
   * The durable log at the time of a wipe. The checks need it to judge acknowledgements that are still in
   * flight.
   */
  private lost: { readonly base: LogBase; readonly entries: readonly Entry[] } | null = null;

  /** The index of the last entry that became durable, even if a fault has lost it since. */
  get lastIndex(): LogIndex {
    return this.base.index + this.entries.length;
  }

  /** `lastIndex`, or the snapshot's index if a library has stored a snapshot ahead of its log. */
  get coveredIndex(): LogIndex {
    return Math.max(this.lastIndex, this.snapshot?.index ?? 0);
  }

  /** The index of the last entry that a restart can read. Reading stops at the first lost entry. */
  get readableIndex(): LogIndex {
    return this.hasLost ? this.lostFrom - 1 : this.lastIndex;
  }

  /** Whether the disk has lost entries that it had reported durable. */
  get hasLost(): boolean {
    return this.lostFrom > 0;
  }

  /** Index of the first damaged entry that is still here; 0 when there is none. */
  get corruptIndex(): LogIndex {
    return this.firstDamagedIn((index) => this.writtenAt(index));
  }

  /** The first entry that was reported durable and is now damaged or lost; 0 when there is none. */
  get brokenIndex(): LogIndex {
    const indexes = [this.corruptIndex, this.lostFrom, ...this.damage.entries.map(([at]) => at)];
    const first = Math.min(...indexes.filter((index) => index > 0));
    return first <= this.syncedIndex ? first : 0;
  }

  /** A damaged record in words, such as `entry 3`; undefined when there is none. */
  get damagedRecord(): string | undefined {
    const { entries, snapshot, termAndVote } = this.damage;
    const index = entries.at(0)?.[0] ?? this.corruptIndex;
    if (index > 0) return `entry ${index}`;
    if (snapshot !== null) return 'the snapshot';
    return termAndVote === null ? undefined : 'the term or vote';
  }

  /** Whether any entry was ever damaged, here or in the node's memory. */
  get hasSeenDamage(): boolean {
    return this.damagedEntries.length > 0;
  }

  /** Index of the first entry of a log that is a damaged one; 0 when there is none. */
  firstDamagedIn(entryAt: (index: LogIndex) => Entry | undefined): LogIndex {
    let first = 0;
    for (const entry of this.damagedEntries) {
      const { index } = entry;
      if (entryAt(index) === entry && (first === 0 || index < first)) first = index;
    }
    return first;
  }

  /** Whether a fault has corrupted a record or lost durable entries. */
  get isSpoilt(): boolean {
    return this.damagedRecord !== undefined || this.hasLost;
  }

  /** The durable entry at `index`, if there is one that can be read. */
  entryAt(index: LogIndex): Entry | undefined {
    return this.hasLost && index >= this.lostFrom ? undefined : this.writtenAt(index);
  }

  /**
   * The entry that became durable at `index`, even if a fault has lost it since. Acknowledgements are checked
   * against it.
   */
  writtenAt(index: LogIndex): Entry | undefined {
    // After one negative offset, V8 would look up every offset as a name.
    return index > this.base.index ? this.entries[index - this.base.index - 1] : undefined;
  }

  /** The entry that was durable at `index` before a wipe. Undefined once the node has started again. */
  lostEntryAt(index: LogIndex): Entry | undefined {
    if (!this.wiped || this.lost === null) return undefined;
    return this.lost.entries[index - this.lost.base.index - 1];
  }

  /** Term of the last entry that can be read, or of the base when there is none. */
  get readableTerm(): Term {
    return this.entryAt(this.readableIndex)?.term ?? this.base.term;
  }

  /** Reads and checks everything, as a host does before it starts its node. */
  inspect(): DiskVerdict {
    return inspectDisk(this.damage.applyTo(this.read()), this.syncedIndex, {
      log: (this.writtenAt(this.syncedIndex) ?? this.base).checksum,
      termAndVote: termAndVoteChecksum(this.term, this.votedFor),
    });
  }

  /** The readable content of the disk, including a torn tail, without applying `damage`. */
  read(): DurableState {
    const { term, votedFor, snapshot, base, entries } = this;
    const readable = entries.slice(0, this.readableIndex - base.index);
    return { term, votedFor, snapshot, base, entries: readable };
  }

  /** Replaces the disk's content at once, for initial logs, a repair or a disaster recovery. */
  format(state: DurableState): void {
    this.folder = null;
    this.term = state.term;
    this.votedFor = state.votedFor;
    this.snapshot = state.snapshot;
    this.base = state.base;
    this.entries = state.entries.slice();
    this.damage = new Damage();
    this.commitIndex = Math.min(this.commitIndex, this.lastIndex);
    this.lostFrom = 0;
    this.lostTo = 0;
    this.syncedIndex = this.lastIndex;
  }

  /** Makes the node's current state durable at once, as on a disk without latency. */
  syncNow(node: Node, asked: Write, stored: Stored = node): void {
    const { log, commitIndex } = stored.written ?? node;
    const write = stored.written?.write ?? asked;
    if (stored.written !== undefined) this.isWrittenApart = true;
    this.damage.overwriteTermAndVote(this, stored.currentTerm, stored.votedFor);
    this.term = stored.currentTerm;
    this.votedFor = stored.votedFor;
    this.state = stored.state;
    this.commitIndex = commitIndex;
    if (write.movesBase) this.moveBase(log.base);
    if (write.snapshot !== null) this.replaceSnapshot(write.snapshot);
    const { fromIndex } = write;
    if (fromIndex > 0) {
      this.cutFrom(fromIndex);
      for (let index = fromIndex; index <= log.lastIndex; index++) {
        const entry = log.entryAt(index);
        if (entry !== undefined) this.entries.push(entry);
      }
    }
    this.syncedIndex = this.lastIndex;
  }

  /** Notes a write of the node's present state, durable in tick `due` at the earliest. */
  startWrite(node: Node, asked: Write, due: number, stored: Stored = node): PendingWrite {
    const { log, commitIndex } = stored.written ?? node;
    const { fromIndex, snapshot, movesBase } = stored.written?.write ?? asked;
    if (stored.written !== undefined) this.isWrittenApart = true;
    const last = this.pending.length === 0 ? undefined : this.pending.at(-1);
    const write: PendingWrite = {
      term: stored.currentTerm,
      votedFor: stored.votedFor,
      state: stored.state,
      partialState: stored.partialState,
      snapshot,
      base: movesBase ? log.base : null,
      fromIndex,
      entries: fromIndex === 0 ? [] : log.entriesFrom(fromIndex),
      lastIndex: log.lastIndex,
      lastTerm: log.lastTerm,
      commitIndex,
      due: last === undefined ? due : Math.max(due, last.due),
      waiting: [],
      cause: -1,
    };
    this.pending.push(write);
    return write;
  }

  /** Makes the oldest pending write durable and returns it; undefined when there is none. */
  completeWrite(): PendingWrite | undefined {
    const write = this.pending.shift();
    if (write === undefined) return undefined;
    this.damage.overwriteTermAndVote(this, write.term, write.votedFor);
    this.term = write.term;
    this.votedFor = write.votedFor;
    this.state = write.state;
    this.commitIndex = write.commitIndex;
    if (write.base !== null) this.moveBase(write.base);
    if (write.snapshot !== null) this.replaceSnapshot(write.snapshot);
    if (write.fromIndex > 0) {
      this.cutFrom(write.fromIndex);
      for (const entry of write.entries) this.entries.push(entry);
    }
    this.syncedIndex = this.lastIndex;
    return write;
  }

  /**
   * Discards the pending writes in a crash. With `isTorn`, if the oldest write only appends, the first half
   * of its entries stays, and the last of those is damaged. An atomic write that changes `state` tears in its
   * first entry instead, because the state may describe the entries. A write with a `partialState` leaves
   * that state behind.
   */
  losePending(isTorn: boolean, isAtomic = false): void {
    const [oldest] = this.pending;
    this.pending = [];
    this.state = oldest?.partialState ?? this.state;
    if (!isTorn || oldest?.fromIndex !== this.lastIndex + 1) return;
    const count =
      isAtomic && oldest.state !== this.state ? 1 : Math.ceil(oldest.entries.length / 2);
    const written = oldest.entries.slice(0, count);
    const last = written.pop();
    if (last === undefined) return;
    this.entries.push(...written, damagedEntry(last));
  }

  /** Replaces an entry by a damaged one, also one that is not durable yet. */
  replaceDamaged(damaged: Entry): void {
    const { index } = damaged;
    if (this.writtenAt(index) !== undefined) this.entries[index - this.base.index - 1] = damaged;
    this.damagedEntries = [...this.damagedEntries, damaged];
  }

  /**
   * Loses up to `most` entries from the end of the durable log, and any torn tail. Returns how many durable
   * ones.
   */
  loseTail(most: number): number {
    const count = Math.min(most, Math.min(this.syncedIndex, this.lastIndex) - this.base.index);
    if (count <= 0) return 0;
    const from = this.syncedIndex - count + 1;
    this.lostFrom = this.hasLost ? Math.min(this.lostFrom, from) : from;
    this.lostTo = this.lastIndex;
    return count;
  }

  /** Makes the end of the readable log its real end, as for a host that does not notice a loss. */
  acceptLoss(): void {
    const { damage } = this;
    this.format(this.read());
    // `format` has cleared the corruption, so put it back for the next start to find.
    damage.keepEntries(this.base.index, this.lastIndex);
    this.damage = damage;
  }

  /** Replaces the oldest pending write by the two halves that it was split into. */
  splitOldest(first: PendingWrite, second: PendingWrite): void {
    this.pending.splice(0, 1, first, second);
  }

  /** Adds a write of `size` characters, which begins now, to the queue of a disk with a limited bandwidth. */
  enqueue(size: number, bandwidth: number, now: number): void {
    // An idle disk has no queue, even if a crash or another bandwidth has ended the last one early.
    const end = this.pending.length === 0 ? 0 : this.queueEnd;
    this.queueEnd = queueEndAfter(end, size, bandwidth, now);
    this.sizeWritten += size;
  }

  endQueue(): void {
    this.queueEnd = 0;
  }

  writeInBackground({ index }: Snapshot): void {
    this.backgroundSnapshot = index;
  }

  storeState(state: string): void {
    this.state = state;
  }

  storeCommitIndex(index: LogIndex): void {
    this.commitIndex = Math.max(this.commitIndex, index);
  }

  storeLastApplied(applied: LastAppliedEntry): void {
    this.applied = applied;
  }

  storeMachine(stored: StoredMachine): void {
    this.storedMachine = stored;
  }

  storeFolder(folder: NodeFolder): void {
    this.folder = folder;
  }

  seed(salt: Salt): void {
    this.salt = salt;
  }

  setLatency(latency: Range | null): void {
    this.latency = latency;
  }

  /** Makes the disk full since a tick, or gives it room with -1. */
  setFullSince(tick: number): void {
    this.fullSince = tick;
  }

  /** Makes the next access of this kind fail, for a Raft whose host does all storage access. */
  failNext(access: StorageAccess): void {
    this[ERROR_FLAGS[access]] = true;
  }

  setStoresFailingWrite(isStored: boolean): void {
    this.storesFailingWrite = isStored;
  }

  failAllWrites(now: number): void {
    if (this.failingSince < 0) this.failingSince = now;
  }

  /** Ends `failAllWrites`. */
  acceptWrites(): void {
    this.failingSince = -1;
    this.errors = afterRepair(this.errors, 'write');
  }

  /** Takes the result of a function of injected-errors.ts. */
  setErrors(errors: InjectedErrors): void {
    this.errors = errors;
  }

  /** @internal Ends the faults that make the disk slow, full or failing. Corruption stays. */
  mend(): void {
    this.latency = null;
    this.fullSince = -1;
    this.failingSince = -1;
    this.failsNextSync = false;
    this.failsNextRead = false;
    this.storesFailingWrite = false;
    this.failsNextSave = false;
    this.failsNextLoad = false;
    if (this.errors.due.length > 0) this.errors = { ...this.errors, due: [] };
  }

  /** @internal Records that the host has hit an injected error: clears its flag, and counts it. */
  raise(access: StorageAccess): void {
    this[ERROR_FLAGS[access]] = false;
    this.errors = withErrorCounted(this.errors, access);
  }

  /** Loses everything. */
  wipe(): void {
    // A second wipe must not overwrite the record of what the first one lost.
    if (!this.wiped) this.lost = { base: this.base, entries: this.entries };
    this.format({ term: 0, votedFor: NOBODY, snapshot: null, base: LOG_START, entries: [] });
    this.pending = [];
    this.damagedEntries = [];
    this.state = undefined;
    this.applied = null;
    this.storedMachine = null;
    this.wiped = true;
  }

  /** Lets a node use a wiped disk again. */
  reuse(): void {
    this.wiped = false;
  }

  copy(): Disk {
    const copy = Object.assign(new WritableDisk(), this);
    copy.damage = this.damage.copy();
    copy.folder = this.folder?.copy() ?? null;
    copy.entries = this.entries.slice();
    // Not `map`: in optimized code, V8 would return another kind of array, which slows down every reader.
    copy.pending = this.pending.slice();
    for (const [at, write] of this.pending.entries())
      copy.pending[at] = { ...write, waiting: write.waiting.slice() };
    return copy;
  }

  private replaceSnapshot(snapshot: Snapshot): void {
    this.damage.overwriteSnapshot(this.snapshot);
    this.snapshot = snapshot;
  }

  /**
   * Moves the start of the log. Later entries stay only if the log has an entry with the new base's index and
   * term.
   */
  private moveBase(base: LogBase): void {
    const isHeld = this.writtenAt(base.index)?.term === base.term;
    this.entries = isHeld ? this.entries.slice(base.index - this.base.index) : [];
    this.base = base;
    this.damage.keepEntries(base.index, this.lastIndex);
    if (!isHeld || this.lostTo <= base.index) this.noteLostUpTo(0);
    else if (this.hasLost) this.lostFrom = Math.max(this.lostFrom, base.index + 1);
  }

  /**
   * Ends the range of lost entries at `index`, because later ones were rewritten or are covered by a
   * snapshot.
   */
  private noteLostUpTo(index: LogIndex): void {
    this.lostTo = Math.min(this.lostTo, index);
    if (this.lostTo >= this.lostFrom) return;
    this.lostFrom = 0;
    this.lostTo = 0;
  }

  private cutFrom(index: LogIndex): void {
    const count = index - 1 - this.base.index;
    if (this.entries.length > count) {
      this.damage.overwriteEntries(this.entries.slice(count));
      this.damage.keepEntries(this.base.index, index - 1);
      this.entries = this.entries.slice(0, count);
    }
    if (this.hasLost) this.noteLostUpTo(index - 1);
  }
}

export type Disk = Sealed<WritableDisk>;
export const Disk: new () => Disk = WritableDisk;

/** An entry whose content no longer fits its checksum. */
export function damagedEntry(entry: Entry): Entry {
  const { index, term, kind, command, configuration, request, checksum } = entry;
  return { index, term, kind, command: `${command}\u0000`, configuration, request, checksum };
}

/** The last entry that a durable state machine has applied, and the configuration at that entry. */
export interface LastAppliedEntry {
  readonly index: LogIndex;
  readonly checksum: number;
  readonly members: ConfigurationAt;
  readonly generation: number;
}

/** The content of a state machine's separate store. `machine` is never changed, so copies of a world share it. */
export interface StoredMachine {
  readonly machine: StateMachine;
  readonly term: Term;
  readonly generation: number;
}
