// A node's disk: a durable image of term, vote, snapshot and log, and the writes that are not
// durable yet. Writes become durable in the order in which they were started, each in one step; a
// crash loses the others, or tears one, which leaves a part of it after what was reported durable.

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
} from '../../core/index.ts';
import type { Range } from '../common/latency.ts';
import type { Stored } from '../common/library.ts';
import type { Packet } from '../common/packet.ts';
import { Damage } from './damage.ts';
import type { AppliedEnd, StoredMachine } from './durable-machine.ts';
import type { StorageAccess } from '../common/library.ts';
import { counting, ERROR_FLAGS, NO_ERRORS } from './injected-errors.ts';

/** A write that is not durable yet. */
export interface PendingWrite extends WritePosition {
  readonly votedFor: NodeId;
  readonly state?: string | undefined;
  readonly partialState?: string | undefined;
  /** The snapshot that takes the place of the one before; null leaves it alone. */
  readonly snapshot: Snapshot | null;
  /** Where the log begins now; null leaves it alone. */
  readonly base: LogBase | null;
  /** The log is replaced from here on; 0 leaves it alone. */
  readonly fromIndex: LogIndex;
  readonly entries: readonly Entry[];
  readonly commitIndex: LogIndex;
  /** Tick in which it becomes durable. */
  readonly due: number;
  /** What may leave then. */
  readonly waiting: Packet[];
  /** Trace event that began it; -1 without a trace. */
  cause: number;
}

/** The disk of one node. Plain data; copied with the world. */
export class Disk {
  term: Term = 0;
  votedFor: NodeId = NOBODY;
  /** What else a library stores. */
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
  /** How far a durable state machine had come when its node last crashed. */
  applied: AppliedEnd | null = null;
  /** @internal */
  storedMachine: StoredMachine | null = null;
  /** Whether a library writes it apart from its memory, so that a snapshot may be ahead of the log. */
  isWrittenApart = false;
  /** In the order in which they were started. */
  pending: PendingWrite[] = [];

  /** Ticks a write takes of its own; null follows the world's setting. */
  latency: Range | null = null;
  /** Full: writes wait until there is room. Tick in which it filled up; -1 when there is room. */
  fullSince = -1;
  /** @internal Tick since which all writes fail; -1 when they do not. */
  failingSince = -1;
  /** The next write that would become durable fails instead. */
  failsNextSync = false;
  /** The next start of the node cannot read it. */
  failsNextRead = false;
  /** @internal The write that fails is stored all the same. */
  storesFailingWrite = false;
  /** @internal The state machine cannot save its next snapshot, or load the next one. */
  failsNextSave = false;
  failsNextLoad = false;
  /** @internal */
  errors = NO_ERRORS;
  /** Entries that were damaged, here or in the node's memory. Known by identity, since entries are shared. */
  private damagedEntries: readonly Entry[] = [];
  /** Damage that is only on the disk, so that a node meets it when it starts. */
  damage = new Damage();
  /**
   * The first and the last index whose entries are gone although they were reported durable; 0 when
   * none are. What was written after them is there, but cannot be read without them.
   */
  private lostFrom: LogIndex = 0;
  private lostTo: LogIndex = 0;
  /** The whole content is gone. */
  wiped = false;
  /**
   * What was durable when it was wiped, for checks: acknowledgements that are still under way were
   * true when they were sent.
   */
  private lost: { readonly base: LogBase; readonly entries: readonly Entry[] } | null = null;

  /** Index of the last entry that became durable, lost since or not. */
  get lastIndex(): LogIndex {
    return this.base.index + this.entries.length;
  }

  /** The same, or the end of a snapshot that a library has stored ahead of its log. */
  get coveredIndex(): LogIndex {
    return Math.max(this.lastIndex, this.snapshot?.index ?? 0);
  }

  /** Index of the last entry that can be read: the one before what was lost. */
  get readableIndex(): LogIndex {
    return this.hasLost ? this.lostFrom - 1 : this.lastIndex;
  }

  /** Whether entries are gone that were reported durable. */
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

  /** Whether a fault damaged it, or took away what was durable. */
  get isSpoilt(): boolean {
    return this.damagedRecord !== undefined || this.hasLost;
  }

  /** The durable entry at `index`, if there is one that can be read. */
  entryAt(index: LogIndex): Entry | undefined {
    return this.hasLost && index >= this.lostFrom ? undefined : this.writtenAt(index);
  }

  /** The entry that became durable at `index`, lost since or not: what a promise was kept by. */
  writtenAt(index: LogIndex): Entry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  /**
   * The entry at `index` that was durable until the disk was wiped, if it was wiped and no node has
   * run from it since.
   */
  lostEntryAt(index: LogIndex): Entry | undefined {
    if (!this.wiped || this.lost === null) return undefined;
    return this.lost.entries[index - this.lost.base.index - 1];
  }

  /** Term of the last entry that can be read, or of the base when there is none. */
  get readableTerm(): Term {
    return this.entryAt(this.readableIndex)?.term ?? this.base.term;
  }

  /** Reads and checks everything, as a server does before it starts its node. */
  inspect(): DiskVerdict {
    return inspectDisk(this.damage.applyTo(this.read()), this.syncedIndex, {
      log: (this.writtenAt(this.syncedIndex) ?? this.base).checksum,
      termAndVote: termAndVoteChecksum(this.term, this.votedFor),
    });
  }

  /** Everything on it, including a torn tail, but without `damage`. */
  read(): DurableState {
    const { term, votedFor, snapshot, base, entries } = this;
    const readable = entries.slice(0, this.readableIndex - base.index);
    return { term, votedFor, snapshot, base, entries: readable };
  }

  /** Writes a whole state, durable at once: a new disk, a repaired or a recovered one. */
  format(state: DurableState): void {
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

  /** Makes the node's present state durable at once: the path of a disk that takes no time. */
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
   * Loses what is not durable. Torn: the beginning of the oldest write's new entries stays, the
   * last of it damaged. An opaque write says itself what it leaves. An atomic write that changes
   * `state` tears in its first entry, because the state may describe the entries.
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

  /** Loses the last entries that were reported durable, at most `most`, and what follows them. Returns how many. */
  loseTail(most: number): number {
    const count = Math.min(most, Math.min(this.syncedIndex, this.lastIndex) - this.base.index);
    if (count <= 0) return 0;
    const from = this.syncedIndex - count + 1;
    this.lostFrom = this.hasLost ? Math.min(this.lostFrom, from) : from;
    this.lostTo = this.lastIndex;
    return count;
  }

  /** @internal Ends every fault that is not damage: slow, full, failing. */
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

  /** @internal The host gets the error that a flag has announced. */
  raise(access: StorageAccess): void {
    this[ERROR_FLAGS[access]] = false;
    this.errors = counting(this.errors, access);
  }

  /** Loses everything. */
  wipe(): void {
    // Wiped again, it loses nothing more.
    if (!this.wiped) this.lost = { base: this.base, entries: this.entries };
    this.format({ term: 0, votedFor: NOBODY, snapshot: null, base: LOG_START, entries: [] });
    this.pending = [];
    this.damagedEntries = [];
    this.state = undefined;
    this.applied = null;
    this.storedMachine = null;
    this.wiped = true;
  }

  copy(): Disk {
    const copy = Object.assign(new Disk(), this);
    copy.damage = this.damage.copy();
    copy.entries = this.entries.slice();
    // Optimized code makes another kind of array in `map`, which would slow down every reader.
    copy.pending = this.pending.slice();
    for (const [at, write] of this.pending.entries())
      copy.pending[at] = { ...write, waiting: write.waiting.slice() };
    return copy;
  }

  private replaceSnapshot(snapshot: Snapshot): void {
    this.damage.overwriteSnapshot(this.snapshot);
    this.snapshot = snapshot;
  }

  /** Lets the log begin elsewhere. What follows the new base stays only if the log holds it. */
  private moveBase(base: LogBase): void {
    const isHeld = this.writtenAt(base.index)?.term === base.term;
    this.entries = isHeld ? this.entries.slice(base.index - this.base.index) : [];
    this.base = base;
    this.damage.keepEntries(base.index, this.lastIndex);
    if (!isHeld || this.lostTo <= base.index) this.noteLostUpTo(0);
    else if (this.hasLost) this.lostFrom = Math.max(this.lostFrom, base.index + 1);
  }

  /** What was lost after `index` is not needed any more: it was written again, or a snapshot covers it. */
  private noteLostUpTo(index: LogIndex): void {
    this.lostTo = Math.min(this.lostTo, index);
    if (this.lostTo >= this.lostFrom) return;
    this.lostFrom = 0;
    this.lostTo = 0;
  }

  private cutFrom(index: LogIndex): void {
    const count = index - 1 - this.base.index;
    if (this.entries.length > count) {
      this.damage.formerEntries = this.entries.slice(count);
      this.damage.keepEntries(this.base.index, index - 1);
      this.entries = this.entries.slice(0, count);
    }
    if (this.hasLost) this.noteLostUpTo(index - 1);
  }
}

/** An entry whose content no longer fits its checksum. */
export function damagedEntry(entry: Entry): Entry {
  const { index, term, kind, command, configuration, request, checksum } = entry;
  return { index, term, kind, command: `${command}\u0000`, configuration, request, checksum };
}
