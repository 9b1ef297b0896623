// The phases of the final check, in their order. Each is a generator that yields once for every tick that
// it needs, and returns when it is done. `Convergence` moves the world in between.

import { leavesOut } from '../common/declared/stage.ts';
import { takeKnown, takeWaivers } from '../tolerance.ts';
import type { World } from '../world.ts';
import type { ConvergenceState } from './convergence.ts';
import { Deadline } from './deadline.ts';
import { missingReads } from './fresh-reads.ts';
import { awaitsWrite, leavingJoint, owesEnd } from './idle-joint.ts';
import { requestTicks, usualTicks } from './recovery-time.ts';
import type { Recovery } from './recovery.ts';
import { patientCopy, unlessCrashed } from './trials.ts';
import { checkWaitingClients } from './waiting-clients.ts';
import type { Server } from '../server/server.ts';
import { catchingUp, catchUpInCopy, hasCaughtUp } from './catch-up.ts';
import { isMember } from '../common/majority.ts';

/**
 * `missing`: if `Recovery.deadline` has passed, this is a stall, unless it has an excuse. `waiting`: the
 * phase watches its deadline itself. `stalled`: the phase has failed.
 */
export type Ticks = Generator<'missing' | 'waiting' | 'stalled', void>;

/** How the check would end if it wrote now, in a copy of this world. */
type TryWrite = (world: World) => ConvergenceState;

type Phase = (recovery: Recovery, tryWrite: TryWrite) => Ticks;

/** A trial in a copy, such as that of a majority alone, begins with the write. */
export function phasesOf({ raft }: World, isFinal: boolean): readonly Phase[] {
  if (leavesOut(raft.about, 'clients')) return [follow, isFinal ? answer : answerOverdue];
  return isFinal ? [elect, catchUp, leaveJoint, write, read, answer] : [write, read, answerOverdue];
}

/** If the log is not reported, any running node may be the leader. Later phases come back here if they lose theirs. */
function* elect(recovery: Recovery): Ticks {
  const { world } = recovery;
  const mayHaveLeader = (): boolean =>
    world.checks.commands === null
      ? world.currentLeader() !== undefined
      : recovery.servers.some(({ isLive }) => isLive);
  while (!mayHaveLeader()) yield 'missing';
}

/** At a stage without clients, the members only have to follow one leader. */
function* follow(recovery: Recovery): Ticks {
  while (!recovery.hasEqualLogs()) yield 'missing';
}

/** Older editions write at once, unless that would hide a failure: such a run then fails as in the newest edition. */
function* catchUp(recovery: Recovery, tryWrite: TryWrite): Ticks {
  const { world } = recovery;
  if (!world.checker.checks('convergence') || hasCaughtUp(world)) return;
  if (!world.edition.catchesUpFirst && !(failsWhileIdle(world) && tryWrite(world) === 'converged'))
    return;
  recovery.deadline = new Deadline(world);
  const lag = yield* catchingUp(world, recovery.deadline, false, () => !failsWhileIdle(world));
  const { behind = [], owed = 0, gap } = lag ?? {};
  if (gap !== undefined) world.noteGap(gap);
  const withWrite = behind.length > 0 ? tryWrite(world) : undefined;
  // If a write would not end the stall either, the check goes on, and reports the worse failure.
  if (withWrite === undefined || withWrite === 'stalled') recovery.deadline = new Deadline(world);
  else recovery.idle = { behind, owed, isCuredByWrite: withWrite === 'converged' };
  if (world.halted || recovery.idle !== undefined) yield 'stalled';
}

/** Tries the catch-up in a copy. */
function failsWhileIdle(world: World): boolean {
  const copy = world.copy();
  return unlessCrashed(true, () => {
    const { behind = [], gap } = catchUpInCopy(copy) ?? {};
    if (gap !== undefined) world.noteGap(gap);
    takeKnown(world, copy);
    takeWaivers(world, copy);
    return copy.halted || behind.length > 0;
  });
}

/** Older editions write at once, and wait in a copy. */
function* leaveJoint(recovery: Recovery, tryWrite: TryWrite): Ticks {
  const { world } = recovery;
  yield* elect(recovery);
  const leader = world.currentLeader()?.core;
  if (leader === undefined || world.checks.commands !== null) return;
  if (awaitsWrite(leader)) world.checks.rules.waive('idle-joint/no-entry-in-term');
  if (!owesEnd(leader) || !world.checker.checks('convergence')) return;
  const idle = world.edition.failsOnIdleJoint ? world : world.copy();
  const deadline = new Deadline(idle);
  const steps = leavingJoint(idle, deadline);
  if (idle === world) recovery.deadline = deadline;
  const stuck = idle === world ? yield* steps : deadline.finish(steps);
  if (idle === world) recovery.deadline = new Deadline(world);
  else takeWaivers(world, idle);
  // If a write would not help either, the cluster is not healthy, or has a worse failure that comes next.
  if (stuck !== undefined && tryWrite(idle) === 'converged') {
    // No message has caused the violation.
    world.cause = -1;
    world.checks.rules.idledInJoint(stuck.leader, stuck.leader.core, stuck.ticks);
  }
  if (world.halted) yield 'stalled';
}

function* write(recovery: Recovery): Ticks {
  const { world } = recovery;
  for (;;) {
    yield* elect(recovery);
    const leader = world.currentLeader();
    if (leader !== undefined && world.checks.commands === null) recovery.write.sendTo(leader);
    else {
      const live = recovery.servers.filter(({ isLive }) => isLive);
      recovery.write.sendToAny(live, () => recovery.hasEqualLogs());
    }
    if (recovery.isWritten()) return;
    yield 'missing';
  }
}

/** Failed reads are repeated after the longest election timeout, if all members still have the write. */
function* read(recovery: Recovery): Ticks {
  const { world, longestTimeout } = recovery;
  const makeCopy = (): World => (recovery.readCopy = patientCopy(world));
  for (;;) {
    recovery.unread = missingReads(world, requestTicks(world, longestTimeout), makeCopy);
    if (recovery.unread === undefined) return;
    const repeatAt = world.now + longestTimeout;
    while (world.now < repeatAt) {
      yield 'missing';
      yield* write(recovery);
    }
  }
}

/** Everything that still waits must end: an adapter's operations, overdue requests, and the clients' requests. */
function* answer(recovery: Recovery): Ticks {
  const { world } = recovery;
  const recoveredAt = world.now;
  yield* endOperations(world);
  yield* answerOverdue(recovery);
  checkWaitingClients(world, world.now === recoveredAt ? recovery.readCopy : undefined);
}

/** Where a late answer was only a warning, one that never comes is still a failure. */
function* answerOverdue({ world, among, servers }: Recovery): Ticks {
  if (world.failOn === 'convention' || among !== null) return;
  const { requests } = world.checks;
  const due = world.now + usualTicks(world, servers);
  while (requests.hasOverdue && world.now < due) yield 'waiting';
  requests.closeOverdue();
}

/** An adapter's operation may wait for a quorum, so it must return only now, and only on a member. */
function* endOperations(world: World): Ticks {
  const owes = ({ id, operations, hasOpaqueDisk }: Server): boolean =>
    operations.length > 0 &&
    (hasOpaqueDisk || isMember(world.checker.committedConfiguration.configuration, id));
  const ticks = usualTicks(world, world.nodes);
  for (let left = ticks; left > 0 && world.nodes.some(owes); left--) yield 'waiting';
  for (const server of world.nodes.filter(owes)) {
    // No message has caused the violation.
    world.cause = -1;
    for (const operation of server.operations)
      if (!world.halted) world.checks.rules.operationOverdue(server, operation, ticks);
  }
}
