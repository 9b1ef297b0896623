// Events that show in a node's state although the node does not report them, such as the step-down
// of a leader that sees a higher term. They are counted apart, because the generator of random runs
// aims only at reported events.

import { type Node, NOBODY, sameConfiguration } from '../../core/index.ts';
import type { NodeEventKind } from '../node/event-counts.ts';
import type { Server } from '../node/server.ts';
import type { HostWorld } from './host-world.ts';

/** Call this if a call has changed the node's term or role, before its output is carried out. */
export function deriveRoleEvents(
  world: HostWorld,
  server: Server,
  { role, currentTerm }: Node,
): void {
  const { before } = world;
  const [wasLeader, isLeader] = [before.role === 'leader', role.kind === 'leader'];
  const isNewTerm = currentTerm > before.term;
  if (wasLeader && (!isLeader || isNewTerm)) derive(world, server, 'stepped-down');
  // A sole voter can campaign and win within one call.
  if (isLeader && isNewTerm) derive(world, server, 'campaign-started');
  if (wasLeader && isLeader && isNewTerm) derive(world, server, 'elected');
}

/** Call this if a call may have changed the node's configuration, as a snapshot can. */
export function deriveConfigurationEvent(world: HostWorld, server: Server, core: Node): void {
  const isSame = sameConfiguration(core.configuration, world.before.configuration);
  if (!isSame && !isReported(world, 'configuration-rolled-back'))
    derive(world, server, 'configuration-adopted');
}

function isReported({ out }: HostWorld, kind: NodeEventKind): boolean {
  return [...out.events].some((event) => event.kind === kind);
}

function derive(world: HostWorld, server: Server, kind: NodeEventKind): void {
  if (isReported(world, kind)) return;
  server.events.countDerived(kind);
  world.hooks.onEvent?.({ kind, node: server.id, peer: NOBODY, isDerived: true });
}
