// Events that show in a node's state although the node does not report them, such as the step-down
// of a leader that sees a higher term. They are counted apart, because the generator of random runs
// aims only at reported events.

import { type Node, NOBODY, sameConfiguration } from '../../core/index.ts';
import type { NodeEventKind } from '../node/event-counts.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** Call this if a call has changed the node's term or role, before its output is carried out. */
export function deriveRoleEvents(
  world: HostWorld,
  host: SimulatedHost,
  { role, currentTerm }: Node,
): void {
  const { before } = world;
  const [wasLeader, isLeader] = [before.role === 'leader', role.kind === 'leader'];
  const isNewTerm = currentTerm > before.term;
  if (wasLeader && (!isLeader || isNewTerm)) derive(world, host, 'stepped-down');
  // A sole voter can campaign and win within one call.
  if (isLeader && isNewTerm) derive(world, host, 'campaign-started');
  if (wasLeader && isLeader && isNewTerm) derive(world, host, 'elected');
}

/** Call this if a call may have changed the node's configuration, as a snapshot can. */
export function deriveConfigurationEvent(world: HostWorld, host: SimulatedHost, core: Node): void {
  const isSame = sameConfiguration(core.configuration, world.before.configuration);
  if (!isSame && !isReported(world, 'configuration-rolled-back'))
    derive(world, host, 'configuration-adopted');
}

function isReported({ out }: HostWorld, kind: NodeEventKind): boolean {
  return [...out.events].some((event) => event.kind === kind);
}

function derive(world: HostWorld, host: SimulatedHost, kind: NodeEventKind): void {
  if (isReported(world, kind)) return;
  host.events.countDerived(kind);
  // The built-in Raft reports every other reason to step down.
  if (kind === 'stepped-down')
    host.events.countDetails(kind, NOBODY, [world.raft.library ? 'unknown' : 'higher-term']);
  world.hooks.onEvent?.({ kind, node: host.id, peer: NOBODY, isDerived: true });
}
