// What a report says about a liveness check that has stalled.

import { NOBODY } from '../../core/index.ts';
import { findRule } from '../checks/catalogue.ts';
import { isReported } from '../common/declared/model.ts';
import { type Reason, whyStalled } from '../explain/index.ts';
import type { World } from '../world/world.ts';
import { blockedElection } from './blocked-election.ts';
import type { Trial } from './exemption-trials.ts';
import { fasterRival, fasterRivalText } from './faster-rival.ts';
import { laggingPeerReasons } from './read-only-peers.ts';
import type { RecoveryProgress } from './recovery.ts';
import { stallDetails, stallFacts } from './stall-facts.ts';

const RECOVERS_WITH_WRITE_NOTE = 'with one more write, the cluster recovers';
const STALLS_WITH_BETTER_TIMING_NOTE =
  'the timing of this test does not explain the stall: this report shows a copy of the cluster with a better timing, such as fast messages and writes, which stalls too';
const BARRIER_HINT =
  'a leader avoids this if, until it has committed in its term, it adds no voter and sends non-voters only committed entries';
const NO_OP_ADAPTER_HINT =
  'this assumes that a new leader appends an empty entry; if the library does not, declare `fixed.noOp: false` in the adapter, but first rule out a bug that looks the same: a new leader may forget its no-op';
const LEADER_FIELD_ADAPTER_HINT =
  'if the library does not track its leader, let the adapter report the sender of the last AppendEntries that the node accepted in its term, or take `status` out of `reports`';

/** The rule that a stall breaks, with the facts and details that tell its causes apart. */
export interface StallCause {
  readonly rule: string;
  readonly facts: readonly string[];
  readonly details?: readonly string[];
  readonly evidence?: 'outcome';
}

/**
 * Whether a line of a stall's explanation suggests a change to the adapter. Even short reports show
 * such lines.
 */
export function isAdapterHint(reason: string): boolean {
  return reason === NO_OP_ADAPTER_HINT || reason === LEADER_FIELD_ADAPTER_HINT;
}

/** The check that a report is about: this one, or the one in a trial that has stalled too. */
export function reportedCheck(recovery: RecoveryProgress): RecoveryProgress {
  const { failedTrial } = recovery;
  return failedTrial?.isShown === true ? reportedCheck(failedTrial.recovery) : recovery;
}

/** The violation that a check's present state would be. It is not reported to the world. */
export function stallViolation({ world, stall }: RecoveryProgress) {
  return world.checks.rules.firstFailure('stalled', stall);
}

export function stallCause(recovery: RecoveryProgress): StallCause {
  const { world, idle, write, deadline } = recovery;
  const facts = stallFacts(world, idle?.owed ?? write.index, deadline.traffic);
  // A stall is a user-visible failure, even if its rule counts only as a convention during the run.
  const { rule, details: ofRun = [] } = stallViolation(recovery);
  const details = [...ofRun, ...stallDetails(world, deadline.traffic)];
  return { rule, facts, details, evidence: 'outcome' };
}

/** The world that shows a check's stall. For reads, that is the copy in which they were sent. */
export function stalledWorldOf(recovery: RecoveryProgress): World {
  const isOfReads =
    findRule(stallViolation(recovery).rule)?.parts?.includes('final-reads') === true;
  return (isOfReads ? recovery.unread?.world : undefined) ?? recovery.world;
}

/** The reasons for a stall, including what the trial of an exemption has shown. */
export function stallReasons(recovery: RecoveryProgress): readonly (Reason | string)[] {
  const { failedTrial } = recovery;
  if (failedTrial === undefined) return ownReasons(recovery);
  const { trial, recovery: ofTrial, isShown } = failedTrial;
  if (isShown) return [shownTrialNote(trial), ...stallReasons(ofTrial)];
  const { message } = stallViolation(reportedCheck(ofTrial));
  return [...ownReasons(recovery), `a copy of the cluster ${trial.change} stalls too: ${message}`];
}

function shownTrialNote({ kind, change }: Trial): string {
  if (kind === 'better-timing') return STALLS_WITH_BETTER_TIMING_NOTE;
  return `this report shows a copy of the cluster ${change}, which stalls too`;
}

function ownReasons(recovery: RecoveryProgress): readonly (Reason | string)[] {
  const { world } = recovery;
  const why = whyStalled(world);
  const blocked = world.currentLeader() === undefined ? blockedElection(world) : undefined;
  if (blocked !== undefined) return [blocked.reason, BARRIER_HINT, ...why];
  const faster = fasterRival(world, recovery.deadline.traffic);
  if (faster !== undefined) return [...why, fasterRivalText(faster)];
  if (recovery.idle?.recoversWithWrite === true) {
    // Only the log shows whether a leader has appended a no-op.
    const isAssumed =
      !isReported(world.raft.about, 'writes') && world.nodes.some(({ options }) => options.noOp);
    return [...why, RECOVERS_WITH_WRITE_NOTE, ...(isAssumed ? [NO_OP_ADAPTER_HINT] : [])];
  }
  const { read, unaware } = recovery.stall;
  const isUnnamed = unaware.length > 0 && stallViolation(recovery).rule === 'member-behind';
  // A library that has named a leader at some node does track it.
  const isUntracked = world.nodes.every(
    ({ core }) => core === null || core.role.kind === 'leader' || core.leaderId === NOBODY,
  );
  if (isUnnamed && isUntracked && world.raft.library !== undefined)
    return [...why, LEADER_FIELD_ADAPTER_HINT];
  if (stallViolation(recovery).rule === 'peer-behind')
    return [...laggingPeerReasons(world, recovery.hosts, recovery.write.index), ...why];
  return read === undefined ? why : [read.why, ...why];
}
