// The final check restarts nodes and heals links, which can end the very stall that has failed a line.
// For example, the leader of two nodes removes itself and crashes. A library may leave the survivor
// waiting for its vote, but only until the old leader is back. So this check leaves the lost nodes out.

import type { NodeId } from '../../../core/index.ts';
import {
  Convergence,
  type Finding,
  findingOf,
  ImplementationFailure,
  type World,
} from '../../../sim/index.ts';

export interface Stranded {
  readonly nodes: readonly NodeId[];
  /** The listed violations that the run has gone on past. */
  readonly tolerated: readonly Finding[];
  readonly finding: Finding;
}

/** The connected running nodes that are a majority, and still do not recover alone. Tried in a copy. */
export function strandedIn(world: World): Stranded | undefined {
  if (!world.checker.checks('convergence')) return undefined;
  try {
    return connectedGroups(world)
      .filter(({ length }) => length < world.nodes.length)
      .flatMap((nodes) => stallOf(world.copy(), nodes) ?? [])
      .at(0);
  } catch (error) {
    // A crash in the copy says nothing about the failed line.
    if (error instanceof ImplementationFailure) return undefined;
    throw error;
  }
}

function stallOf(copy: World, nodes: readonly NodeId[]): Stranded | undefined {
  const check = Convergence.alone(copy, nodes);
  // Other exemptions are for stalls that any Raft has. This one is for a library's design, which a list can name.
  const isStuck = check.finish() === 'stalled' || check.code === 'no-known-majority';
  if (!isStuck || copy.halted) return undefined;
  const { tolerated } = copy;
  const finding = findingOf({ property: 'convergence', ...check.cause() }, tolerated);
  return { nodes, tolerated, finding };
}

function connectedGroups({ nodes, network }: World): NodeId[][] {
  const left = new Set(nodes.filter(({ isLive }) => isLive).map(({ id }) => id));
  const groups: NodeId[][] = [];
  for (const first of left) {
    const group = new Set([first]);
    for (const one of group) {
      left.delete(one);
      for (const other of left)
        if (!network.isCut(one, other) && !network.isCut(other, one)) group.add(other);
    }
    groups.push([...group].sort((one, other) => one - other));
  }
  return groups;
}
