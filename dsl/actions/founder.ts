// A test that makes a node campaign in a new cluster assumes that the cluster begins without a leader.

import type { NodeId } from '../../core/index.ts';
import { isFounder, Unsupported, type World } from '../../sim/index.ts';

/** Throws `Unsupported` if the node already leads because it bootstrapped the cluster. */
export function requireElection(world: World, id: NodeId): void {
  const { state, core, identity } = world.node(id);
  const leadsFirstTerm = state === 'leader' && core?.currentTerm === 1;
  if (leadsFirstTerm && isFounder(world.raft.about, id, identity.initialConfiguration))
    throw Unsupported.of('first-election');
}
