// What the simulated host and an external Raft library exchange, besides the calls of `Raft` and their
// `Output`.

import type {
  Configuration,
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
import type { NodeView } from './node-view.ts';
import type { OtherMessage } from './packet.ts';
import type { StandIns } from './stand-ins.ts';
import type { PausedGoroutine } from './declared/places.ts';
import type { ConfirmedChange, ServerAnswer, ViewFault } from './declared/whole-server.ts';
import type { Stack } from './findings/stack.ts';
import type { Violation } from './findings/violation.ts';

/**
 * The state that a disk write persists besides the log. It may be older or newer than the node's state in
 * memory.
 */
export interface Stored {
  readonly currentTerm: Term;
  readonly votedFor: NodeId;
  /** Library-specific persistent state, which the host does not interpret. */
  readonly state?: string | undefined;
  /** The `state` that is left on disk if the node crashes during this write. */
  readonly partialState?: string | undefined;
  /**
   * The log on disk after this write, and the change that leads to it. Set only if the log in memory differs.
   */
  readonly written?: { readonly log: Log; readonly commitIndex: LogIndex; readonly write: Write };
}

/** A side effect or an observation in a library's response that `Output` has no field for. */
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
  /** The library confirms a read that the host has already given up. */
  | { readonly kind: 'late-read'; readonly name: string; readonly index: LogIndex }
  /** An injected storage error has been returned to the library. */
  | { readonly kind: 'raised'; readonly access: StorageAccess }
  /** A system call of a server has returned an injected error. */
  | { readonly kind: 'call-failed' }
  | StoppedNotice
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
  /** The library's commit index is outside the node's log. The mirror clamps its own commit index to the log. */
  | { readonly kind: 'commit-beyond-log' | 'commit-fell-outside-log' }
  /** The library's shutdown has returned, and has left `open` requests unanswered. */
  | { readonly kind: 'shut-down'; readonly open: number }
  /** The library stores a snapshot that a leader sent it. */
  | { readonly kind: 'taken'; readonly snapshot: Snapshot }
  /** A library that does not report its writes has loaded a snapshot with these commands. */
  | { readonly kind: 'restored'; readonly entries: readonly Entry[] }
  | { readonly kind: 'wrote'; readonly write: LogWrite }
  /** What was `seen` suggests a mistake of the adapter, but does not prove one. */
  | { readonly kind: 'adapter-sign'; readonly seen: string; readonly advice: string }
  /** One of the adapter's own operations has ended. */
  | { readonly kind: 'returned'; readonly request: string; readonly error: string | undefined }
  /**
   * A server's files have changed, but not the Raft state that it would recover from them. The change is
   * durable at once.
   */
  | { readonly kind: 'files'; readonly files: string }
  /** A server has synced this file, but not its folder. The path is empty once there is no such file. */
  | { readonly kind: 'unnamed'; readonly path: string }
  | { readonly kind: 'view-fault'; readonly fault: ViewFault }
  | { readonly kind: 'change-confirmed'; readonly change: ConfirmedChange }
  /** A server's view does not show its key-value store. */
  | { readonly kind: 'no-store' }
  /** A server cannot read a message, because another one on its TCP connection is late or lost. */
  | { readonly kind: 'unread' }
  /** With this message, a server can also read later ones that have waited behind it on its TCP connection. */
  | { readonly kind: 'read-waiting' }
  /** A server's view or message is legal only under the named exemption. */
  | {
      readonly kind: 'exempt';
      readonly name: 'two-leaders/during-write' | 'vote-not-asked-for/earlier-term-in-reply';
    }
  | { readonly kind: 'uses-configuration'; readonly report: ConfigurationReport }
  | StoredConfigurationNotice
  | CoveredApplyNotice
  /** An adapter, or a `Raft` that a user's program supplies, has found a violation by itself. */
  | { readonly kind: 'violation'; readonly violation: Omit<Violation, 'tick' | 'node'> };

/**
 * Notice that the library has stopped itself. The rest of its response is dropped, so its log may not show why.
 */
export interface StoppedNotice {
  readonly kind: 'stopped';
  readonly why: string;
  /** Set if the test injected no storage error. The node may then stop only if it is not a member. */
  readonly isUnprovoked?: boolean;
  /**
   * The last leader that sent the node entries, and the last index sent. Absent if the node got messages whose
   * content is not reported.
   */
  readonly offered?: { readonly by: NodeId; readonly index: LogIndex };
}

/**
 * Notice that the host skips an entry which the library wants applied, because a snapshot in the same response
 * covers it.
 */
export interface CoveredApplyNotice {
  readonly kind: 'covered-apply';
  readonly entry: Entry;
}

/** The library has stored a configuration apart from its log, and uses it. */
export interface StoredConfigurationNotice {
  readonly kind: 'stored-members';
  readonly members: ConfigurationAt;
}

/** A step after which a node must work out its configuration again. */
export type ConfigurationStep =
  'start' | 'restart' | 'truncation' | 'installed-snapshot' | 'own-snapshot' | 'compaction';

/** The configuration in a node's status, once the node has finished a step and its writes. */
export interface ConfigurationReport {
  readonly reported: Configuration;
  readonly after: ConfigurationStep;
}

type Position = Pick<Snapshot, 'index' | 'term'>;

/** A change to a log that the checks must be told of, because the resulting log no longer shows it. */
export type LogWrite =
  /**
   * The node installs a snapshot, and keeps its entries from `next` on. Its entry at the snapshot's index had
   * `ownTerm`.
   */
  | {
      readonly kind: 'rest-kept';
      readonly snapshot: Position;
      readonly ownTerm: Term;
      readonly next: Position;
    }
  /** The node writes an entry at an index that its snapshot covers. The covered entry had `coveredTerm`. */
  | { readonly kind: 'covered'; readonly entry: Position; readonly coveredTerm: Term }
  /** The node appends an entry whose term differs from that of its `last` entry. */
  | { readonly kind: 'other-term'; readonly entry: Position; readonly last: Position }
  /** The node compacts up to `upTo`, while its log ends at `lastIndex` and its snapshot at `covered`. */
  | {
      readonly kind: 'compaction';
      readonly upTo: LogIndex;
      readonly lastIndex: LogIndex;
      readonly covered: LogIndex;
    };

/** The operations that can get an injected error: storage writes and reads, and saving or loading a snapshot. */
export const STORAGE_ACCESSES = ['write', 'read', 'save', 'load'] as const;
export type StorageAccess = (typeof STORAGE_ACCESSES)[number];

/** A storage operation into which an error is to be injected, as in the protocol's call `failStorage`. */
export interface FailingAccess {
  readonly access: StorageAccess;
  readonly when?: 'late' | 'stored';
}

/** A call of the adapter protocol: its name and its parameters, without the target node. */
export interface ProtocolCallRequest {
  readonly call: string;
  readonly [parameter: string]: unknown;
}

/** The extra calls of a `Raft` whose nodes mirror an external library behind an adapter. */
export interface Library {
  /** Whether a node wants to know which of its messages were lost. */
  readonly hearsOfLosses: boolean;
  /** Collects the output that a node produces as it starts. */
  afterStart(node: Node, out: Output): void;
  /**
   * Forwards a call of the adapter protocol to a node. `packet` is the message for the call `step`. Returns the
   * reason if the call was rejected.
   */
  order(
    node: Node,
    order: ProtocolCallRequest,
    out: Output,
    packet?: OtherMessage,
  ): string | undefined;
  /**
   * Runs up to `most` of a node's next ticks in one round trip, until one has output. Never changes a run's
   * result.
   */
  tickAhead?(node: Node, most: number): void;
  /** The state that the node's last write persists. Call this once per write. */
  stored(node: Node): Stored;
  /** Whether the node has made so many writes in a row that the next must take a tick. */
  delaysWrite?(node: Node): boolean;
  /** The ticks since the node last got a request from the leader of its term, or else since it started. */
  unheardTicks(node: Node): number;
  /** @internal Whether the host withholds the ticks of a wiped node, so that it cannot campaign. */
  getsNoTicks?(node: Node): boolean;
  /** Library-specific values, which nodes report in the field `own`. */
  readonly own?: {
    /** The names of all values that any node has reported so far. */
    readonly names: ReadonlySet<string>;
    /** The node's value with this name, or an empty string. */
    valueOf(node: Node, name: string): string;
  };
  /** The parts of the node's mirrored state that Whitewater supplied, and the library did not report. */
  standIns?(node: NodeView): StandIns;
  /** @internal Whether such a notice is pending. The checks hear of a delivery before its notices are taken. */
  hasNotice(node: NodeView, kind: Notice['kind']): boolean;
  /** Returns and clears the node's pending notices. */
  takeNotices(node: Node): readonly Notice[];
  /** @internal Returns and clears the answers that a server has given its clients. */
  takeAnswers?(node: Node): readonly ServerAnswer[];
  /** Whether the node has asked for a snapshot, and one can be taken now. */
  wantsSnapshot(node: Node): boolean;
}
