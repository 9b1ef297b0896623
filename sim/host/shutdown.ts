// A clean shutdown: the host calls the library's shutdown function, and ends the process once that has
// returned. The built-in Raft has no such function, so its host only waits for the disk.

import { blocksOnWrites, rpcTimeoutTicks } from '../checks/design.ts';
import {
  currentHoldUpExemption,
  isHeldUp,
  UNFINISHED_WORK_HOLD_UPS,
  WAITING_HOLD_UPS,
} from '../checks/hold-ups.ts';
import { completeDueWrites } from './output-handler.ts';
import { crashNode, SHUT_DOWN } from './lifecycle.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** A shutdown's time limit in election timeouts, on top of the time for which the library may wait for a peer. */
const SHUTDOWN_ELECTION_TIMEOUTS = 3;

/**
 * A shutdown that is repeatedly held up may take this multiple of its time limit, summed over the undisturbed
 * ticks.
 */
const INTERRUPTED_LIMIT_FACTOR = 2;

/** After this multiple of the time limit, the host kills a node whose shutdown is held up by faults. */
const KILL_LIMIT_FACTOR = 5;

/** How many ticks the adapter's `bounds` allow for a shutdown. */
function declaredShutdownTicks(world: HostWorld, { options }: SimulatedHost): number {
  const declared = world.raft.about.waivers?.find(({ rule }) => rule === 'shutdown-hangs');
  return (
    (declared?.timeouts ?? 0) * options.electionTimeoutTicksMin + rpcTimeoutTicks(world, options)
  );
}

/**
 * Runs each tick of a shutdown. Stops the node once the shutdown is complete, and reports one that is
 * overdue. Time in which a fault or the disk holds the node up is exempt from the limit.
 */
export function advanceShutdown(world: HostWorld, host: SimulatedHost): void {
  const { disk, options } = host;
  const { shutdown } = host.life;
  const { ownTicks } = host.clock;
  if (shutdown === null || world.halted) return;
  const isCore = world.raft.library === undefined;
  if (isCore && world.now >= shutdown.writesDue) completeDueWrites(world, host, Infinity);
  if (host.life.shutdown === null) return;
  const isWriting = disk.pending.length > 0;
  // Pending adapter-defined operations count as open requests too.
  const open =
    shutdown.open === undefined ? undefined : shutdown.open + host.requests.operations.length;
  if (!isWriting && (isCore || open === 0)) return crashNode(world, host, SHUT_DOWN);
  const usual =
    SHUTDOWN_ELECTION_TIMEOUTS * options.electionTimeoutTicksMax + rpcTimeoutTicks(world, options);
  const bound = Math.max(usual, declaredShutdownTicks(world, host));
  const holdUp = currentHoldUpExemption(world, host, WAITING_HOLD_UPS);
  const { ticks = 0, at = ownTicks } = shutdown.free ?? {};
  const free = { ticks: holdUp === undefined ? ticks + ownTicks - at : ticks, at: ownTicks };
  const freeSince = isHeldUp(world, host, UNFINISHED_WORK_HOLD_UPS) ? ownTicks : shutdown.freeSince;
  const lastIndex = host.core?.log.lastIndex ?? 0;
  host.life.setShutdown({ ...shutdown, freeSince, free, lastIndex });
  const hasReturned = open !== undefined;
  // A library that blocks may still be working off what arrived before the shutdown.
  const takesEntries =
    !isCore && !blocksOnWrites(world) && lastIndex > (shutdown.lastIndex ?? lastIndex);
  const isLate = !hasReturned && world.now - shutdown.since > INTERRUPTED_LIMIT_FACTOR * bound;
  if (takesEntries && isLate && holdUp === 'during-write')
    world.checks.rules.shutdownOverdue(host, INTERRUPTED_LIMIT_FACTOR * bound, open, takesEntries);
  if (
    ownTicks - freeSince > bound ||
    (!hasReturned && free.ticks > INTERRUPTED_LIMIT_FACTOR * bound)
  ) {
    world.checks.rules.shutdownOverdue(host, bound, open);
    if (world.halted) return;
    return crashNode(world, host, hasReturned ? SHUT_DOWN : 'its shutdown hangs');
  }
  if (!hasReturned && ownTicks - freeSince > usual)
    world.checks.rules.exempt('shutdown-hangs/by-adapter');
  // Open requests cause only a warning, and a warning must not change the tick in which the node
  // stops.
  if (
    ticks <= INTERRUPTED_LIMIT_FACTOR * bound &&
    free.ticks > INTERRUPTED_LIMIT_FACTOR * bound &&
    open !== 0
  )
    world.checks.rules.shutdownOverdue(host, bound, open);
  if (holdUp !== undefined && open !== 0 && world.now - shutdown.since > bound)
    world.checks.rules.exempt(
      `${hasReturned ? 'open-after-shutdown' : 'shutdown-hangs'}/${holdUp}`,
    );
  if (world.now - shutdown.since <= KILL_LIMIT_FACTOR * bound) return;
  const why = `its disk, state machine or clock has held it up for ${KILL_LIMIT_FACTOR * bound} ticks, so its host kills it`;
  world.note(`the shutdown of ${host.name} is not checked`, why);
  crashNode(world, host, 'a fault holds up its shutdown');
}
