// When a node last heard from each peer, and what a leader concludes from that.

import { majorityOf, type Node, type NodeId, type Options } from '../index.ts';
import { Probes } from './probes.ts';

/** A peer that copies a large state can be silent for this many of the longest timeouts. */
const PAUSE_MAX = 5;

/**
 * For how many ticks a leader lets a request wait for news of a peer. With `maxLeaderTicks`, each
 * leader could otherwise hand over before it decides, for as long as that peer is down.
 */
export function patienceOf({ electionTimeoutTicksMin, maxLeaderTicks }: Options): number {
  return Math.min(electionTimeoutTicksMin, maxLeaderTicks > 0 ? maxLeaderTicks >> 1 : Infinity);
}

export class Contacts {
  readonly probes: Probes;
  private readonly node: Node;
  private readonly heardAt = new Map<NodeId, number>();
  private ticks = 0;

  constructor(node: Node) {
    this.node = node;
    this.probes = new Probes(node);
  }

  tick(): void {
    this.ticks += 1;
    this.probes.tick();
  }

  hear(peer: NodeId): void {
    this.heardAt.set(peer, this.ticks);
  }

  /** Whether a peer has been silent for no longer than a healthy one can be. */
  isSlowAtWorst(peer: NodeId): boolean {
    return this.silenceOf(peer) < PAUSE_MAX * this.node.options.electionTimeoutTicksMax;
  }

  /** Whether another node has been silent for an election timeout, or was never heard. */
  isSilent(peer: NodeId): boolean {
    const { id, options } = this.node;
    return peer !== id && this.silenceOf(peer) >= options.electionTimeoutTicksMin;
  }

  /** Those of `voters` that are silent, if the others are no quorum. Otherwise none. */
  missingFromQuorum(voters: readonly NodeId[]): NodeId[] {
    const silent = voters.filter((one) => this.isSilent(one));
    return voters.length - silent.length < majorityOf(voters) ? silent : [];
  }

  private silenceOf(peer: NodeId): number {
    return this.ticks - (this.heardAt.get(peer) ?? -Infinity);
  }
}
