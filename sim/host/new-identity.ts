// A wiped node rejoins under its old id, whereas a real one would get a new id. So the simulator must drop
// the messages that are meant for the old identity, and deliver those for the new one.

import { completeOptions, type Node, type NodeId, type Options } from '../../core/index.ts';
import { CannotContinue } from '../common/findings/gaps.ts';
import { haveSameMembers, isMember } from '../common/majority.ts';
import type { Packet } from '../common/packet.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/**
 * Whether the simulator delivers messages for a wiped node's old identity, which the node must then ignore
 * itself.
 */
function deliversToOldIdentity({ raft }: HostWorld): boolean {
  return raft.library === undefined;
}

/**
 * The options that a node starts with. A node that must recognize messages for its old identity also gets the
 * term of the entry at `memberAfterIndex`, which a real operator would read from the leader.
 */
export function startOptionsOf(
  world: HostWorld,
  { options }: Pick<SimulatedHost, 'options'>,
): Options {
  if (options.memberAfterIndex === 0 || !deliversToOldIdentity(world))
    return completeOptions(options);
  const memberAfterTerm = world.checker.committed.at(options.memberAfterIndex)?.term ?? 0;
  return completeOptions({ ...options, memberAfterTerm });
}

/**
 * Whether a packet is meant for a wiped node's old identity, because its sender had not learnt of the new
 * one.
 */
export function isForOldIdentity(world: HostWorld, host: SimulatedHost, packet: Packet): boolean {
  if (deliversToOldIdentity(world)) return false;
  // A response must be for the new identity, because the old identity's requests were dropped.
  if (packet.kind === 'fetch-request' || packet.kind.endsWith('-response')) return false;
  const sender = world.nodes[packet.from];
  if (knowsAddition(sender, host)) return false;
  return packet.id <= (host.identity.knownTo.get(sender.id) ?? Infinity);
}

/**
 * Records that the node `to` knows the new identity of the wiped node `id`, unless its configuration still
 * has the old one. Called when `to` hears from that node or is asked to add it, because some libraries add a
 * node only after it has answered and caught up.
 */
export function learnNewIdentity(world: HostWorld, id: NodeId, to: SimulatedHost): void {
  const host = world.nodes.at(id);
  if (host === undefined || host.options.memberAfterIndex === 0) return;
  if (world.raft.library === undefined || host.identity.knownTo.has(to.id)) return;
  const known = [to.core?.configuration, to.observed.configurations.at(-1)?.configuration];
  if (knowsAddition(to, host) || known.some((members) => members && isMember(members, id))) return;
  host.identity.becomeKnownTo(to.id, world.counts.lastMessageId);
}

/**
 * Ends the run if a wiped node leads as the sole voter of a configuration that the cluster really
 * had. Such a node leads without a tick or a message, so no host can prevent it. If the cluster
 * never had that configuration, the rules judge the node. Errors: throws `CannotContinue`.
 */
export function abortIfOldIdentityLeads(
  { checker }: HostWorld,
  { id, configuration, configurationIndex }: Node,
): void {
  const real = checker.configurationAt(configurationIndex)?.configuration;
  if (real === undefined || !haveSameMembers(real, configuration)) return;
  checker.rules.exempt('leader-lacks-entry/former-sole-voter');
  const what =
    'leads by an old configuration in which its id was the sole voter; add it under a new id';
  throw new CannotContinue({
    code: 'former-sole-voter',
    reason: `the wiped node n${id} ${what}`,
    general: `a wiped node ${what}`,
  });
}

function knowsAddition(
  { observed: { configurations } }: SimulatedHost,
  { options }: SimulatedHost,
): boolean {
  return (configurations.at(-1)?.index ?? Infinity) > options.memberAfterIndex;
}
