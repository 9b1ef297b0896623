// The final check: the liveness check at the end of a test. All faults end and crashed nodes restart, except
// those whose disk is wiped or damaged. Then the cluster must complete each phase (phases.ts) in time. A
// stall is exempt if lost data or the settings make recovery impossible. That is checked at the start and
// again at the deadline, because a node may discover damage in between.

import type { NodeId } from '../../core/index.ts';
import { findRule } from '../checks/catalogue.ts';
import { checkClientHistory } from '../checks/facts/clients/client-history.ts';
import { probeOldClusters } from '../clients/split-brain.ts';
import { notCheckedGap, type AppliedExemption } from '../common/findings/gaps.ts';
import { isReported } from '../common/declared/model.ts';
import { grouped } from '../common/text/grouped.ts';
import { missingQuorum, newestConfiguration } from '../explain/explain.ts';
import { type Reason, reasonText, whyStalled } from '../explain/index.ts';
import { clearFaults } from '../faults/clear-faults.ts';
import type { Server } from '../server/server.ts';
import { mergeExemptionsAndWaivers } from '../non-fatal-violations.ts';
import type { World } from '../world.ts';
import { builtInClusterWithSameTiming } from './built-in-twin.ts';
import { liveServers } from './electable.ts';
import {
  recordStallExemption,
  stallExemptionFor,
  copyWithBetterTiming,
} from './stall-exemptions.ts';
import { freezeOthers, silenceOthers, adoptViolationsOfCopy, unlessCrashed } from './trials.ts';
import { lostTermRaceExemption } from './term-race.ts';
import { phasesOf, type RunningPhase } from './phases.ts';
import { usualRecoveryTicks } from './recovery-time.ts';
import { RecoveryProgress } from './recovery.ts';
import { slowDiskExemption } from './slow-disk.ts';
import { fasterRival, fasterRivalText } from './faster-rival.ts';
import { stallDetails, stallFacts } from './stall-facts.ts';
import { type StallExemption, whyUnrecoverable } from './unrecoverable.ts';
import { withheldTicksExemption } from './withheld-ticks.ts';

const RECOVERS_WITH_WRITE_NOTE = 'with one more write, the cluster recovers';
const STALLS_WITH_BETTER_TIMING_NOTE =
  'the timing of this test does not explain the stall: this report shows a copy of the cluster with a better timing, such as fast messages and writes, which stalls too';
const NO_OP_ADAPTER_HINT =
  'this assumes that a new leader appends an empty entry; if the library does not, declare `fixed.noOp: false` in the adapter, but first rule out a bug that looks the same: a new leader may forget its no-op';
const LEADER_FIELD_ADAPTER_HINT =
  'if the library does not track its leader, let the adapter report the sender of the last AppendEntries that the node accepted in its term, or take `status` out of `reports`';

/**
 * Whether a line of a stall's explanation suggests a change to the adapter. Even short reports show such
 * lines.
 */
export function isAdapterHint(reason: string): boolean {
  return reason === NO_OP_ADAPTER_HINT || reason === LEADER_FIELD_ADAPTER_HINT;
}

/**
 * The state of the liveness check. `impossible`: even a correct Raft might not recover, so the run is exempt.
 */
export type ConvergenceState = 'running' | 'converged' | 'stalled' | 'impossible';

/**
 * Checks whether a cluster recovers once all faults end. Call `advance` until it no longer returns `running`;
 * from then on, the result stays. `reason` and `code` are set exactly if the result is `impossible`.
 *
 * The check advances the world that it is given. Every experiment, such as better timing or one node less,
 * runs in a copy, so that it cannot change the run's hash.
 */
export class Convergence {
  private readonly world: World;
  private readonly recovery: RecoveryProgress;
  private readonly ticks: RunningPhase;
  /** The tick in which the check began. */
  readonly startedAt: number;
  private state: ConvergenceState = 'running';
  /** Why a recovery is impossible; empty otherwise. */
  reason = '';
  /** The code of `reason`. */
  code: AppliedExemption['code'] | undefined;
  /**
   * Whether this is the test's final check, as opposed to an experiment in a copy or a check of only some
   * nodes.
   */
  private readonly isFinal: boolean;
  /**
   * Set if a copy of the cluster with better timing has stalled too. Reports then describe that copy's check.
   */
  private retimed: Convergence | undefined;
  private isRetimed = false;
  /** Whether this is an experiment whose result only another `Convergence` reads. */
  private isTrial: boolean;

  /**
   * Ends all faults of the world and restarts nodes. With `among`, only these nodes recover; the
   * caller must keep the others from sending anything.
   */
  constructor(world: World, among?: readonly NodeId[] | null);
  /**
   * Starts at the write phase, in a copy of a world whose faults have already ended.
   * @internal
   */
  constructor(world: World, among: readonly NodeId[] | null, from: 'write');
  constructor(world: World, among: readonly NodeId[] | null = null, from?: 'write') {
    this.world = world;
    this.startedAt = world.now;
    this.isFinal = among === null && from !== 'write';
    this.isTrial = from === 'write';
    this.recovery = new RecoveryProgress(world, among);
    this.ticks = this.runPhases();
    if (from === 'write') return;
    world.remark('phase', 'convergence begins');
    clearFaults(world, among);
    // The newest configuration on a running node may differ from the newest committed one, for
    // instance after a recovery. A quorum of either is enough.
    const missing = missingQuorum(world, world.checker.committedConfiguration.configuration);
    if (missing !== undefined && missingQuorum(world, newestConfiguration(world)) !== undefined) {
      this.endAsImpossible({ code: 'no-majority', detail: missing });
    }
  }

  /** Lets the nodes `ids` of a world recover, while all others stay silent for good. */
  static alone(world: World, ids: readonly NodeId[]): Convergence {
    freezeOthers(world, ids);
    const convergence = new Convergence(world, ids);
    silenceOthers(world, ids);
    return convergence;
  }

  /** The tick in which the present phase must be done. Extended when the settings require it. */
  get deadline(): number {
    return this.recovery.deadline.at;
  }

  set deadline(tick: number) {
    this.recovery.deadline.at = tick;
  }

  private endAsConverged(): void {
    const { world, recovery } = this;
    const isBehind = ({ state, core }: Server): boolean =>
      state === 'read-only' && (core?.commitIndex ?? 0) < recovery.write.index;
    if (recovery.servers.some(isBehind)) {
      world.noteGap(notCheckedGap('read-only-peers', 'no-source'));
      world.checks.rules.exempt('peer-behind/no-source');
    }
    if (recovery.obeysAsCandidate && recovery.hasEqualLogs() && !recovery.hasEqualLogs(false))
      world.checks.rules.exempt('member-behind/obeys-as-candidate');
    if (world.generation > 0) probeOldClusters(world, usualRecoveryTicks(world, world.nodes));
    this.state = world.halted ? 'stalled' : 'converged';
  }

  private endAsImpossible({ code, detail }: AppliedExemption): void {
    this.state = 'impossible';
    this.reason = detail;
    this.code = code;
    if (this.world.checker.checks('convergence'))
      recordStallExemption(this.world, code, this.stallViolation().rule);
    this.world.suspend('convergence', detail, code);
  }

  /** Moves the world by one tick and checks it. */
  advance(): ConvergenceState {
    if (this.state !== 'running') return this.state;
    this.recovery.deadline.tick();
    // A violation halts the world, so it can no longer converge. The report is about the violation.
    if (this.world.halted) this.state = 'stalled';
    else this.resumePhase();
    return this.state;
  }

  /** Moves the world until the check has ended. */
  finish(): Exclude<ConvergenceState, 'running'> {
    let state = this.advance();
    while (state === 'running') state = this.advance();
    return state;
  }

  private *runPhases(): RunningPhase {
    for (const phase of phasesOf(this.world, this.isFinal))
      yield* phase(this.recovery, (world) => Convergence.tryWrite(world));
    this.endAsConverged();
  }

  private resumePhase(): void {
    const { value } = this.ticks.next();
    if (this.state !== 'running' || value === 'waiting') return;
    if (value !== 'missing') this.endAsStalled();
    else if (this.recovery.deadline.hasPassed()) this.checkStall();
  }

  /**
   * How the check would end if it sent its write now, tried in a copy. A violation or a crash there counts as
   * a stall.
   */
  private static tryWrite(world: World): ConvergenceState {
    const copy = world.copy();
    const rest = new Convergence(copy, null, 'write');
    return unlessCrashed('stalled', () => {
      rest.resumePhase();
      const state = rest.finish();
      if (!copy.halted) checkClientHistory(copy);
      return copy.halted ? 'stalled' : state;
    });
  }

  private checkStall(): void {
    const { world } = this;
    // A retimed copy has already held back the nodes whose shorter timeouts prevent an election, so
    // those timeouts explain no stall there.
    const exemption: StallExemption | undefined =
      whyUnrecoverable(world) ?? (this.isRetimed ? undefined : lostTermRaceExemption(world));
    if (
      exemption === undefined ||
      stallExemptionFor(world, exemption.code, this.stallViolation().rule) === undefined ||
      this.stallsWithout(exemption.culprit) ||
      this.stallsRetimed(exemption)
    ) {
      // Extend the deadline only for a run that would otherwise fail, so that all other runs keep their
      // hashes.
      const isProven = world.halted || this.retimed !== undefined;
      if (isProven || !this.recovery.deadline.extendForLateLeader()) this.endAsStalled();
      if (!isProven && this.state === 'stalled' && this.awaitsRepair()) this.state = 'running';
    } else {
      if (exemption.code === 'slow-messages') this.compareWithBuiltIn();
      this.endAsImpossible(exemption);
    }
  }

  private awaitsRepair(): boolean {
    const recovers = (): boolean => Convergence.tryWrite(this.world) !== 'stalled';
    return this.recovery.deadline.extendForRepair(this.isFinal ? recovers : undefined);
  }

  private compareWithBuiltIn(): void {
    const { world } = this;
    const twin =
      this.isFinal && world.raft.library !== undefined
        ? builtInClusterWithSameTiming(world)
        : undefined;
    if (twin === undefined || new Convergence(twin).finish() !== 'converged') return;
    const ticks = world.now - this.startedAt;
    // If the built-in Raft needs nearly as long, the difference may be luck.
    if (2 * twin.now > ticks) return;
    const trial = `with the same delays and timeouts, a new cluster of the built-in Raft commits a write within ${grouped(twin.now)} ticks`;
    world.checks.rules.stalledByDelays(this.missing(), ticks, trial);
  }

  /**
   * Ends the check as stalled, unless withheld ticks or a slow disk exempt the run. Those exemptions are tried
   * last, and never in an experiment, so that they affect only runs that would fail.
   */
  private endAsStalled(): void {
    const { world, recovery } = this;
    this.state = 'stalled';
    const isProven = world.halted || this.retimed !== undefined;
    if (isProven || this.isTrial || !world.checker.checks('convergence')) return;
    const recovers = (copy: World): boolean => {
      const rest = new Convergence(copy, recovery.among);
      if (rest.finish() !== 'converged') return false;
      checkClientHistory(copy);
      return true;
    };
    const withheld = withheldTicksExemption(world, recovers);
    if (withheld !== undefined) return this.endAsImpossible(withheld);
    const exemption = slowDiskExemption(world, recovers);
    if (exemption === undefined) return;
    world.checks.rules.stalledByDelays(
      this.missing(),
      world.now - this.startedAt,
      exemption.detail,
    );
    this.endAsImpossible(exemption);
  }

  /** Whether the other nodes stall even without the node that an exemption blames. Tried in a copy. */
  private stallsWithout(culprit: NodeId | undefined): boolean {
    if (culprit === undefined) return false;
    const others = liveServers(this.world).flatMap(({ id }) => (id === culprit ? [] : id));
    if (others.length === 0) return false;
    const copy = this.world.copy();
    const rest = Convergence.alone(copy, others);
    rest.isTrial = true;
    const state = rest.finish();
    mergeExemptionsAndWaivers(this.world, copy);
    return state === 'stalled';
  }

  /**
   * Whether the cluster stalls even with better timing, if the exemption blames the timing. Tried in a copy.
   */
  private stallsRetimed(exemption: AppliedExemption): boolean {
    const copy = this.isRetimed ? undefined : copyWithBetterTiming(this.world, exemption);
    if (copy === undefined) return false;
    const rest = new Convergence(copy, this.recovery.among, 'write');
    rest.isRetimed = true;
    const state = rest.finish();
    if (adoptViolationsOfCopy(this.world, copy, 'a better timing')) return this.world.halted;
    if (state === 'stalled') this.retimed = rest;
    return this.retimed !== undefined;
  }

  /** One sentence on what a stalled cluster has not achieved. */
  missing(): string {
    return (this.retimed ?? this).stallViolation().message;
  }

  /** The code of the rule that a stall breaks, with the facts and details that tell its causes apart. */
  cause(): {
    readonly rule: string;
    readonly facts: readonly string[];
    readonly details?: readonly string[];
    readonly evidence?: 'outcome';
  } {
    if (this.retimed !== undefined) return this.retimed.cause();
    const { idle, write, deadline } = this.recovery;
    const facts = stallFacts(this.world, idle?.owed ?? write.index, deadline.traffic);
    // A stall is a user-visible failure, even if its rule counts only as a convention during the run.
    const { rule, details: ofRun = [] } = this.stallViolation();
    const details = [...ofRun, ...stallDetails(this.world, deadline.traffic)];
    return { rule, facts, details, evidence: 'outcome' };
  }

  /**
   * The world that a report of the stall should show. That is a copy if the stall was found with reads or
   * with better timing.
   */
  get stalledWorld(): World {
    if (this.retimed !== undefined) return this.retimed.stalledWorld;
    const isOfReads = findRule(this.stallViolation().rule)?.parts?.includes('final-reads') === true;
    return (isOfReads ? this.recovery.unread?.world : undefined) ?? this.world;
  }

  /** @internal The copy that reports are about, if the cluster stalls with a better timing, too. */
  get retimedWorld(): World | undefined {
    return this.retimed?.world;
  }

  private stallViolation() {
    return this.world.checks.rules.firstFailure('stalled', this.recovery.stall);
  }

  /** The reasons for a stall. */
  why(): readonly string[] {
    return this.reasons().map((each) => (typeof each === 'string' ? each : reasonText(each)));
  }

  /** The reasons for a stall, as data where possible. */
  reasons(): readonly (Reason | string)[] {
    if (this.retimed !== undefined)
      return [STALLS_WITH_BETTER_TIMING_NOTE, ...this.retimed.reasons()];
    const why = whyStalled(this.world);
    const faster = fasterRival(this.world, this.recovery.deadline.traffic);
    if (faster !== undefined) return [...why, fasterRivalText(faster)];
    if (this.recovery.idle?.recoversWithWrite === true) {
      const { raft, nodes } = this.world;
      // Only the log shows whether a leader has appended a no-op.
      const isAssumed =
        !isReported(raft.about, 'writes') && nodes.some(({ options }) => options.noOp);
      return [...why, RECOVERS_WITH_WRITE_NOTE, ...(isAssumed ? [NO_OP_ADAPTER_HINT] : [])];
    }
    const { read, unaware } = this.recovery.stall;
    const isUnnamed = unaware.length > 0 && this.stallViolation().rule === 'member-behind';
    if (isUnnamed && this.world.raft.library !== undefined)
      return [...why, LEADER_FIELD_ADAPTER_HINT];
    return read === undefined ? why : [read.why, ...why];
  }
}
