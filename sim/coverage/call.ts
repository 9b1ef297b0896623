// What the detectors are given: the run so far, or one call of the core, seen before anything of it
// is carried out.

import type { LogIndex, Message, NodeId, Output, PeerProgress, Term } from '../../core/index.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../server/before.ts';
import type { ClientRequest, Packet } from '../common/packet.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import type { SituationId } from './catalogue.ts';

/** A run, and what is known of it. */
export interface Watched {
  readonly world: World;
  readonly memory: Memory;
  /** Notes that a situation came up. */
  readonly reach: (id: SituationId) => void;
}

/** A call of the core. Valid until the next one. */
export interface Call extends Watched {
  readonly server: Server;
  readonly core: NodeView;
  /** The node as it was. */
  readonly before: Before;
  /** What the core asks for, not carried out yet. */
  readonly out: Output;
  /** The message that was taken; null when a timer, a write, a client or the scenario made the call. */
  readonly message: Message | null;
  /** The client's request that was taken. */
  readonly request: ClientRequest | null;
}

/** What is remembered of a run. Plain data; copied with the world. */
export class Memory {
  /** The leader of each term. */
  leaderOf = new Map<Term, NodeId>();
  /** How many nodes were candidates of each term. */
  candidatesOf = new Map<Term, number>();
  /** The last leader, and all nodes that ever led. */
  lastLeader: NodeId = -1;
  led = new Set<NodeId>();
  /** By node: the last term whose leader ordered it to campaign. */
  orderedTerm: (Term | undefined)[] = [];
  /** By node: the term in which it restarted with a vote it had given. */
  votedBeforeRestart: (Term | undefined)[] = [];
  /** The highest id of a message that was delivered, and by node what it was when the node restarted. */
  newestId = 0;
  idAtRestart: (number | undefined)[] = [];
  /** By leader and peer, as a number: the newest append-request that the peer acknowledged. */
  acknowledged = new Map<number, number>();
  /** Requests that their clients gave up, as `client/sequence`. */
  givenUp = new Set<string>();
  /** How the leader fed the peer that an append-response is from, and where it stood. */
  flow: PeerProgress['flow'] | null = null;
  nextIndex: LogIndex = 0;
  /** By `from/to`: when the first answer that still waits was held, and its receiver's term then. */
  heldAnswers = new Map<string, { readonly tick: number; readonly term: Term }>();
  /** By node: the tick in which an append-response from it last arrived. */
  answeredAt: (number | undefined)[] = [];
  /** The last packet that was delivered, and its tick. */
  delivered: Packet | null = null;
  deliveredAt = -1;
  /** The last packet that was delivered before the latest cut, if that was in the same tick. */
  deliveredBeforeCut: Packet | null = null;

  copy(): Memory {
    return Object.assign(new Memory(), structuredClone({ ...this }));
  }
}

/** Whether a call made its node the leader of a term. */
export function isElected({ core, before }: Call): boolean {
  const led = before.role === 'leader' && before.term === core.currentTerm;
  return core.role.kind === 'leader' && !led;
}
