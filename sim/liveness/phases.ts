// The phases of the final check, in their order. Each is a generator that yields once for every tick that
// it needs, and returns when it is done. `Convergence` moves the world in between.

import type { RuleCode } from '../checks/catalogue.ts';
import { isReported } from '../common/declared/model.ts';
import { excludesFault } from '../common/declared/stage.ts';
import { mergeKnownBugs, mergeExemptionsAndWaivers } from '../world/non-fatal-violations.ts';
import type { World } from '../world/world.ts';
import { CalmTrial, isThorough } from './calm-trial.ts';
import type { ConvergenceState } from './convergence.ts';
import { Deadline } from './deadline.ts';
import { findUnservedRead } from './fresh-reads.ts';
import { needsWriteToLeaveJoint, awaitLeavingJoint, mustLeaveJointNow } from './idle-joint.ts';
import { requestTicks, usualRecoveryTicks } from './recovery-time.ts';
import type { RecoveryProgress } from './recovery.ts';
import { copyWithoutProgressRules, unlessCrashed } from './trials.ts';
import { checkWaitingClients } from './waiting-clients.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import {
  awaitCatchUp,
  catchUpInCopy,
  hasCaughtUp,
  isLag,
  noteUncheckedCatchUp,
} from './catch-up.ts';
import { isMember } from '../common/majority.ts';

/**
 * A running phase. It yields once for each tick:
 *
 * - `missing`: the phase is not done. After `RecoveryProgress.deadline`, that is a stall, unless an exemption
 *   applies.
 * - `waiting`: the phase is not done, and watches its deadline itself.
 * - `stalled`: the phase has failed.
 */
export type RunningPhase = Generator<'missing' | 'waiting' | 'stalled', void>;

/** The experiments that a phase can ask of its check. Each runs in a copy of the world. */
export interface Experiments {
  /** How the check would end if it sent its write now. */
  readonly tryWrite: (world: World) => ConvergenceState;
  /** Whether the cluster stalls in the trial of an exemption that explains why leaders change. */
  readonly stallsWithSteadyLeader: (rule: RuleCode) => boolean;
}

type RecoveryPhase = (recovery: RecoveryProgress, experiments: Experiments) => RunningPhase;

/**
 * The phases of a liveness check, in order. A check that is not whole, as of a majority alone,
 * begins with the write.
 */
export function phasesOf({ raft }: World, isWhole: boolean): readonly RecoveryPhase[] {
  if (excludesFault(raft.about, 'clients'))
    return [followLeaderPhase, isWhole ? openRequestsPhase : overdueRequestsPhase];
  return isWhole
    ? [electionPhase, catchUpPhase, leaveJointPhase, firstWritePhase, readPhase, openRequestsPhase]
    : [writePhase, readPhase, overdueRequestsPhase];
}

/**
 * Waits for a leader. If the log is not reported, any running node may be one. Later phases call this again.
 */
function* electionPhase(recovery: RecoveryProgress): RunningPhase {
  const { world } = recovery;
  const mayHaveLeader = (): boolean =>
    world.checks.reportsLog
      ? world.currentLeader() !== undefined
      : recovery.hosts.some(({ isLive }) => isLive);
  while (!mayHaveLeader()) yield 'missing';
}

/**
 * Waits until all members follow one leader. That is all that a Raft must do whose stage has no client
 * requests yet.
 */
function* followLeaderPhase(recovery: RecoveryProgress): RunningPhase {
  while (!recovery.hasEqualLogs()) yield 'missing';
}

/**
 * Waits until all members have caught up without a new write. With `writesBeforeCatchUp`, the phase
 * runs only if a copy shows that the write would hide a failure.
 */
function* catchUpPhase(recovery: RecoveryProgress, { tryWrite }: Experiments): RunningPhase {
  const { world } = recovery;
  if (!world.checker.checks('convergence') || hasCaughtUp(world)) return;
  const isHidden = (): boolean => failsWhileIdle(recovery) && tryWrite(world) === 'converged';
  if (world.setup.writesBeforeCatchUp === true && !isHidden()) return;
  recovery.deadline = new Deadline(world);
  const end = yield* awaitCatchUp(world, recovery.deadline, recovery.scope.within);
  noteUncheckedCatchUp(world, end);
  const withWrite = isLag(end) ? tryWrite(world) : undefined;
  // If a write would not end the stall either, the check goes on, and reports the worse failure.
  if (!isLag(end) || withWrite === 'stalled') recovery.deadline = new Deadline(world);
  else recovery.failCatchUp(end, withWrite === 'converged');
  if (world.halted || recovery.idle !== undefined) yield 'stalled';
}

/** Whether a copy of the cluster fails to catch up without a new write. */
function failsWhileIdle({ world, scope }: RecoveryProgress): boolean {
  const copy = world.copy();
  return unlessCrashed(true, () => {
    const end = catchUpInCopy(copy, scope.within);
    noteUncheckedCatchUp(world, end);
    mergeKnownBugs(world, copy);
    mergeExemptionsAndWaivers(world, copy);
    return copy.halted || isLag(end);
  });
}

/** Waits until the leader leaves a joint configuration by itself. */
function* leaveJointPhase(
  recovery: RecoveryProgress,
  { tryWrite, stallsWithSteadyLeader }: Experiments,
): RunningPhase {
  const { world } = recovery;
  yield* electionPhase(recovery);
  const leader = world.currentLeader()?.core;
  if (leader === undefined || !world.checks.reportsLog) return;
  if (needsWriteToLeaveJoint(leader)) world.checks.rules.exempt('idle-joint/no-entry-in-term');
  if (!mustLeaveJointNow(leader) || !world.checker.checks('convergence')) return;
  recovery.deadline = new Deadline(world);
  const stuck = yield* awaitLeavingJoint(world, recovery.deadline);
  recovery.deadline = new Deadline(world);
  if (world.currentLeader() === undefined && !world.halted) {
    if (stallsWithSteadyLeader('no-leader')) yield 'stalled';
    noteUncheckedCatchUp(world, { reason: 'no-leader' });
  }
  // Report this only if a write would end the stall. Otherwise the next phase finds a worse failure, or an
  // exemption.
  if (stuck !== undefined && tryWrite(world) === 'converged') {
    // No message has caused the violation.
    world.setCause(-1);
    world.checks.rules.idledInJoint(stuck.leader, stuck.leader.core, stuck.ticks);
  }
  if (world.halted) yield 'stalled';
}

/** Whether a check tries a calm cluster. That takes a copy, which is free only if the reads need one too. */
function triesCalmCluster({ world, scope, among }: RecoveryProgress): boolean {
  if (!scope.isWhole || scope.within !== undefined || among !== null || world.halted) return false;
  if (world.setup.impatient === true || !world.checker.checks('convergence')) return false;
  const { about } = world.raft;
  if (!isReported(about, 'status') || excludesFault(about, 'clients')) return false;
  return about.can.has('reads') || isThorough(world.seed);
}

/** The first write. If that could cure a stalled read, a copy of the cluster first tries a read without it. */
function* firstWritePhase(recovery: RecoveryProgress): RunningPhase {
  const { world } = recovery;
  const leader = world.currentLeader()?.core;
  const isAfterWrite = leader?.log.entryAt(leader.commitIndex)?.kind === 'command';
  if (!(world.checks.reportsLog && isAfterWrite) && triesCalmCluster(recovery))
    recovery.calmTrial = new CalmTrial(world);
  yield* writePhase(recovery);
}

function* writePhase(recovery: RecoveryProgress): RunningPhase {
  const { world } = recovery;
  for (;;) {
    yield* electionPhase(recovery);
    const leader = world.currentLeader();
    if (leader !== undefined && world.checks.reportsLog) recovery.write.sendTo(leader);
    else {
      const live = recovery.hosts.filter(({ isLive }) => isLive);
      recovery.write.sendToAny(live, () => recovery.hasEqualLogs());
    }
    if (recovery.isWritten()) return;
    yield 'missing';
  }
}

/** Waits until the cluster serves reads. Failed reads are retried after the longest election timeout. */
function* readPhase(
  recovery: RecoveryProgress,
  { stallsWithSteadyLeader }: Experiments,
): RunningPhase {
  const { world, longestTimeout } = recovery;
  if (hasCalmTrialServedReads(recovery)) return;
  const makeCopy = (): World => (recovery.readCopy = copyWithoutProgressRules(world));
  for (;;) {
    const unread = findUnservedRead(world, requestTicks(world, longestTimeout), makeCopy);
    recovery.unread = unread === 'unsteady' ? undefined : unread;
    if (
      unread === 'unsteady' &&
      recovery.scope.isWhole &&
      stallsWithSteadyLeader('leader-ignores-read')
    )
      yield 'stalled';
    if (recovery.unread === undefined) return;
    const repeatAt = world.now + longestTimeout;
    while (world.now < repeatAt) {
      yield 'missing';
      yield* writePhase(recovery);
    }
  }
}

/**
 * Whether the reads of the calm trial stand in for the final reads. That trial has silenced the clients, so it
 * does not if one still has queued requests: they are sent only beside the final reads.
 */
function hasCalmTrialServedReads({ world, calmTrial }: RecoveryProgress): boolean {
  const servedIn = calmTrial?.readsServedIn;
  if (servedIn === undefined || servedIn !== world.leader()?.core.currentTerm) return false;
  return world.clients.values().every(({ queue }) => queue.length === 0);
}

/**
 * Waits for everything that is still open: an adapter's operations, overdue requests, and the clients'
 * requests. Last comes the verdict on the calm cluster.
 */
function* openRequestsPhase(recovery: RecoveryProgress): RunningPhase {
  const { world } = recovery;
  const recoveredAt = world.now;
  // An operation may need a node that a trial has frozen.
  if (recovery.among === null) yield* awaitAdapterOperations(world);
  yield* overdueRequestsPhase(recovery);
  const readCopy = world.now === recoveredAt ? recovery.readCopy : undefined;
  checkWaitingClients(world, readCopy, recovery.scope.within);
  if (recovery.calmTrial === undefined && triesCalmCluster(recovery))
    recovery.calmTrial = new CalmTrial(world, recovery.readCopy);
  recovery.calmTrial?.report();
}

/**
 * Waits for overdue answers. Even in a run where a late answer only warns, an answer that never comes is a
 * failure.
 */
function* overdueRequestsPhase({ world, among, hosts }: RecoveryProgress): RunningPhase {
  if (world.failOn === 'convention' || among !== null) return;
  const { requests } = world.checks;
  const due = world.now + usualRecoveryTicks(world, hosts);
  while (requests.hasOverdue && world.now < due) yield 'waiting';
  requests.closeOverdue();
}

/**
 * Waits for adapter-defined operations. They may need a quorum, so they must return only after recovery, and
 * only on members.
 */
function* awaitAdapterOperations(world: World): RunningPhase {
  const owes = ({ id, hasOpaqueDisk, requests }: SimulatedHost): boolean =>
    requests.operations.length > 0 &&
    (hasOpaqueDisk || isMember(world.checker.committedConfiguration.configuration, id));
  const ticks = usualRecoveryTicks(world, world.nodes);
  for (let left = ticks; left > 0 && world.nodes.some(owes); left--) yield 'waiting';
  for (const host of world.nodes.filter(owes)) {
    // No message has caused the violation.
    world.setCause(-1);
    for (const operation of host.requests.operations)
      if (!world.halted) world.checks.rules.operationOverdue(host, operation, ticks);
  }
}
