// The final check: the liveness check at the end of a test. All faults end and crashed nodes restart, except
// those whose disk is wiped or damaged. Then the cluster must complete each phase (phases.ts) in time. A
// stall is exempt if lost data or the settings make recovery impossible. That is checked at the start and
// again at the deadline, because a node may discover damage in between.

import type { NodeId } from '../../core/index.ts';
import { checkClientHistory } from '../checks/facts/clients/client-history.ts';
import { isLastResort } from '../checks/final-check-exemptions.ts';
import { probeOldClusters } from '../operators/split-brain.ts';
import type { AppliedExemption } from '../common/findings/gaps.ts';
import { grouped } from '../common/text/grouped.ts';
import { type Reason, reasonText } from '../explain/index.ts';
import { clearFaults } from '../faults/clear-faults.ts';
import type { World } from '../world/world.ts';
import { builtInClusterWithSameTiming } from './reference-cluster.ts';
import type { Trial } from './exemption-trials.ts';
import { lostFounderExemption } from './forming.ts';
import {
  type Attempt,
  recordStallExemption,
  stallExemptionOf,
  type StallVerdict,
  tryExemption,
} from './stall-exemptions.ts';
import { freezeOthers, silenceOthers, unlessCrashed } from './trials.ts';
import { type Experiments, phasesOf, type RunningPhase } from './phases.ts';
import { recordPeerExemptions } from './read-only-peers.ts';
import { usualRecoveryTicks } from './recovery-time.ts';
import { type CheckScope, RecoveryProgress } from './recovery.ts';
import { slowDiskExemption } from './slow-disk.ts';
import {
  reportedCheck,
  stallCause,
  type StallCause,
  stalledWorldOf,
  stallReasons,
  stallViolation,
} from './stall-report.ts';
import { lostQuorumExemption, type StallExemption } from './unrecoverable.ts';
import { withheldTicksExemption } from './withheld-ticks.ts';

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
  /** Whether this is an experiment whose result only another `Convergence` reads. */
  private readonly isExperiment: boolean;

  /**
   * Ends all faults of the world and restarts nodes. With `among`, only these nodes recover; the
   * caller must keep the others from sending anything.
   */
  constructor(world: World, among?: readonly NodeId[] | null);
  /**
   * An experiment in a copy of a world whose faults have already ended.
   * @internal
   */
  constructor(world: World, among: readonly NodeId[] | null, experiment: CheckScope);
  constructor(world: World, among: readonly NodeId[] | null = null, experiment?: CheckScope) {
    this.world = world;
    this.startedAt = world.now;
    this.isExperiment = experiment !== undefined;
    this.isFinal = among === null && !this.isExperiment;
    this.recovery = new RecoveryProgress(world, among, experiment ?? { isWhole: this.isFinal });
    this.ticks = this.runPhases();
    if (this.isExperiment) return;
    world.remark('phase', 'convergence begins');
    clearFaults(world, among);
    const exemption = lostQuorumExemption(world) ?? lostFounderExemption(world);
    if (exemption === undefined) return;
    recordStallExemption(world, exemption.code, stallViolation(this.recovery).rule);
    this.endAsImpossible(exemption);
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
    recordPeerExemptions(world, recovery.hosts, recovery.write.index);
    if (recovery.obeysAsCandidate && recovery.hasEqualLogs() && !recovery.hasEqualLogs(false))
      world.checks.rules.exempt('member-behind/obeys-as-candidate');
    if (world.generation > 0) probeOldClusters(world, usualRecoveryTicks(world, world.nodes));
    this.state = world.halted ? 'stalled' : 'converged';
  }

  private endAsImpossible({ code, detail }: AppliedExemption): void {
    this.state = 'impossible';
    this.reason = detail;
    this.code = code;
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
    const experiments: Experiments = {
      tryWrite: (world) => Convergence.tryWrite(world),
      stallsWithSteadyLeader: (rule) => this.stallsWithSteadyLeader(rule),
    };
    for (const phase of phasesOf(this.world, this.recovery.scope.isWhole))
      yield* phase(this.recovery, experiments);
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
    const rest = new Convergence(copy, null, { isWhole: false });
    return unlessCrashed('stalled', () => {
      rest.resumePhase();
      const state = rest.finish();
      if (!copy.halted) checkClientHistory(copy);
      return copy.halted ? 'stalled' : state;
    });
  }

  private checkStall(): void {
    const { world, recovery } = this;
    const verdict = this.tryExemption(stallExemptionOf(world, recovery.scope.within));
    if (verdict.kind === 'exempt') {
      if (verdict.exemption.code === 'slow-messages') this.compareWithBuiltIn();
      return this.endAsImpossible(verdict.exemption);
    }
    if (verdict.kind === 'disproved') {
      const { trial, failure } = verdict;
      // Under a bad timing, the cluster shows nothing of the bug. Nor does it if the bug needs an
      // idle cluster.
      const isShown = trial.kind === 'better-timing' || reportedCheck(failure).idle !== undefined;
      recovery.failedTrial = { trial, recovery: failure, isShown };
    }
    // Extend the deadline only for a run that would otherwise fail, so that all other runs keep
    // their hashes.
    if (this.isProven || !recovery.deadline.extendForLateLeader()) this.endAsStalled();
    if (this.state === 'running') recovery.failedTrial = undefined;
  }

  private stallsWithSteadyLeader(rule: string): boolean {
    const { world, recovery } = this;
    if (!world.checker.checks('convergence')) return false;
    const exemption = stallExemptionOf(world, recovery.scope.within);
    const verdict = this.tryExemption(exemption, rule);
    if (verdict.kind === 'disproved')
      recovery.failedTrial = { trial: verdict.trial, recovery: verdict.failure, isShown: true };
    return verdict.kind === 'disproved' || world.halted;
  }

  /** Whether more time or faster disks could not change the verdict. */
  private get isProven(): boolean {
    const { failedTrial } = this.recovery;
    return (
      this.world.halted || (failedTrial?.trial.kind === 'better-timing' && failedTrial.isShown)
    );
  }

  private tryExemption(
    exemption: StallExemption | undefined,
    rule?: string,
  ): StallVerdict<RecoveryProgress> {
    if (exemption === undefined) return { kind: 'stands' };
    return tryExemption(this.world, exemption, {
      rule: rule ?? stallViolation(this.recovery).rule,
      within: this.recovery.scope.within,
      retry: (trial) => this.retry(trial),
    });
  }

  /** An exemption ends the whole check, so its trial has all phases, not only the stalled one. */
  private retry({ kind, copy, among }: Trial): Attempt<RecoveryProgress> {
    const nodes = among ?? this.recovery.among;
    const rest = new Convergence(copy, nodes, {
      isWhole: this.recovery.scope.isWhole,
      within: kind,
    });
    if (isLastResort(kind)) clearFaults(copy, nodes);
    if (rest.finish() === 'stalled') return { kind: 'failed', failure: rest.recovery };
    if (rest.code !== undefined) return { kind: 'undecided', reason: rest.code };
    if (isLastResort(kind)) checkClientHistory(copy);
    return { kind: 'passed' };
  }

  private compareWithBuiltIn(): void {
    const { world } = this;
    const reference =
      this.isFinal && world.raft.library !== undefined
        ? builtInClusterWithSameTiming(world)
        : undefined;
    if (reference === undefined || new Convergence(reference).finish() !== 'converged') return;
    const ticks = world.now - this.startedAt;
    // If the built-in Raft needs nearly as long, the difference may be luck.
    if (2 * reference.now > ticks) return;
    const trial = `with the same delays and timeouts, a new cluster of the built-in Raft commits a write within ${grouped(reference.now)} ticks`;
    world.checks.rules.stalledByDelays(this.missing(), ticks, trial);
  }

  /**
   * Ends the check as stalled, unless withheld ticks or a slow disk exempt the run. Those exemptions are tried
   * last, and never in an experiment, so that they affect only runs that would fail.
   */
  private endAsStalled(): void {
    const { world } = this;
    this.state = 'stalled';
    if (this.isProven || this.isExperiment || !world.checker.checks('convergence')) return;
    for (const exemptionOf of [withheldTicksExemption, slowDiskExemption]) {
      const verdict = this.tryExemption(exemptionOf(world));
      if (verdict.kind !== 'exempt') continue;
      const { code, detail } = verdict.exemption;
      if (code === 'slow-disk')
        world.checks.rules.stalledByDelays(this.missing(), world.now - this.startedAt, detail);
      return this.endAsImpossible(verdict.exemption);
    }
  }

  /** One sentence on what a stalled cluster has not achieved. */
  missing(): string {
    return stallViolation(reportedCheck(this.recovery)).message;
  }

  /** The code of the rule that a stall breaks, with the facts and details that tell its causes apart. */
  cause(): StallCause {
    return stallCause(reportedCheck(this.recovery));
  }

  /**
   * The world that a report of the stall should show. That is a copy if the stall was found with reads or
   * in the trial of an exemption.
   */
  get stalledWorld(): World {
    return stalledWorldOf(reportedCheck(this.recovery));
  }

  /** @internal The world of the check that reports are about, which may be the copy of a trial. */
  get reportedWorld(): World {
    return reportedCheck(this.recovery).world;
  }

  /** The reasons for a stall. */
  why(): readonly string[] {
    return this.reasons().map((each) => (typeof each === 'string' ? each : reasonText(each)));
  }

  /** The reasons for a stall, as data where possible. */
  reasons(): readonly (Reason | string)[] {
    return stallReasons(this.recovery);
  }
}
