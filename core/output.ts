// What a call of the core asks its server to do. After every call, the server handles and clears it
// in this order:
//   1. Start the `write` if one is needed. It stores term, vote and log. A crash may leave the
//      term and the vote with only the first entries, unless there is a snapshot or the base moves.
//      Keep `position` with the write.
//   2. Send `messages`, which need not wait for the write (thesis section 10.2.1).
//   3. Once this write and all earlier ones are durable, call `acknowledgeWrite` with that position
//      and send `messagesAfterWrite`.
//   4. If there is an `install`, replace the state machine by it. Then apply `committed` in order,
//      and call `acknowledgeApply` after each entry.
//   5. Answer `reads`. A granted read waits until the state machine has applied its index.
//   6. Show `events` to people.
//
// A node, or all nodes of a cluster in one thread, can use the same output for ever, so calls
// allocate none.

import { assert } from './assert.ts';
import type { Configuration } from './configuration.ts';
import type { Entry } from './entry.ts';
import type { AppendRefusal, Message } from './messages.ts';
import type { Snapshot } from './snapshot.ts';
import type { LogIndex, NodeId, RequestId, Term } from './types.ts';

/** Hears that a list has grown by another `WATCHED_EVERY` items. It can throw to end the call. */
type OnGrowth = (count: number) => void;

const WATCHED_EVERY = 1024;

/** A list that keeps its memory when cleared. Only `items[0..count)` are valid. */
export class Bag<T> {
  readonly items: T[] = [];
  count = 0;
  private readonly onGrowth: OnGrowth | undefined;

  constructor(onGrowth?: OnGrowth) {
    this.onGrowth = onGrowth;
  }

  push(item: T): void {
    this.items[this.count++] = item;
    if (this.count >= WATCHED_EVERY) this.watch();
  }

  private watch(): void {
    if (this.count % WATCHED_EVERY === 0) this.onGrowth?.(this.count);
  }

  clear(): void {
    this.count = 0;
  }

  /**
   * Iterates over the valid items. Code that runs once per message counts instead, which is faster.
   */
  [Symbol.iterator](): Iterator<T> {
    let offset = 0;
    return {
      next: (): IteratorResult<T> => {
        if (offset >= this.count) return { done: true, value: undefined };
        const value = this.items[offset];
        offset += 1;
        return { done: false, value };
      },
    };
  }
}

/** The state after a write. It shows whether a later write has overtaken this one. */
export interface WritePosition {
  /** The node's term when it asked for the write. The write makes it durable. */
  readonly term: Term;
  /** The last index of the log after the write, and the term of the entry there. */
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
}

/**
 * One atomic write. Valid until the next call of the core. `needed` is false if nothing changed.
 */
export interface Write {
  needed: boolean;
  /**
   * Truncate the durable log from this index, then append the node's entries from this index on. 0
   * if the log stays the same.
   */
  fromIndex: LogIndex;
  /** The new snapshot, which replaces the old one. Null if the snapshot stays the same. */
  snapshot: Snapshot | null;
  /**
   * Whether the base of the log moved to the node's `log.baseIndex`. Delete the entries up to
   * there, and all later ones too if the durable log does not contain the base.
   */
  movesBase: boolean;
}

/** The index from which a read may be answered, or that this node cannot confirm one. */
export type ReadOutcome =
  | { readonly request: RequestId; readonly ok: true; readonly readIndex: LogIndex }
  | { readonly request: RequestId; readonly ok: false; readonly reason: 'not-leader' };

/** Why a node refused its vote, in the order of its checks. The core never says `unknown`. */
export type VoteRefusal = 'stale-term' | 'hears-leader' | 'voted' | 'log-behind' | 'unknown';

/** Why a leader stepped down although it saw no higher term. The core never says `unknown`. */
export type StepDownReason = 'lost-quorum' | 'stalled-disk' | 'requested' | 'removed' | 'unknown';

/** What a comparison of the node before and after the call would not show. For diagnosis. */
export type CoreEvent =
  | {
      readonly kind: 'vote-refused';
      readonly candidate: NodeId;
      /** The requested term. */
      readonly term: Term;
      readonly reason: VoteRefusal;
      readonly pre: boolean;
      readonly lastLogIndex: LogIndex;
      readonly lastLogTerm: Term;
    }
  | {
      readonly kind: 'append-refused';
      readonly leader: NodeId;
      readonly reason: AppendRefusal;
      /** The index that did not match. */
      readonly index: LogIndex;
    }
  | { readonly kind: 'checksum-mismatch'; readonly leader: NodeId; readonly index: LogIndex }
  | { readonly kind: 'stepped-down'; readonly reason: StepDownReason; readonly term: Term }
  | { readonly kind: 'leader-forgotten'; readonly leader: NodeId }
  | { readonly kind: 'campaign-started'; readonly pre: boolean; readonly term: Term }
  /**
   * A configuration came into force on this node: its entry was appended, a later one was
   * truncated, or it came with a snapshot.
   */
  | {
      readonly kind: 'configuration-adopted' | 'configuration-rolled-back';
      readonly configuration: Configuration;
      readonly index: LogIndex;
    }
  /** This node learned that a configuration is committed. */
  | {
      readonly kind: 'configuration-changed';
      readonly configuration: Configuration;
      readonly index: LogIndex;
    }
  | { readonly kind: 'learner-caught-up'; readonly learner: NodeId; readonly rounds: number }
  | { readonly kind: 'snapshot-taken' | 'snapshot-installed'; readonly index: LogIndex }
  | { readonly kind: 'snapshot-refused'; readonly leader: NodeId; readonly index: LogIndex }
  | { readonly kind: 'log-compacted'; readonly index: LogIndex }
  | { readonly kind: 'transfer-started' | 'transfer-aborted'; readonly target: NodeId }
  | {
      readonly kind: 'attached' | 'source-lost' | 'attach-refused';
      readonly source: NodeId;
      /** With `source-lost`: the source was not silent, but did not feed the peer. */
      readonly hasAnswered?: true;
    };

/** The kinds of all core events. */
export const CORE_EVENT_KINDS: readonly CoreEvent['kind'][] = [
  'vote-refused',
  'append-refused',
  'checksum-mismatch',
  'stepped-down',
  'leader-forgotten',
  'campaign-started',
  'configuration-adopted',
  'configuration-rolled-back',
  'configuration-changed',
  'learner-caught-up',
  'snapshot-taken',
  'snapshot-installed',
  'snapshot-refused',
  'log-compacted',
  'transfer-started',
  'transfer-aborted',
  'attached',
  'source-lost',
  'attach-refused',
];

export class Output {
  readonly write: Write = { needed: false, fromIndex: 0, snapshot: null, movesBase: false };
  /** To send at once. */
  readonly messages: Bag<Message>;
  /** To send when this and all earlier writes are durable. */
  readonly messagesAfterWrite: Bag<Message>;
  /** Newly committed entries, in order. Each appears once between two restarts. */
  readonly committed: Bag<Entry>;
  readonly reads: Bag<ReadOutcome>;
  readonly events: Bag<CoreEvent>;
  /** Replaces the state machine before anything else is applied. Null if it stays. */
  install: Snapshot | null = null;
  private term: Term = 0;
  private lastIndex: LogIndex = 0;
  private lastTerm: Term = 0;

  constructor(onGrowth?: OnGrowth) {
    this.messages = new Bag(onGrowth);
    this.messagesAfterWrite = new Bag(onGrowth);
    this.committed = new Bag(onGrowth);
    this.reads = new Bag(onGrowth);
    this.events = new Bag(onGrowth);
  }

  /**
   * What `write` makes durable, for `acknowledgeWrite`. Take it when the write starts: by its end,
   * the node may have further entries, which are not durable.
   *
   * Errors: throws `AssertionFailure` if no write is needed, as after `clear`.
   */
  get position(): WritePosition {
    assert(this.write.needed, 'out.position is taken when the write starts, before out.clear()');
    return { term: this.term, lastIndex: this.lastIndex, lastTerm: this.lastTerm };
  }

  /** @internal */
  notePosition(term: Term, lastIndex: LogIndex, lastTerm: Term): void {
    this.term = term;
    this.lastIndex = lastIndex;
    this.lastTerm = lastTerm;
  }

  /** Notes that term or vote changed. */
  hardStateChanged(): void {
    this.write.needed = true;
  }

  /** Notes that the log changed from `index` on. */
  logChangedFrom(index: LogIndex): void {
    const { write } = this;
    write.needed = true;
    if (write.fromIndex === 0 || index < write.fromIndex) write.fromIndex = index;
  }

  /** Notes that there is a new snapshot. */
  snapshotChanged(snapshot: Snapshot): void {
    this.write.needed = true;
    this.write.snapshot = snapshot;
  }

  /** Notes that the base of the log moved. */
  baseMoved(): void {
    this.write.needed = true;
    this.write.movesBase = true;
  }

  /** Whether the server has nothing to do. */
  get isEmpty(): boolean {
    return (
      !this.write.needed &&
      this.messages.count === 0 &&
      this.messagesAfterWrite.count === 0 &&
      this.committed.count === 0 &&
      this.reads.count === 0 &&
      this.events.count === 0 &&
      this.install === null
    );
  }

  /** Clears everything but keeps the memory. */
  clear(): void {
    this.write.needed = false;
    this.write.fromIndex = 0;
    this.write.snapshot = null;
    this.write.movesBase = false;
    this.messages.count = 0;
    this.messagesAfterWrite.count = 0;
    this.committed.count = 0;
    this.reads.count = 0;
    this.events.count = 0;
    this.install = null;
  }
}
