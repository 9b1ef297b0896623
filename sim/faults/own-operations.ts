// Starts a library-specific operation that an adapter declares. The node keeps running while it is in
// progress.

import type { NodeId } from '../../core/index.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { endOperation } from '../host/own-operations.ts';
import type { World } from '../world/world.ts';

/**
 * Starts the adapter-defined operation `name` on a node, with `value` if it takes a number. Returns false if
 * the node is not live.
 */
export function operate(world: World, id: NodeId, name: string, value?: number): boolean {
  const host = world.node(id);
  const { core } = host;
  const { library } = world.raft;
  if (core === null || library === undefined || !host.isLive) return false;
  const text = value === undefined ? name : `${name} ${value}`;
  world.noteFault(id, `call ${text}`, `gets the call \`${text}\``);
  const request = host.requests.beginOperation(name, text, world.now);
  const order = { call: 'operate', name, value: value ?? 0, request };
  try {
    world.guarded(() => {
      const refused = world.call(host, core, (out) => library.order(core, order, out));
      if (refused !== undefined) endOperation(world, host, request, refused);
    });
  } catch (error) {
    if (error instanceof ImplementationFailure && error.isSilent)
      error.message = `\`call ${text}\` on ${host.name} does not return: ${error.message}`;
    throw error;
  }
  return true;
}
