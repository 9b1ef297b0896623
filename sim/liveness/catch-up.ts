// A phase of the final check: without a new write, every running member must apply what the
// leader has committed. A write would wake a leader that has stopped replicating, and so hide that.
// Source: paper section 5.3, "the leader retries AppendEntries RPCs indefinitely".

import type { LogIndex, NodeId } from '../../core/index.ts';
import { type GapReason, notCheckedGap } from '../common/findings/gaps.ts';
import { hasMajority, isMember } from '../common/majority.ts';
import { isReported } from '../common/declared/model.ts';
import type { NodeView } from '../common/node-view.ts';
import type { World } from '../world/world.ts';
import { Deadline } from './deadline.ts';
import { liveHosts } from './electable.ts';
import type { Trial } from './exemption-trials.ts';
import { type FailedTrial, RecoveryProgress } from './recovery.ts';
import { type Attempt, stallExemptionOf, tryExemption } from './stall-exemptions.ts';
import { hasSteadyLeader } from './timing-requirement.ts';
import type { TrialKind } from '../checks/final-check-exemptions.ts';
import { isHeldUp } from '../checks/hold-ups.ts';

/** The members that have not applied the log up to `owed`. */
export interface LaggingMembers {
  readonly behind: readonly NodeId[];
  readonly owed: LogIndex;
  /** If that trial is shown, members lag only there, and `behind` is empty. */
  readonly failedTrial?: FailedTrial;
}

/** Why the phase demands nothing. */
interface NotChecked {
  readonly reason: GapReason;
  readonly detail?: string;
}

/** How the phase has ended. Undefined if all members have caught up. */
type CatchUpEnd = LaggingMembers | NotChecked | undefined;

/** Waits for all members to catch up without a new write. */
export function* awaitCatchUp(
  world: World,
  deadline: Deadline,
  within: TrialKind | undefined,
): Generator<'waiting', CatchUpEnd> {
  // Fix the target now: clients may still add to the log, and members would never reach a moving target.
  const end = catchUpTarget(world);
  while (!world.halted && !hasCaughtUp(world, end)) {
    if (deadline.hasPassed()) return judgeAtDeadline(world, end, within);
    yield 'waiting';
  }
  return undefined;
}

export function catchUpInCopy(copy: World, within: TrialKind | undefined): CatchUpEnd {
  const deadline = new Deadline(copy);
  return deadline.finish(awaitCatchUp(copy, deadline, within));
}

export function isLag(result: CatchUpEnd): result is LaggingMembers {
  return result !== undefined && 'behind' in result;
}

/** Reports the phase as not checked, if it has ended so. */
export function noteUncheckedCatchUp(world: World, result: CatchUpEnd): void {
  if (result === undefined || isLag(result)) return;
  world.noteGap(notCheckedGap('catch-up', result.reason, result.detail));
}

/** Whether all members have applied all that their leader can commit without a new write. */
export function hasCaughtUp(world: World, end = catchUpTarget(world)): boolean {
  const members = membersOf(world);
  if (!isReported(world.raft.about, 'status'))
    return members.every((one) => hasAppliedUpTo(one, end));
  const leader = world.currentLeader()?.core;
  if (leader === undefined) return false;
  const index = Math.min(end, committableIndex(world, leader));
  const isDone = members.every(
    (one) => one.currentTerm === leader.currentTerm && hasAppliedUpTo(one, index),
  );
  if (isDone) recordCatchUpExemptions(world, index, end);
  return isDone;
}

function catchUpTarget(world: World): LogIndex {
  const lastIndex = world.currentLeader()?.core.log.lastIndex ?? 0;
  return world.checks.commands?.all.length ?? Math.max(world.checker.committedIndex, lastIndex);
}

/**
 * Records the exemptions for committed entries up to `end` that members have not applied, although all have
 * reached `owed`.
 */
function recordCatchUpExemptions(world: World, owed: LogIndex, end: LogIndex): void {
  const { checks, checker, raft } = world;
  const all = Math.min(end, checks.commands?.all.length ?? checker.committedIndex);
  if (membersOf(world).some((one) => !hasAppliedUpTo(one, all)))
    checks.rules.exempt('idle-member-behind/no-entry-in-term');
  const skips = ({ id, lastApplied }: NodeView): boolean =>
    lastApplied < owed && !isHeldUp(world, world.node(id), ['write']);
  if (raft.library !== undefined && membersOf(world).some(skips))
    checks.rules.exempt('idle-member-behind/only-commands');
}

function judgeAtDeadline(world: World, end: LogIndex, within: TrialKind | undefined): CatchUpEnd {
  const members = membersOf(world);
  const owed = Math.min(end, requiredAppliedIndex(world, members));
  const behind = members.filter((one) => !hasAppliedUpTo(one, owed)).map(({ id }) => id);
  const hasStatus = isReported(world.raft.about, 'status');
  const isLed = world.currentLeader() !== undefined;
  if (behind.length === 0 && (isLed || !hasStatus)) {
    if (isLed) recordCatchUpExemptions(world, owed, end);
    return undefined;
  }
  if (!hasStatus && members.some(({ options }) => !options.noOp)) {
    world.checks.rules.exempt('idle-member-behind/unknown-leader');
    return { reason: 'unknown-leader' };
  }
  const exemption = stallExemptionOf(world, within);
  if (exemption?.code === 'damaged-leader' && hasSteadyLeader(world, liveHosts(world))) {
    const unaffected = behindDespiteDamage(world, behind);
    if (unaffected.length > 0) return { behind: unaffected, owed };
  }
  const verdict = tryExemption(world, exemption, { rule: 'idle-member-behind', within, retry });
  if (verdict.kind === 'exempt')
    return { reason: verdict.exemption.code, detail: verdict.exemption.detail };
  // Without a leader, nothing says what members owe. The next phase waits for one.
  if (verdict.kind === 'stands')
    return behind.length > 0 ? { behind, owed } : { reason: 'no-leader' };
  const { trial, failure } = verdict;
  const inBoth = behind.filter((id) => failure.idle?.behind.includes(id));
  const failedTrial = { trial, recovery: failure, isShown: inBoth.length === 0 };
  return { behind: inBoth, owed, failedTrial };
}

function retry({ kind, copy }: Trial): Attempt<RecoveryProgress> {
  const recovery = new RecoveryProgress(copy, null, { isWhole: true, within: kind });
  const result = recovery.deadline.finish(awaitCatchUp(copy, recovery.deadline, kind));
  if (result === undefined) return { kind: 'passed' };
  if (!isLag(result)) return { kind: 'undecided', reason: result.reason };
  recovery.failCatchUp(result, false);
  return { kind: 'failed', failure: recovery };
}

/**
 * The lagging members that a damaged leader does not exempt, because they have rejected no damaged entry. If
 * the unaffected members are not a quorum, the leader cannot commit, so they only have to reach its commit
 * index.
 */
function behindDespiteDamage(world: World, behind: readonly NodeId[]): readonly NodeId[] {
  const intact = membersOf(world).filter(
    ({ id }) => !world.node(id).events.counts.has('checksum-mismatch'),
  );
  const leader = world.currentLeader()?.core;
  const isStuck =
    leader !== undefined &&
    !hasMajority(leader.configuration, (voter) => intact.some(({ id }) => id === voter));
  return intact
    .filter(
      (one) => behind.includes(one.id) && !(isStuck && hasAppliedUpTo(one, leader.commitIndex)),
    )
    .map(({ id }) => id);
}

/** The running voters and learners of the leader's configuration. All running nodes if no leader is known. */
function membersOf(world: World): readonly NodeView[] {
  const configuration = world.currentLeader()?.core.configuration;
  return liveHosts(world).flatMap(({ id, core }) =>
    core !== null && (configuration === undefined || isMember(configuration, id)) ? core : [],
  );
}

/**
 * The highest index that a leader can commit without a new write. Older entries need one of its own term
 * (paper 5.4.2).
 */
function committableIndex({ checks }: World, leader: NodeView): LogIndex {
  const { options, log, currentTerm, commitIndex, lastApplied } = leader;
  if (checks.commands !== null) return options.noOp ? checks.commands.all.length : lastApplied;
  return options.noOp || log.lastTerm === currentTerm ? log.lastIndex : commitIndex;
}

/**
 * The index that members must have applied by the deadline: the leader's commit index. If the leader has an
 * entry of its term, all that earlier leaders have committed counts too.
 */
function requiredAppliedIndex(world: World, members: readonly NodeView[]): LogIndex {
  if (!isReported(world.raft.about, 'status'))
    return Math.max(0, ...members.map(({ lastApplied }) => lastApplied));
  const leader = world.currentLeader()?.core;
  if (leader === undefined) return 0;
  const { log, currentTerm, commitIndex, lastApplied } = leader;
  if (!world.checks.reportsLog) return lastApplied;
  if (log.lastTerm < currentTerm) return commitIndex;
  return Math.max(commitIndex, Math.min(world.checker.committedIndex, log.lastIndex));
}

/**
 * Whether a node has applied the log up to `index`. Trailing no-ops and configurations only have to be
 * committed, because a library may report them as applied only with the next command.
 */
function hasAppliedUpTo({ lastApplied, commitIndex, log }: NodeView, index: LogIndex): boolean {
  if (lastApplied >= index) return true;
  if (commitIndex < index) return false;
  for (let next = lastApplied + 1; next <= index; next++) {
    if ((log.entryAt(next)?.kind ?? 'command') === 'command') return false;
  }
  return true;
}
