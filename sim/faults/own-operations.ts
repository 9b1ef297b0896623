// Begins one of the operations that an adapter declares. Its node goes on meanwhile.

import type { NodeId } from '../../core/index.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { endOperation } from '../server/own-operations.ts';
import type { World } from '../world.ts';

/** `value` is undefined if the operation takes no number. Returns false if the node does not run. */
export function operate(world: World, id: NodeId, name: string, value?: number): boolean {
  const server = world.node(id);
  const { core } = server;
  const { library } = world.raft;
  if (core === null || library === undefined || !server.isLive) return false;
  const text = value === undefined ? name : `${name} ${value}`;
  world.noteFault(id, `call ${text}`, `gets the call \`${text}\``);
  server.operationCount += 1;
  const request = String(server.operationCount);
  server.operations = [...server.operations, { request, name, text, since: world.now }];
  const order = { call: 'operate', name, value: value ?? 0, request };
  try {
    world.guarded(() => {
      const refused = world.call(server, core, (out) => library.order(core, order, out));
      if (refused !== undefined) endOperation(world, server, request, refused);
    });
  } catch (error) {
    if (error instanceof ImplementationFailure && error.isSilent)
      error.message = `\`call ${text}\` on ${server.name} does not return: ${error.message}`;
    throw error;
  }
  return true;
}
