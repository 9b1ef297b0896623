// The input of the coverage detectors in detect-*.ts: the run so far, and one call into a node.

import type { LogIndex, Message, NodeId, Output, PeerProgress, Term } from '../../core/index.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../node/before.ts';
import type { ClientRequest, Packet } from '../common/packet.ts';
import type { SituationId } from './catalogue.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView } from '../state/view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** The context that every coverage detector gets. */
export interface DetectorContext {
  readonly world: CheckedWorld;
  readonly memory: DetectorMemory;
  /** Records that the run has reached a coverage point. */
  readonly reach: (id: SituationId) => void;
}

/**
 * A call into a node, after it returned and before the host acts on its output. The object is reused for the
 * next call, so a detector must not keep it.
 */
export interface ObservedCall extends DetectorContext {
  readonly host: HostView;
  readonly core: NodeView;
  /** The node's state before the call. */
  readonly before: ReadOnly<Before>;
  /** The call's output, which the host has not acted on yet. */
  readonly out: ReadOnly<Output>;
  /** The message that the node handled. Null if a timer, a write, a client or the scenario caused the call. */
  readonly message: Message | null;
  /** The client request that the node handled, if any. */
  readonly request: ClientRequest | null;
}

/**
 * What the coverage detectors remember of a run. All fields must be plain data, because a copied world clones
 * them.
 */
export class DetectorMemory {
  /** The leader of each term. */
  leaderOf = new Map<Term, NodeId>();
  /** How many nodes were candidates of each term. */
  candidatesOf = new Map<Term, number>();
  /** The last leader, and all nodes that ever led. */
  lastLeader: NodeId = -1;
  led = new Set<NodeId>();
  /** By node: the last term in which it got a TimeoutNow from its leader. */
  orderedTerm: (Term | undefined)[] = [];
  /** By node: its term at the last restart, if it had voted in that term. */
  votedBeforeRestart: (Term | undefined)[] = [];
  /**
   * The highest message id delivered so far. `idAtRestart` has, by node, its value at the node's last restart.
   */
  newestId = 0;
  idAtRestart: (number | undefined)[] = [];
  /**
   * The id of the newest AppendEntries that a peer has acknowledged. The key packs the leader's and the peer's
   * ids.
   */
  acknowledged = new Map<number, number>();
  /** Requests that their clients gave up, as `client/sequence`. */
  givenUp = new Set<string>();
  /** The leader's replication mode and nextIndex for a peer, just before it handled that peer's response. */
  flow: PeerProgress['flow'] | null = null;
  nextIndex: LogIndex = 0;
  /**
   * By link `from/to`: the tick at which the network held back the oldest waiting response, and the receiver's
   * term then.
   */
  heldAnswers = new Map<string, { readonly tick: number; readonly term: Term }>();
  /** By node: the tick in which an append-response from it last arrived. */
  answeredAt: (number | undefined)[] = [];
  /** The last packet that was delivered, and its tick. */
  delivered: Packet | null = null;
  deliveredAt = -1;
  /** The last packet that was delivered before the latest cut, if that was in the same tick. */
  deliveredBeforeCut: Packet | null = null;

  copy(): DetectorMemory {
    return Object.assign(new DetectorMemory(), structuredClone({ ...this }));
  }
}

/** Whether a call made its node the leader of a term. */
export function becameLeaderInCall({ core, before }: ObservedCall): boolean {
  const led = before.role === 'leader' && before.term === core.currentTerm;
  return core.role.kind === 'leader' && !led;
}
