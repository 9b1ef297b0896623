// A node that was wiped comes back under its old number. A real one would have a new name, so it must
// not get what was meant for the old node, but it must get what is meant for the new one.

import { completeOptions, type Node, type NodeId, type Options } from '../../core/index.ts';
import { CannotContinue } from '../common/findings/gaps.ts';
import { haveSameMembers, isMember } from '../common/majority.ts';
import type { Packet } from '../common/packet.ts';
import type { World } from '../world.ts';
import type { Server } from './server.ts';

/** Whether the node itself must tell which messages mean its old identity. */
function isUnshielded({ edition, raft }: World): boolean {
  return edition.exposesReusedIds === true && raft.library === undefined;
}

/** What a node runs with. With `memberAfterIndex`, the operator has read its term from the leader. */
export function optionsOf(world: World, { options }: Pick<Server, 'options'>): Options {
  if (options.memberAfterIndex === 0 || !isUnshielded(world)) return completeOptions(options);
  const memberAfterTerm = world.checker.committed.at(options.memberAfterIndex)?.term ?? 0;
  return completeOptions({ ...options, memberAfterTerm });
}

/** The built-in Raft gets a help that no real host can give. */
export function noteShield(world: World, { name }: Server, { from }: Packet): void {
  if (world.raft.library !== undefined) return;
  world.note(
    'the simulator shields a reused id',
    `in tick ${world.now}, it drops a message of ${world.nodes[from].name} for the ${name} that was wiped, which no real host can tell; \`edition 1.1\` turns that off`,
  );
}

/** A sender that knows only the members from before a node was wiped means its old identity, which is gone. */
export function isForFormer(world: World, server: Server, packet: Packet): boolean {
  if (isUnshielded(world)) return false;
  // An answer is for the new identity, because the old one's requests are gone.
  if (packet.kind === 'fetch-request' || packet.kind.endsWith('-response')) return false;
  const sender = world.nodes[packet.from];
  if (knowsAddition(sender, server)) return false;
  return packet.id <= (server.knownTo.get(sender.id) ?? Infinity);
}

/**
 * A node gets a message from a wiped one, or is asked to add it. If it has let go of the old identity, it
 * means the new one from now on. Some libraries add a node only after it has answered and caught up.
 */
export function introduce(world: World, id: NodeId, to: Server): void {
  const server = world.nodes.at(id);
  if (server === undefined || server.options.memberAfterIndex === 0) return;
  if (world.raft.library === undefined || server.knownTo.has(to.id)) return;
  const known = [to.core?.configuration, to.configurations.at(-1)?.configuration];
  if (knowsAddition(to, server) || known.some((members) => members && isMember(members, id)))
    return;
  server.knownTo = new Map([...server.knownTo, [to.id, world.lastMessageId]]);
}

/**
 * Ends the run if a wiped node leads as the sole voter of a configuration that the cluster really
 * had. Such a node leads without a tick or a message, so no host can prevent it. If the cluster
 * never had that configuration, the rules judge the node. Errors: throws `CannotContinue`.
 */
export function endAtFormerLeader(
  { checker }: World,
  { id, configuration, configurationIndex }: Node,
): void {
  const real = checker.configurationAt(configurationIndex)?.configuration;
  if (real === undefined || !haveSameMembers(real, configuration)) return;
  checker.rules.waive('leader-lacks-entry/former-sole-voter');
  const what =
    'leads by an old configuration in which its id was the sole voter; add it under a new id';
  throw new CannotContinue({
    code: 'former-sole-voter',
    reason: `the wiped node n${id} ${what}`,
    general: `a wiped node ${what}`,
  });
}

function knowsAddition({ configurations }: Server, { options }: Server): boolean {
  return (configurations.at(-1)?.index ?? Infinity) > options.memberAfterIndex;
}
