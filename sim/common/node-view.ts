// The node state that every implementation exposes. Checks, explanations and coverage read this type instead of
// `Node`, so the compiler flags any use of state that only the built-in Raft has.

import type {
  Configuration,
  ConfigurationAt,
  Log,
  LogIndex,
  Node,
  NodeId,
  Options,
  RoleKind,
  Snapshot,
  Term,
} from '../../core/index.ts';
import type { ReadOnly } from './read-only.ts';

/** A log index for each peer id. All are undefined if the implementation lacks the capability `progress`. */
type IndexByPeer = readonly (LogIndex | undefined)[];

type RoleView =
  | { readonly kind: Exclude<RoleKind, 'leader'> }
  | { readonly kind: 'leader'; readonly matchIndex: IndexByPeer; readonly nextIndex: IndexByPeer };

/**
 * A node's state, as known from its status, its writes and its host. `Node` satisfies this type, so a view is
 * the live node and not a copy: copy any value that must outlast the node's next call.
 */
export interface NodeView {
  readonly id: NodeId;
  readonly options: ReadOnly<Options>;
  readonly currentTerm: Term;
  /**
   * The stored vote. Some libraries overwrite it with the election's winner, so use `Evidence` for the votes
   * cast.
   */
  readonly votedFor: NodeId;
  readonly role: RoleView;
  /** The leader that the node believes in, which may be the leader of an earlier term. */
  readonly leaderId: NodeId;
  readonly log: ReadOnly<Log>;
  readonly snapshot: Snapshot | null;
  readonly commitIndex: LogIndex;
  /** The commit index that the node has reported, but that takes effect only once its writes are durable. */
  readonly waitingCommit?: LogIndex;
  readonly lastApplied: LogIndex;
  /** The last log index, and the term, that the host has confirmed as durable. */
  readonly stableIndex: LogIndex;
  readonly stableTerm: Term;
  /** The node's active configuration, the index of its entry, and the history of configurations up to it. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  readonly configurations: readonly ConfigurationAt[];
  /**
   * Set if the node mirrors an external library. The fields of `Node` that this view omits are then
   * placeholders.
   */
  readonly isMirror?: true;
}

/**
 * The node with its internal state, such as timers, pipelines and leases. Undefined if it is down or a mirror.
 */
export function internalStateOf(node: NodeView | null): ReadOnly<Node> | undefined {
  return node === null || node.isMirror === true ? undefined : (node as ReadOnly<Node>);
}
