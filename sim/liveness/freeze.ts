// Leaves some nodes of a copied world on their own.

import type { NodeId } from '../../core/index.ts';
import { silenceOperators } from '../clients/operators.ts';
import { endpointCodes, endpointNames, WORLD } from '../common/endpoint.ts';
import { dropInFlight } from '../faults/messages.ts';
import { crashNode } from '../server/server-lifecycle.ts';
import type { World } from '../world.ts';

/** Crashes all other nodes for good: to the rest, a frozen node looks like a crashed one. */
export function freezeOthers(world: World, ids: readonly NodeId[]): void {
  world.rejoining.clear();
  for (const server of world.nodes) {
    if (ids.includes(server.id)) continue;
    if (server.core !== null) {
      crashNode(world, server, 'frozen, because another majority must recover alone');
    }
    server.restartAt = 0;
  }
  const text = `${endpointNames(ids)} must recover alone`;
  world.noteFault(WORLD, `alone ${endpointCodes(ids)}`, text);
}

/** Messages from frozen nodes must not arrive, and operators must not add frozen nodes. */
export function silenceOthers(world: World, ids: readonly NodeId[]): void {
  dropInFlight(world, { from: world.nodes.map(({ id }) => id).filter((id) => !ids.includes(id)) });
  silenceOperators(world);
}
