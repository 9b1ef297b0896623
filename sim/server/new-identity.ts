// A node that was wiped comes back under its old number. A real one would have a new name, so it must
// not get what was meant for the old node, but it must get what is meant for the new one.

import type { Node, NodeId } from '../../core/index.ts';
import { CannotContinue } from '../common/findings/gaps.ts';
import { haveSameMembers, isMember } from '../common/majority.ts';
import type { Packet } from '../common/packet.ts';
import type { World } from '../world.ts';
import type { Server } from './server.ts';

/** A sender that knows only the members from before a node was wiped means its old identity, which is gone. */
export function isForFormer(world: World, server: Server, packet: Packet): boolean {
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
