// A node's full log, including the entries that its snapshot has replaced.
//
// A view shows only the index and the term of a snapshot, so Whitewater derives the snapshot's content from
// the entries that it covers. Each entry links to its predecessor, and every message that may hold a snapshot
// carries a reference to the sender's last entry. So the entries of any received snapshot can be found.

import { dataChecksumOf, type Entry } from '../../../core/index.ts';
import { StateMachine } from '../../index.ts';
import type { AdapterEntry, AdapterSnapshot, Members } from '../messages.ts';
import {
  configurationFrom,
  fromAdapterEntry,
  fromAdapterSnapshot,
  toAdapterSnapshot,
} from '../translate.ts';
import { ExpectedStore, type ValueSemantics } from './store.ts';

/** The adapter's declarations that decide how log entries take effect. */
export interface EntrySemantics extends ValueSemantics {
  readonly membersCountOnAppend: boolean;
}

/**
 * A log entry without its index. A command has `data`, a membership change has `members`, which maps the old
 * configuration to the new one, and a no-op has neither. `batches.ts` explains the last two fields.
 */
export interface ViewedEntry {
  readonly term: number;
  readonly data?: string | undefined;
  readonly members?: ((before: Members) => Members) | undefined;
  /** The `data` of each command, if the server has put several into this entry. */
  readonly batch?: readonly (string | undefined)[];
  /** In the no-op that stands for such an entry: how many commands follow it. */
  readonly batchSize?: number | undefined;
}

const BATCH_NOTE = 'batch of ';

/** Turns an entry of the simulator's disk back into what a view has shown. */
export function viewedEntryFrom({ term, kind, data }: AdapterEntry): ViewedEntry {
  // A stored change has `members` only if it takes effect when appended, but its `data` always lists them.
  if (kind === 'configuration') return { term, members: () => parseMembersText(data ?? '') };
  if (kind === undefined || data === undefined) return { term, data };
  return { term, batchSize: Number(data.slice(BATCH_NOTE.length)) };
}

/** A configuration as the `data` of its entry: `0 1 2`, or with outgoing voters and learners `0 1 2/0 1/3`. */
export function membersText({ voters, outgoing = [], learners = [] }: Members): string {
  const parts = outgoing.length + learners.length === 0 ? [voters] : [voters, outgoing, learners];
  return parts.map((ids) => [...new Set(ids)].sort((a, b) => a - b).join(' ')).join('/');
}

function parseMembersText(text: string): Members {
  const [voters, outgoing = [], learners = []] = text
    .split('/')
    .map((ids) => (ids === '' ? [] : ids.split(' ').map(Number)));
  return {
    voters,
    ...(outgoing.length > 0 && { outgoing }),
    ...(learners.length > 0 && { learners }),
  };
}

/**
 * A log as a linked list: its last entry, and a link to the log before that entry. The entries never change,
 * so nodes and messages can share a history. `checksum` covers all entries, so comparing two checksums
 * compares two whole logs.
 */
export class LogHistory {
  readonly entry: AdapterEntry;
  /** Undefined at index 0, and at the snapshot from which a node has restarted. */
  private previous: LogHistory | undefined;
  /** The index of its shortest prefix: 0, or that of the snapshot from which a node has restarted. */
  private startIndex: number;
  private readonly semantics: EntrySemantics;
  private mirrored: Entry | undefined;
  private checksum = 0;
  readonly members: Members;
  private membersIndex = 0;
  /** The index that the server gives to the last entry. It is below `index` after a batch. */
  serverIndex: number;
  /** How many commands of the last batch are still to follow. */
  private batchRest = 0;
  /** The cached result of `toSnapshot`. */
  private snapshot: AdapterSnapshot | undefined;

  private constructor(entry: AdapterEntry, members: Members, semantics: EntrySemantics) {
    this.entry = entry;
    this.startIndex = entry.index;
    this.serverIndex = entry.index;
    this.members = members;
    this.semantics = semantics;
  }

  static beginning(
    members: Members,
    semantics: EntrySemantics,
    snapshot?: AdapterSnapshot,
  ): LogHistory {
    const { index = 0, term = 0 } = snapshot ?? {};
    const history = new LogHistory({ index, term }, members, semantics);
    if (snapshot === undefined) return history;
    const { checksum, configurationIndex } = fromAdapterSnapshot(snapshot);
    history.checksum = checksum;
    history.membersIndex = configurationIndex;
    history.serverIndex = ExpectedStore.serverIndexIn(snapshot.extra) ?? index;
    history.snapshot = snapshot;
    return history;
  }

  get index(): number {
    return this.entry.index;
  }

  get term(): number {
    return this.entry.term;
  }

  /** Returns this history with one entry appended. Reuses `known` if it already is that result. */
  extended(
    { term, data, members: change, batchSize }: ViewedEntry,
    known?: LogHistory,
  ): LogHistory {
    const changed = change && membersText(change(this.members));
    const text = batchSize === undefined ? (changed ?? data) : `${BATCH_NOTE}${batchSize}`;
    if (known?.previous === this && known.term === term && known.entry.data === text) return known;
    const entry: AdapterEntry = { index: this.index + 1, term };
    if ((changed ?? data) === undefined) entry.kind = 'no-op';
    if (text !== undefined) entry.data = text;
    if (changed !== undefined)
      Object.assign(entry, { kind: 'configuration', members: parseMembersText(changed) });
    const next = new LogHistory(entry, entry.members ?? this.members, this.semantics);
    next.previous = this;
    next.startIndex = this.startIndex;
    next.mirrored = fromAdapterEntry(this.checksum, entry, this.semantics.membersCountOnAppend);
    next.checksum = next.mirrored.checksum;
    next.membersIndex = changed === undefined ? this.membersIndex : entry.index;
    next.serverIndex = this.serverIndex + (this.batchRest > 0 ? 0 : 1);
    next.batchRest = batchSize ?? Math.max(0, this.batchRest - 1);
    return next;
  }

  /** Like `upTo`, for an index as the server counts it. */
  upToServerIndex(index: number): LogHistory | undefined {
    const last = this.after(index - 1).findLast(({ serverIndex }) => serverIndex === index);
    return last?.batchRest === 0 ? last : undefined;
  }

  /** The prefixes of this history that end after `index`, shortest first: one for each known entry. */
  after(index: number): LogHistory[] {
    const all: LogHistory[] = this.index > index ? [this] : [];
    for (let one = this.previous; one !== undefined && one.index > index; one = one.previous)
      all.push(one);
    return all.reverse();
  }

  /** The prefix that ends at `index`. Undefined if that is beyond the end, or before the first known entry. */
  upTo(index: number): LogHistory | undefined {
    const first = this.after(index - 1).at(0);
    return first?.index === index ? first : undefined;
  }

  startsWith(other: LogHistory): boolean {
    return this.upTo(other.index)?.checksum === other.checksum;
  }

  /** Whether each prefix of `other` is also one of this history, which may have forgotten more. */
  covers(other: LogHistory): boolean {
    return this.startIndex <= other.startIndex && this.startsWith(other);
  }

  /** The last index up to which two histories match. Entries before the start of either are assumed to match. */
  agreedIndex(other: LogHistory): number {
    let index = Math.min(this.index, other.index);
    let own = this.upTo(index);
    let theirs = other.upTo(index);
    while (own !== undefined && theirs !== undefined && own.checksum !== theirs.checksum) {
      own = own.previous;
      theirs = theirs.previous;
      index -= 1;
    }
    return index;
  }

  /** A snapshot of the state after all entries. Its `extra` field is the serialized key-value `ExpectedStore`. */
  toSnapshot(): AdapterSnapshot {
    if (this.snapshot !== undefined) return this.snapshot;
    let base = this.previous;
    while (base !== undefined && base.snapshot === undefined) base = base.previous;
    const earlier = base?.snapshot && fromAdapterSnapshot(base.snapshot);
    const machine = earlier ? StateMachine.ofText(earlier.data) : new StateMachine();
    const store = new ExpectedStore(earlier?.extra);
    for (const one of this.after(base?.index ?? 0)) {
      if (one.mirrored !== undefined) machine.apply(one.mirrored);
      one.applyTo(store);
    }
    const data = machine.toText();
    this.snapshot = toAdapterSnapshot({
      index: this.index,
      term: this.term,
      checksum: this.checksum,
      configuration: configurationFrom(this.members),
      configurationIndex: this.membersIndex,
      data,
      dataChecksum: dataChecksumOf(data),
      extra: store.toText(this.serverIndex === this.index ? undefined : this.serverIndex),
    });
    return this.snapshot;
  }

  /** Applies this history's last entry to a store, if that entry is a command. */
  applyTo(store: ExpectedStore): void {
    const { kind, data } = this.entry;
    if (kind === undefined && data !== undefined) store.apply(data, this.semantics);
  }

  /** A short form for JSON. Calls are compared and printed as JSON, and their messages can hold a history. */
  toJSON(): string {
    return `${this.index}@${this.term} ${this.checksum}`;
  }
}
