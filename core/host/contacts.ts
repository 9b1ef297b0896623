// When a node last heard from each peer, and what a leader concludes from that.

import { majorityOf, type Node, type NodeId } from '../index.ts';

/** A peer that copies a large state can be silent for this many of the longest timeouts. */
const PAUSE_MAX = 5;

export class Contacts {
  private readonly node: Node;
  private readonly heardAt = new Map<NodeId, number>();
  private ticks = 0;

  constructor(node: Node) {
    this.node = node;
  }

  tick(): void {
    this.ticks += 1;
  }

  hear(peer: NodeId): void {
    this.heardAt.set(peer, this.ticks);
  }

  /** Whether a peer has been silent for no longer than a healthy one can be. */
  isSlowAtWorst(peer: NodeId): boolean {
    return this.silenceOf(peer) < PAUSE_MAX * this.node.options.electionTimeoutTicksMax;
  }

  /**
   * Those of `voters` that have been silent for an election timeout, if the others are no quorum.
   * Otherwise none. A node that is being added counts as alive, because it cannot have answered.
   */
  missingFromQuorum(voters: readonly NodeId[]): NodeId[] {
    const { id, role, options } = this.node;
    const isPeer = (one: NodeId): boolean => role.kind === 'leader' && role.targets.includes(one);
    const silent = voters.filter(
      (one) => one !== id && isPeer(one) && this.silenceOf(one) >= options.electionTimeoutTicksMin,
    );
    return voters.length - silent.length < majorityOf(voters) ? silent : [];
  }

  private silenceOf(peer: NodeId): number {
    return this.ticks - (this.heardAt.get(peer) ?? -Infinity);
  }
}
