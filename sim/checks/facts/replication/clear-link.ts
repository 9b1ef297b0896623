// An answer shows that one message got through. If a leader does not show which messages it waits
// for, it can be blamed only for a time in which all of them did.

import type { NodeId } from '../../../../core/index.ts';
import type { Server } from '../../../server/server.ts';
import type { World } from '../../../world.ts';
import { rpcTicksOf } from '../../design.ts';
import { hasRunSince, isHeldUp, lagsBriefly, suffersFromError } from '../../hold-ups.ts';

/** Ticks between two looks of a watch. Most requests and entries are done before the first. */
export const INTERVAL = 4;

/** Round trips on a clear link in which a leader finishes what it does, and does what is asked. */
const TRIPS = 3;

/**
 * Whether nothing hinders a leader and a peer: both work, no message between them was lost from the
 * tick `since` on, and all with ids up to `sent` have arrived.
 */
export function isClear(
  world: World,
  leader: Server,
  id: NodeId,
  since: number,
  sent: number,
): boolean {
  const { network, nodes } = world;
  const peer = nodes.at(id);
  if (peer === undefined || peer.core?.currentTerm !== leader.core?.currentTerm) return false;
  if (peer.generation !== leader.generation) return false;
  // A storage error may break replication until the restart. The final check reports that, as a stall.
  const errorsLast = leader.core?.commitIndex !== leader.core?.log.lastIndex;
  const works = (server: Server): boolean =>
    hasRunSince(world, server, since) &&
    !isHeldUp(world, server, lagsBriefly(world, server) ? ['write'] : ['write', 'slow-applier']) &&
    !(errorsLast ? server.hasStorageError : suffersFromError(world, server));
  const hasLost = (from: NodeId, to: NodeId): boolean =>
    (network.lastLoss(from, to)?.tick ?? -1) >= since;
  if (!works(leader) || !works(peer) || hasLost(leader.id, id) || hasLost(id, leader.id))
    return false;
  const ends = [leader.id, id];
  const moving = [...network.wheel.list(world.now), ...network.clogs.list()];
  return ![...moving.map(({ travelling }) => travelling), ...network.held].some(
    ({ packet }) => packet.id <= sent && ends.includes(packet.from) && ends.includes(packet.to),
  );
}

/** How long links must be clear before a leader is blamed, in ticks. */
export function clearTicks(world: World, { options }: Server): number {
  return options.electionTimeoutTicksMin + rpcTicksOf(world, options) + TRIPS * 2 * INTERVAL;
}
