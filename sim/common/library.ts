// What a host and a library exchange besides the calls of `Raft` and their `Output`.

import type {
  ConfigurationAt,
  Entry,
  Log,
  LogIndex,
  NodeId,
  Node,
  Output,
  RequestId,
  Snapshot,
  Term,
  Write,
} from '../../core/index.ts';
import type { OtherMessage } from './packet.ts';
import type { StandIns } from './stand-ins.ts';
import type { PausedGoroutine } from './declared/places.ts';
import type { ServerAnswer, ViewFault } from './declared/whole-server.ts';
import type { Stack } from './findings/stack.ts';
import type { Violation } from './findings/violation.ts';

/** What a write stores besides the log. It may lag behind the node's memory, or be ahead of it. */
export interface Stored {
  readonly currentTerm: Term;
  readonly votedFor: NodeId;
  /** Opaque to the host. */
  readonly state?: string | undefined;
  /** What a crash during the write leaves in the place of the earlier `state`. */
  readonly partialState?: string | undefined;
  /** Only if the log in memory differs: the log that the write leaves, and what it changes. */
  readonly written?: { readonly log: Log; readonly commitIndex: LogIndex; readonly write: Write };
}

/** Something that a library's answer tells its host. */
export type Notice =
  | { readonly kind: 'log' | 'view'; readonly text: string }
  | { readonly kind: 'own'; readonly text: string }
  | { readonly kind: 'stack'; readonly stack: Stack }
  | { readonly kind: 'paused'; readonly goroutine: PausedGoroutine }
  /** A request that was accepted at first will not take effect. */
  | { readonly kind: 'failed'; readonly request: RequestId; readonly why: string }
  /** The library has told its client that this write is committed. */
  | { readonly kind: 'confirmed'; readonly write: Pick<Entry, 'request' | 'command'> }
  /** The host refuses a read that the library has begun under `name`, because the leader changed. */
  | { readonly kind: 'read-dropped'; readonly name: string; readonly request: RequestId }
  /** The library confirms a read for which the host no longer waits. */
  | { readonly kind: 'late-read'; readonly name: string; readonly index: LogIndex }
  /** The library has got an error that the test asked for. */
  | { readonly kind: 'raised'; readonly access: StorageAccess }
  | Stopped
  /**
   * A wiped node leads as the sole voter of an old configuration that it has received. It does not
   * know that it was added again.
   */
  | { readonly kind: 'former-leader' }
  /** The log on the disk now continues from a stored snapshot that is not the newest. */
  | { readonly kind: 'older-snapshot'; readonly snapshot: Snapshot }
  /**
   * The library's commit index has fallen below its snapshot or its durable state. The mirror's
   * commit index does not follow it there.
   */
  | { readonly kind: 'commit-fell'; readonly commitIndex: LogIndex }
  /**
   * The mirror keeps only the part of the library's commit index that lies within the node's log.
   */
  | { readonly kind: 'commit-beyond-log' | 'commit-fell-outside-log' }
  /** The library's own shutdown has returned, and so many requests still wait for it. */
  | { readonly kind: 'shut-down'; readonly open: number }
  /** The library stores a snapshot that it was offered. */
  | { readonly kind: 'taken'; readonly snapshot: Snapshot }
  /** A library that does not report its writes has loaded a snapshot with these commands. */
  | { readonly kind: 'restored'; readonly entries: readonly Entry[] }
  | { readonly kind: 'wrote'; readonly write: LogWrite }
  /** What was `seen` suggests a mistake of the adapter, but does not prove one. */
  | { readonly kind: 'adapter-sign'; readonly seen: string; readonly advice: string }
  /** One of the adapter's own operations has ended. */
  | { readonly kind: 'returned'; readonly request: string; readonly error: string | undefined }
  /** A server's files have changed, but not what it would recover from them. They are on its disk at once. */
  | { readonly kind: 'files'; readonly files: string }
  | { readonly kind: 'view-fault'; readonly fault: ViewFault }
  /** A server's view does not show its key-value store. */
  | { readonly kind: 'no-store' }
  /** A server's view or message counts only by this exemption. */
  | {
      readonly kind: 'exempt';
      readonly name: 'two-leaders/during-write' | 'vote-not-asked-for/earlier-term-in-reply';
    }
  | StoredMembers
  | CoveredApply
  /** An adapter, or a `Raft` of a program, has found a violation by itself. */
  | { readonly kind: 'violation'; readonly violation: Omit<Violation, 'tick' | 'node'> };

/** The library gives up. The rest of that answer is dropped, so its log may not show why. */
export interface Stopped {
  readonly kind: 'stopped';
  readonly why: string;
  /** The test caused no error of its storage, so it may stop only if it is no member. */
  readonly isUnprovoked?: boolean;
  /** The last leader that sent it entries, and up to where. Absent if it got messages whose content is not reported. */
  readonly offered?: { readonly by: NodeId; readonly index: LogIndex };
}

/** The library hands out an entry that its host does not apply, because a snapshot in the same answer covers it. */
export interface CoveredApply {
  readonly kind: 'covered-apply';
  readonly entry: Entry;
}

/** The library has stored a configuration apart from its log, and uses it. */
export interface StoredMembers {
  readonly kind: 'stored-members';
  readonly members: ConfigurationAt;
}

type Position = Pick<Snapshot, 'index' | 'term'>;

/** A change of a log that the node's data cannot show afterwards. */
export type LogWrite =
  /** It installs a snapshot, has an entry of `ownTerm` at its end, and keeps the entries from `next` on. */
  | {
      readonly kind: 'rest-kept';
      readonly snapshot: Position;
      readonly ownTerm: Term;
      readonly next: Position;
    }
  /** It writes an entry that its snapshot covers with one of `coveredTerm`. */
  | { readonly kind: 'covered'; readonly entry: Position; readonly coveredTerm: Term }
  /** It appends an entry of another term than its `last`. */
  | { readonly kind: 'other-term'; readonly entry: Position; readonly last: Position }
  /** It removes the entries up to `upTo` of a log that ends at `lastIndex`. Its snapshot ends at `covered`. */
  | {
      readonly kind: 'compaction';
      readonly upTo: LogIndex;
      readonly lastIndex: LogIndex;
      readonly covered: LogIndex;
    };

/** What can return an error: a write or read of the storage, or a state machine that saves or loads a snapshot. */
export const STORAGE_ACCESSES = ['write', 'read', 'save', 'load'] as const;
export type StorageAccess = (typeof STORAGE_ACCESSES)[number];

/** An access that is to fail, as in the call `failStorage`. */
export interface FailingAccess {
  readonly access: StorageAccess;
  readonly when?: 'late' | 'stored';
}

/** A call of the protocol, without its node. */
export interface Order {
  readonly call: string;
  readonly [parameter: string]: unknown;
}

export interface Library {
  /** Whether a node wants to know which of its messages were lost. */
  readonly hearsOfLosses: boolean;
  /** Hands out what a node wants done as it starts. Null if that comes with its next call. */
  readonly afterStart: ((node: Node, out: Output) => void) | null;
  /**
   * Passes a call of the adapter protocol to a node as it is. `packet` is the message of a `step`.
   * Returns why the call was refused.
   */
  order(node: Node, order: Order, out: Output, packet?: OtherMessage): string | undefined;
  /** Lets a node take its next ticks in one round trip, up to the first with output. It changes no run. */
  tickAhead?(node: Node, most: number): void;
  /** What the node's last write stores. Ask once for each write. */
  stored(node: Node): Stored;
  /** Whether the node has made so many writes in a row that the next must take a tick. */
  delaysWrite?(node: Node): boolean;
  /** The node's ticks since it started, or since a request of its term's leader reached it. */
  unheardTicks(node: Node): number;
  /** The values that nodes report in `own`. */
  readonly own?: {
    /** Those that any node of the cluster has reported so far. */
    readonly names: ReadonlySet<string>;
    /** Empty if the node has none. */
    valueOf(node: Node, name: string): string;
  };
  /** What the node's data shows although the library has not reported it. */
  standIns?(node: Node): StandIns;
  /** The notices since this was asked last. */
  takeNotices(node: Node): readonly Notice[];
  /** @internal What a server has answered its clients since this was asked last. */
  takeAnswers?(node: Node): readonly ServerAnswer[];
  /** Whether the node has asked for a snapshot, and one can be taken now. */
  wantsSnapshot(node: Node): boolean;
}
