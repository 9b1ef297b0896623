// What can be known of a node of any implementation. Checks, explanations and coverage read this
// type, so the compiler finds each use of something that only some implementations show.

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

/** By peer. Undefined for all peers without the capability `progress`. */
type Progress = readonly (LogIndex | undefined)[];

type RoleView =
  | { readonly kind: Exclude<RoleKind, 'leader'> }
  | { readonly kind: 'leader'; readonly matchIndex: Progress; readonly nextIndex: Progress };

/** A node as its status, its writes and its host show it. `Node` satisfies it, so nothing is copied. */
export interface NodeView {
  readonly id: NodeId;
  readonly options: Options;
  readonly currentTerm: Term;
  /** What it stores as its vote. Some replace that by the winner's name; `Evidence` has the votes. */
  readonly votedFor: NodeId;
  readonly role: RoleView;
  /** The leader that it names, which may be that of an earlier term. */
  readonly leaderId: NodeId;
  readonly log: Log;
  readonly snapshot: Snapshot | null;
  readonly commitIndex: LogIndex;
  /** The last commitIndex that it reported for the time when its writes are durable, if any. */
  readonly waitingCommit?: LogIndex;
  readonly lastApplied: LogIndex;
  /** The last index and the term whose writes the host has confirmed. */
  readonly stableIndex: LogIndex;
  readonly stableTerm: Term;
  /** The members that count for it, the index of their entry, and the earlier ones up to them. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  readonly configurations: readonly ConfigurationAt[];
  /** Set if the node runs elsewhere. All other fields of `Node` are then only placeholders. */
  readonly isMirror?: true;
}

/** The rest of a node's state, such as timers, flows and leases. Undefined if it does not show that. */
export function insideOf(node: NodeView | null): Node | undefined {
  return node === null || node.isMirror === true ? undefined : (node as Node);
}
