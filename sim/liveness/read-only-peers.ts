// What the final check demands of read-only peers.

import type { LogIndex } from '../../core/index.ts';
import { internalStateOf } from '../common/node-view.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { isRunningMember } from './fresh-reads.ts';

/** How many stopped members a read-only peer has time to try as its source before the deadline. */
const STOPPED_SOURCES_MAX = 10;

/** Whether every read-only peer that can get the new write has it. */
export function areReadOnlyPeersUpToDate(
  world: World,
  servers: readonly Server[],
  target: LogIndex,
): boolean {
  return servers.every((server) => {
    const core = internalStateOf(server.core);
    if (core?.role.kind !== 'read-only' || core.commitIndex >= target) return true;
    const { source, members } = core.role;
    if (world.nodes.at(source)?.condition === 'up') return !hasSource(world, server);
    // The peer's source is down. It is exempt if it knows no running member, or too many stopped ones to try
    // in time.
    const serving = members.filter((id) => isRunningMember(world, id));
    return serving.length === 0 || members.length - serving.length > STOPPED_SOURCES_MAX;
  });
}

/** Whether a peer gets undamaged entries from a member, directly or through other peers. */
function hasSource(world: World, peer: Server): boolean {
  let role = internalStateOf(peer.core)?.role;
  for (let steps = 0; role?.kind === 'read-only' && steps < world.nodes.length; steps++) {
    const { source } = role;
    const server = world.nodes.at(source);
    // Damaged entries fail the peer's checksums, and it asks no other node for them.
    if (server?.generation !== peer.generation || server.damagedIndex > 0) return false;
    if (isRunningMember(world, source)) return true;
    role = internalStateOf(server.core)?.role;
  }
  return false;
}
