// A step is what the tables of protocol cases classify: one input to one node, with that node's state and
// history.

import type { LogIndex, NodeId, RoleKind, Term } from '../../../core/index.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { PendingWrite } from '../../node/disk.ts';
import type { CheckedWorld } from '../../checks/checked-world.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

export type NodeStepInput =
  | Packet
  /** The node has campaigned by its timer, or has waited for the longest election timeout. */
  | { readonly kind: 'timeout'; readonly role: RoleKind }
  | { readonly kind: 'written'; readonly write: ReadOnly<PendingWrite> }
  | { readonly kind: 'start' }
  | { readonly kind: 'elected' }
  | { readonly kind: 'own-snapshot'; readonly index: LogIndex };

export type NodeStepKind = NodeStepInput['kind'];

type InputByKind = { readonly [One in NodeStepInput as One['kind']]: One };

export interface NodeStep<out Kind extends NodeStepKind = NodeStepKind> {
  readonly input: InputByKind[Kind];
  /** The node's state: before the input for a packet or a completed write, and after the input otherwise. */
  readonly node: NodeView;
  readonly host: HostView;
  readonly world: CheckedWorld;
  readonly past: NodeHistory;
  /** For a response: the term of its request, if the responder answered in the same step. */
  readonly askedIn: Term | undefined;
}

/**
 * The history of a node since its last start, which no adapter reports. The fields from `quietTicks` on are
 * reset whenever the node's term or role changes. All fields must be plain data, because a copied world clones
 * them.
 */
export interface NodeHistory {
  readonly startTerm: Term;
  /** Set if the node's last step was a restart, a restart from a snapshot, or the installation of a snapshot. */
  after: 'start' | 'restore' | 'install' | undefined;
  /**
   * The highest index of a snapshot sent to the node, ignoring snapshots whose last entry the node already had.
   */
  received: LogIndex;
  /** The highest index at which an AppendEntries to the node has ended. */
  offered: LogIndex;
  /** Whether the node's last call was a tick. */
  hasTicked: boolean;
  /** How often the node was elected. */
  wins: number;
  /** The last command that the node has appended as a leader. */
  lastWrite: { readonly index: LogIndex; readonly term: Term } | undefined;
  /** How many RequestVotes with a newer term and an outdated log the node has just received in a row. */
  outdatedCampaigns: number;
  /** The last term in which a leader reached the node. */
  followedIn: Term;
  /** The node's ticks since it last had a reason to restart its election timer. */
  quietTicks: number;
  /** Who has granted a vote since the node's term or role changed. */
  votes: NodeId[];
  /** By peer: the highest index that it has acknowledged since the node's term or role changed. */
  acknowledged: (LogIndex | undefined)[];
  /** By peer: how many AppendEntries in a row it has rejected since the node's term or role changed. */
  rejections: (number | undefined)[];
  /** Whether a client's read has arrived since the node's term or role changed. */
  wasAskedToRead: boolean;
  /** The peers that have answered during `quietTicks`. */
  heard: NodeId[];
  /** The nodes that have left the configuration during this leadership. */
  removed: NodeId[];
}
