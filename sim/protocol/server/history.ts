// A log together with all that its snapshot has replaced.
//
// A view shows only the index and the term of a snapshot, so Whitewater derives its content from the
// entries that it covers. Each entry links to the one before, and every message carries a reference to
// its sender's last entry. So a node can find the entries of any snapshot that it receives.

import { dataChecksumOf, type Entry } from '../../../core/index.ts';
import { StateMachine } from '../../index.ts';
import type { AdapterEntry, AdapterSnapshot } from '../messages.ts';
import { configurationFrom, entryFrom, snapshotFrom, snapshotTo } from '../translate.ts';
import { Store } from './store.ts';

/** The declarations that decide what entries mean. */
export interface Semantics {
  readonly hasSessions: boolean;
  readonly membersCountOnAppend: boolean;
}

/** An entry without its place. `data` is a command's, and `voters` gives the result of a membership change. */
export interface Content {
  readonly term: number;
  readonly data?: string | undefined;
  readonly voters?: ((before: readonly number[]) => readonly number[]) | undefined;
}

/** An entry and all entries before it. It never changes, so nodes and messages share it. */
export class History {
  readonly entry: AdapterEntry;
  /** Undefined at index 0, and at the snapshot from which a node has restarted. */
  private previous: History | undefined;
  private readonly semantics: Semantics;
  private mirrored: Entry | undefined;
  private checksum = 0;
  voters: readonly number[];
  private votersIndex = 0;
  /** Derived on demand. */
  private snapshot: AdapterSnapshot | undefined;

  private constructor(entry: AdapterEntry, voters: readonly number[], semantics: Semantics) {
    this.entry = entry;
    this.voters = voters;
    this.semantics = semantics;
  }

  static beginning(
    voters: readonly number[],
    semantics: Semantics,
    snapshot?: AdapterSnapshot,
  ): History {
    const { index = 0, term = 0 } = snapshot ?? {};
    const history = new History({ index, term }, voters, semantics);
    if (snapshot === undefined) return history;
    const { checksum, configurationIndex } = snapshotFrom(snapshot);
    history.checksum = checksum;
    history.votersIndex = configurationIndex;
    history.snapshot = snapshot;
    return history;
  }

  get index(): number {
    return this.entry.index;
  }

  get term(): number {
    return this.entry.term;
  }

  /** This history with one more entry. Returns `known` if it is just that. */
  extended({ term, data, voters: change }: Content, known?: History): History {
    const voters = change && [...new Set(change(this.voters))].sort((a, b) => a - b);
    const text = voters?.join(' ') ?? data;
    if (known?.previous === this && known.term === term && known.entry.data === text) return known;
    const entry: AdapterEntry = { index: this.index + 1, term };
    if (text === undefined) entry.kind = 'no-op';
    else entry.data = text;
    if (voters !== undefined) Object.assign(entry, { kind: 'configuration', members: { voters } });
    const next = new History(entry, voters ?? this.voters, this.semantics);
    next.previous = this;
    next.mirrored = entryFrom(this.checksum, entry, this.semantics.membersCountOnAppend);
    next.checksum = next.mirrored.checksum;
    next.votersIndex = voters === undefined ? this.votersIndex : entry.index;
    return next;
  }

  /** The known histories that end after an index, shortest first. */
  after(index: number): History[] {
    const all: History[] = this.index > index ? [this] : [];
    for (let one = this.previous; one !== undefined && one.index > index; one = one.previous)
      all.push(one);
    return all.reverse();
  }

  upTo(index: number): History | undefined {
    const first = this.after(index - 1).at(0);
    return first?.index === index ? first : undefined;
  }

  startsWith(other: History): boolean {
    return this.upTo(other.index)?.checksum === other.checksum;
  }

  /** The last index up to which both have the same entries. What only a snapshot covers counts as the same. */
  agreedIndex(other: History): number {
    let index = Math.min(this.index, other.index);
    let own = this.upTo(index);
    let theirs = other.upTo(index);
    while (own !== undefined && theirs !== undefined && own.checksum !== theirs.checksum) {
      [own, theirs] = [own.previous, theirs.previous];
      index -= 1;
    }
    return index;
  }

  /** The state after all of its entries. `extra` is the text of the server's `Store`. */
  toSnapshot(): AdapterSnapshot {
    if (this.snapshot !== undefined) return this.snapshot;
    let base = this.previous;
    while (base !== undefined && base.snapshot === undefined) base = base.previous;
    const earlier = base?.snapshot && snapshotFrom(base.snapshot);
    const machine = earlier ? StateMachine.ofText(earlier.data) : new StateMachine();
    const store = new Store(earlier?.extra);
    for (const one of this.after(base?.index ?? 0)) {
      if (one.mirrored !== undefined) machine.apply(one.mirrored);
      one.applyTo(store);
    }
    const data = machine.toText();
    this.snapshot = snapshotTo({
      index: this.index,
      term: this.term,
      checksum: this.checksum,
      configuration: configurationFrom({ voters: [...this.voters] }),
      configurationIndex: this.votersIndex,
      data,
      dataChecksum: dataChecksumOf(data),
      extra: store.toText(),
    });
    return this.snapshot;
  }

  /** Applies its last entry. */
  applyTo(store: Store): void {
    const { kind, data } = this.entry;
    if (kind === undefined && data !== undefined) store.apply(data, this.semantics.hasSessions);
  }

  /** Calls are compared and shown as JSON, and those with a message contain a history. */
  toJSON(): string {
    return `${this.index}@${this.term} ${this.checksum}`;
  }
}
