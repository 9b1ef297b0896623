// A node's place in the cluster. It outlasts a crash, and changes with a wipe or a disaster recovery.

import {
  type Configuration,
  type LogIndex,
  NO_CONFIGURATION,
  type NodeId,
} from '../../core/index.ts';
import type { Sealed } from './sealed.ts';

const KNOWN_TO_NOBODY: ReadonlyMap<NodeId, number> = new Map();

class WritableIdentity {
  /** The generation of the cluster that the node belongs to. Each disaster recovery begins a new one. */
  generation = 0;
  /** The configuration that the node starts with if its disk has none. */
  initialConfiguration: Configuration;
  /**
   * For a wiped node: the peers that know its new identity, each with the last message id before it
   * learnt that. Replaced, never changed.
   */
  knownTo: ReadonlyMap<NodeId, number> = KNOWN_TO_NOBODY;
  /**
   * One item for each time that the host stopped this node as a removed leader: the log index of
   * the removal. Replaced, never changed.
   */
  removalStops: readonly LogIndex[] = [];

  constructor(initial: Configuration) {
    this.initialConfiguration = initial;
  }

  enterGeneration(generation: number): void {
    this.generation = generation;
  }

  /** Makes this a new node of a running cluster, which has no configuration and which no peer knows. */
  renew(generation: number): void {
    this.generation = generation;
    this.initialConfiguration = NO_CONFIGURATION;
    this.knownTo = KNOWN_TO_NOBODY;
  }

  becomeKnownTo(peer: NodeId, lastMessageId: number): void {
    this.knownTo = new Map([...this.knownTo, [peer, lastMessageId]]);
  }

  noteRemovalStop(index: LogIndex): void {
    this.removalStops = [...this.removalStops, index];
  }

  copy(): Identity {
    return Object.assign(new WritableIdentity(this.initialConfiguration), this);
  }
}

export type Identity = Sealed<WritableIdentity>;
export const Identity: new (initial: Configuration) => Identity = WritableIdentity;
