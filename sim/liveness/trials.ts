// Copies of a world in which the final check tries something out.

import type { NodeId } from '../../core/index.ts';
import type { Excuse } from '../common/findings/gaps.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { setOptions } from '../faults/index.ts';
import { takeTolerated } from '../tolerance.ts';
import type { World } from '../world.ts';
import { liveServers } from './electable.ts';
import { lostRaces } from './outrun.ts';
import { tripTicks, usualTicks } from './recovery-time.ts';
import { EXCUSE_TERMS } from '../checks/excuses.ts';

/** A copy without the rules that would stop it early, and so hide what it fails to do. */
export function patientCopy(world: World): World {
  const copy = world.copy();
  copy.checker.suspend('responsiveness');
  copy.checker.suspend('commit-progress');
  return copy;
}

/**
 * If an excuse blames the timing: a copy with fast messages and writes, in which the slow ones are over. Only the
 * built-in Raft also gets varied timeouts and unlimited terms, because a library takes options only at its start.
 * A rival that outruns the possible winners waits for their election.
 */
export function retimedCopy(world: World, { code }: Excuse): World | undefined {
  if (EXCUSE_TERMS[code].blamesTiming !== true) return undefined;
  const copy = patientCopy(world);
  copy.network.setLatency({ min: 1, max: 1 });
  copy.settings.diskLatency = { min: 0, max: 0 };
  for (const { id, options } of copy.raft.library === undefined ? liveServers(copy) : []) {
    const most = Math.max(options.electionTimeoutTicksMax, 2 * options.electionTimeoutTicksMin);
    setOptions(copy, id, { electionTimeoutTicksMax: most, maxLeaderTicks: 0 });
  }
  for (let left = tripTicks(world); left > 0; left--) copy.tick();
  const rivals = lostRaces(world).map(({ rival }) => rival.id);
  if (rivals.length > 0) holdBack(copy, rivals);
  return copy;
}

/** Stops the clocks of some nodes until there is a leader, or the usual time for that is over. */
function holdBack(copy: World, ids: readonly NodeId[]): void {
  const end = copy.now + usualTicks(copy, liveServers(copy));
  for (const id of ids) copy.node(id).clock.stoppedUntil = end;
  runUntil(copy, end, () => copy.currentLeader() !== undefined);
  for (const id of ids) copy.node(id).clock.stoppedUntil = 0;
}

/** Takes over what a copy went on past, and the violation that stopped it. Returns whether there is one. */
export function takeOutcome(world: World, copy: World, tried: string): boolean {
  takeTolerated(world, copy);
  if (copy.violation === undefined) return false;
  const message = `when the final check tries ${tried}, ${copy.violation.message}`;
  world.reportViolation({ ...copy.violation, message });
  if (world.halted) world.failedCopy = copy.failedCopy ?? copy;
  return true;
}

/** The result of a trial in a copy, or `otherwise` if the library crashes or hangs there. */
export function unlessCrashed<Result>(otherwise: Result, trial: () => Result): Result {
  try {
    return trial();
  } catch (error) {
    if (error instanceof ImplementationFailure) return otherwise;
    throw error;
  }
}

export function runUntil(world: World, tick: number, isOver: () => boolean): void {
  while (!isOver() && world.now < tick && !world.halted) world.tick();
}
