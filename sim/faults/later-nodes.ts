// Faults on nodes that join later. They are set on the placeholder `FUTURE_NODES`, from which each new node inherits
// them.

import type { NodeId } from '../../core/index.ts';
import { endpointName, FUTURE_NODES } from '../common/endpoint.ts';
import { involvesFutureNodes, type Link } from '../network/link.ts';
import type { TraceEvent } from '../trace/trace.ts';
import type { World } from '../world/world.ts';
import { atLine } from './at-line.ts';

/** The ids of all nodes, and the placeholder `FUTURE_NODES`. */
export function everyNode({ nodes }: World): readonly NodeId[] {
  return [...nodes.map(({ id }) => id), FUTURE_NODES];
}

/** Shows in the trace which links of a node are cut as it joins. Views cannot tell that from the earlier faults. */
export function traceCuts(world: World, id: NodeId): void {
  const { network, trace } = world;
  if (trace === null) return;
  for (const link of network.cutLinks()) {
    const { from, to } = link;
    const isMutual = network.isCut(to, from);
    if (involvesFutureNodes(link) || (from !== id && (to !== id || isMutual))) continue;
    const text = `${endpointName(from)} ${isMutual ? '<->' : '->'} ${endpointName(to)}`;
    atLine(world, lineOfCut(trace.events, link), () =>
      trace.faulted(from, `cut ${text}`, `the link ${text} is cut by an earlier fault`),
    );
  }
}

/** The line of the last fault that has cut a link at one of these ends; 0 if the trace has none. */
function lineOfCut(events: readonly TraceEvent[], { from, to }: Link): number {
  const names = [from, to].map(endpointName);
  const cuts = events.filter(
    ({ change }) => change?.kind === 'fault' && /^(?:cut|isolate|partition)\b/.test(change.code),
  );
  const naming = (count: number): TraceEvent | undefined =>
    cuts.findLast(
      ({ text }) => names.filter((name) => text.split(/\W/).includes(name)).length >= count,
    );
  return (naming(2) ?? naming(1))?.line ?? 0;
}
