// Decides whether the link between a leader and a peer is clear: both nodes work, and no message is lost or
// late. A response proves only that one message got through. So a leader that does not report which messages
// it waits for can be blamed only for a period in which all of them did.

import type { NodeId } from '../../../../core/index.ts';
import { rpcTimeoutTicks } from '../../design.ts';
import {
  hasRunSince,
  isHeldUp,
  hasNegligibleApplyLag,
  isAffectedByStorageError,
} from '../../hold-ups.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/**
 * Ticks between two checks for unanswered requests and stalled commits. Most requests end before their first
 * check.
 */
export const PROGRESS_CHECK_INTERVAL = 4;

/**
 * How many round trips a leader gets on a healthy link, to finish its current work and then serve a request.
 */
const ROUND_TRIPS_ALLOWED = 3;

/**
 * Whether nothing hinders a leader and a peer: both work, no message between them was lost from the
 * tick `since` on, and all with ids up to `sent` have arrived.
 */
export function isLinkHealthy(
  world: CheckedWorld,
  leader: HostView,
  id: NodeId,
  since: number,
  sent: number,
): boolean {
  const { network, nodes } = world;
  const peer = nodes.at(id);
  if (peer === undefined || peer.core?.currentTerm !== leader.core?.currentTerm) return false;
  if (peer.identity.generation !== leader.identity.generation) return false;
  // A storage error may break replication until the restart. The final check reports that, as a stall.
  const errorsLast = leader.core?.commitIndex !== leader.core?.log.lastIndex;
  const works = (host: HostView): boolean =>
    hasRunSince(world, host, since) &&
    !isHeldUp(
      world,
      host,
      hasNegligibleApplyLag(world, host) ? ['write'] : ['write', 'slow-applier'],
    ) &&
    !(errorsLast ? host.life.hasStorageError : isAffectedByStorageError(host));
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

/**
 * For how many ticks the links to a quorum must be healthy before a leader is blamed for making no progress.
 */
export function healthyLinkGraceTicks(world: CheckedWorld, { options }: HostView): number {
  return (
    options.electionTimeoutTicksMin +
    rpcTimeoutTicks(world, options) +
    ROUND_TRIPS_ALLOWED * 2 * PROGRESS_CHECK_INTERVAL
  );
}
