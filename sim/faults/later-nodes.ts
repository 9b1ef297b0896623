// Faults on nodes that join later. They are set on the placeholder `FUTURE_NODES`, from which each new node inherits
// them.

import type { NodeId } from '../../core/index.ts';
import { endpointName, FUTURE_NODES } from '../common/endpoint.ts';
import { involvesFutureNodes } from '../network/link.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';

/** The ids of all nodes, and the placeholder `FUTURE_NODES` if faults cover future nodes in this edition. */
export function everyNode({ nodes, edition }: World): readonly NodeId[] {
  const ids = nodes.map(({ id }) => id);
  if (edition.coversLaterNodes === true) ids.push(FUTURE_NODES);
  return ids;
}

/** Gives a new node the faults that were set on the placeholder `FUTURE_NODES`. */
export function inheritFaults({ network, now, laterNode }: World, server: Server): void {
  network.inherit(server.id, now);
  if (laterNode === null) return;
  server.disk = laterNode.disk.copy();
  server.clock = { ...laterNode.clock };
  server.applier = laterNode.applier.copy();
  server.goroutines = laterNode.goroutines;
}

/** Shows in the trace which links of a node are cut as it joins. Views cannot tell that from the earlier faults. */
export function traceCuts({ network, trace, edition }: World, id: NodeId): void {
  if (trace === null || edition.coversLaterNodes !== true) return;
  for (const link of network.cutLinks()) {
    const { from, to } = link;
    const isMutual = network.isCut(to, from);
    if (involvesFutureNodes(link) || (from !== id && (to !== id || isMutual))) continue;
    const text = `${endpointName(from)} ${isMutual ? '<->' : '->'} ${endpointName(to)}`;
    trace.faulted(from, `cut ${text}`, `the link ${text} is cut by an earlier fault`);
  }
}
