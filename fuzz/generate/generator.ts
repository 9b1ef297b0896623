// The generator of random runs chooses one step after another, with the current state of the
// cluster in view. The generator never learns whether a bug is planted, or which.

import {
  isFaultOrRequest,
  RANDOM_FAULTS,
  whyGeneratedUnsupported,
  type RandomFault,
} from '../../dsl/index.ts';
import type { RandomOrder, RandomPort, RandomStream, Statement } from '../../dsl/index.ts';
import {
  CAPABILITIES,
  notCheckedGap,
  recordStallExemption,
  drawIsolatedQuorum,
  isReported,
  faultModelGap,
  type NodeEvent,
  omitsSomeReport,
  saltOf,
  SITUATIONS,
  type World,
} from '../../sim/index.ts';
import { drawAimedFault } from './aimed-faults.ts';
import { steadyLoad } from './client-requests.ts';
import { coldStart } from './cold-start.ts';
import { type GeneratorContext, isFaultEnabled, type GeneratorStep } from './context.ts';
import {
  delayedStepDown,
  deposedLeader,
  isLeaderCutOff,
  requestsToBothLeaders,
} from './deposed-leaders.ts';
import { upgrades } from './deploy.ts';
import { type Dice, drawExponentialGap, streamsOf } from './dice.ts';
import { fillerRequest } from './filler-request.ts';
import { canDoFault, drawsReads } from './fault-kinds.ts';
import { busyPhases, crashesInPauses, largeStatePhase } from './fault-sequences/index.ts';
import { withLeaderAndOptionalRepair } from './fresh-start.ts';
import { goroutinePause } from './goroutine-pauses.ts';
import { avoidsInvalidRequests, validPartOf } from './invalid-requests.ts';
import { missingFaults, watchingFaults } from './named-faults.ts';
import { repairNetwork } from './network-faults.ts';
import { repairNodes } from './node-faults.ts';
import { initialReadOnlyPeer } from './operations.ts';
import { drawProfile, type Profile, type ProfileOverrides } from './profile.ts';
import { statementOf, tickTo } from './statements.ts';
import {
  isOutsideModelOrStage,
  withoutReordering,
  profileWithinFaultModel,
} from './within-model.ts';
import {
  withPresumedLeader,
  needsMissingReport,
  blackBoxWrites,
  blackBoxOpening,
  withoutUnreportedFaults,
} from './unreported.ts';
import { tuningOf } from './tuning.ts';
import { diversifyNodes } from './unlike-nodes.ts';
import { Workers } from './workers.ts';
import { needsWorkload, WorkloadStream } from './workload.ts';

/** How many kinds of faults to try when one is not possible now, before time passes instead. */
const FAULT_DRAW_TRIES = 4;
/** `run random until covered` ends after this many ticks in any case. */
const UNTIL_COVERED_TICKS_MAX = 20_000;
/** `run random until covered` also ends after this many ticks without a new coverage point. */
const COVERAGE_PLATEAU_TICKS = 2_000;

/** The longest wait of the fastest pace. Waits may always add up to this many ticks. */
const QUIET_TICKS = 8;

/** The waits in which another fault may begin. `tick 1` is left out: it polls a condition. */
const OVERLAPPABLE_WAIT = /^(settle|tick (?!1$)\d+)$/;

/** While the leader is cut off, waits are split into steps of this many ticks, to notice a successor in time. */
const SUCCESSOR_POLL_TICKS = 2;

/** The phases of load without other faults. A run begins with the first one that it has drawn. */
const OPENING_PHASES = [
  ['crashes-in-pauses', crashesInPauses],
  ['large-states', largeStatePhase],
  ['busy-phases', busyPhases],
] as const;

/** Called with the kind of every fault and operation that a random run carries out. */
export type FaultListener = (fault: RandomFault) => void;

/** A generator for `run random`. `overrides` take precedence over what the seed decides. */
export function createRandomPort(
  overrides: ProfileOverrides = {},
  onFault: FaultListener = () => undefined,
): RandomPort {
  return {
    begin(order, world) {
      const seed = order.ordinal === 0 ? order.seed : `${order.seed}/${order.ordinal}`;
      // At a stepwise pace, a run would hardly last long enough to cover everything.
      const pace = order.until === null ? 'steady' : overrides.pace;
      const { length } = world.nodes;
      const { about } = world.raft;
      const chosen = { ...overrides, pace };
      const profile = drawProfile(seed, order.words, length, chosen, world.edition, about);
      const gap = faultModelGap(about);
      if (gap !== undefined) world.noteGap(gap);
      const possible = profileWithinFaultModel(
        about,
        world.edition,
        withoutUnreportedFaults(profile, world, order.words),
        order.words,
      );
      const avoids = avoidsInvalidRequests(seed, order.words, world);
      const final = { ...watchingFaults(possible, namedIn(order)), avoidsInvalidRequests: avoids };
      const generator = new Generator(order, seed, final, onFault);
      if (!needsWorkload(world)) return generator;
      const workers = new Workers(seed, order.words.join() === 'commands');
      return new WorkloadStream(generator, seed, workers);
    },
  };
}

function namedIn({ words }: RandomOrder): readonly RandomFault[] {
  return RANDOM_FAULTS.filter((name) => words.includes(name));
}

/**
 * Generates the statements of one random run. Whenever `queue` is empty, it makes a decision: it queues one
 * fault or sequence, and a wait.
 *
 * Each stream of dice is positioned by a counter, such as `decisions`, before it draws. So the dice carry no
 * state from one decision to the next, and `copy` needs only the queue, the counters and the flags.
 */
export class Generator implements RandomStream {
  private readonly order: RandomOrder;
  private readonly seed: string;
  private readonly profile: Profile;
  private readonly onFault: FaultListener;
  private readonly time: Dice;
  private readonly choice: Dice;
  private readonly steps: Dice;
  private readonly laterSteps: Dice;
  private readonly overlap: Dice;
  private readonly aim: Dice;
  private readonly extra: Dice;
  private readonly aims: boolean;
  /** Events passed to `aimAt` so far. */
  private events = 0;
  /** How many times the generator has chosen a fault. Selects the draws for the current choice. */
  private decisions = 0;
  /** How many deferred steps (functions) have been called. Selects their draws. */
  private laterDecisions = 0;
  /** How many lines and waits have been taken from the queue. */
  private statements = 0;
  /** How many unique values have been generated for client writes. */
  private values = 0;
  /** The steps to come. A number is a tick to wait for. */
  private queue: (GeneratorStep | number)[] = [];
  private hasEnded = false;
  /** The named faults that have not occurred, and whether they have had their last try. */
  missing: Set<RandomFault>;
  private hasTriedMissing = false;
  /** The last term in which requests were queued for both the leader and a deposed leader. */
  private successorTerm = 0;
  /** The last term whose leader was cut off. */
  private cutOffTerm = 0;
  private hasOverlapped = false;
  /** The tick of the last fault or request. */
  private activeAt: number;
  /** The ticks of the longest wait so far, if that is more than `QUIET_TICKS`. */
  private longestWait = QUIET_TICKS;
  /**
   * Whether an aimed fault has added steps since the generator last chose what to do. Only one
   * aimed fault may do so, or added steps could lead to further ones for ever.
   */
  private hasSequel = false;
  /** How many coverage points the run has reached. `coveredAt` is the tick of the last new one. */
  private covered = 0;
  private coveredAt: number;

  constructor(order: RandomOrder, seed: string, profile: Profile, onFault: FaultListener) {
    this.order = order;
    this.seed = seed;
    this.profile = profile;
    this.onFault = onFault;
    this.missing = new Set(namedIn(order));
    this.coveredAt = order.from;
    this.activeAt = order.from;
    const dice = streamsOf(seed, 'random run');
    this.time = dice('time');
    this.choice = dice('choice');
    this.steps = dice('steps');
    this.laterSteps = dice('later steps');
    this.overlap = dice('overlap');
    this.aim = dice('aim');
    this.extra = dice('extra faults');
    this.aims = isFaultEnabled({ profile }, 'aimed-faults');
  }

  get isAiming(): boolean {
    return this.aims && !this.hasEnded && !this.isBusyPhase;
  }

  /**
   * No other fault is added during a busy phase, because the checks would then accept an operation
   * that does not succeed.
   */
  private get isBusyPhase(): boolean {
    return this.decisions === 1 && this.openingPhase !== undefined;
  }

  /** The kind of the busy phase with which the run begins, if it has one. */
  private get openingPhase(): (typeof OPENING_PHASES)[number] | undefined {
    return OPENING_PHASES.find(([name]) => isFaultEnabled({ profile: this.profile }, name));
  }

  aimAt(event: NodeEvent, world: World): readonly Statement[] {
    this.events += 1;
    const aimedFault = drawAimedFault(this.context(world, this.aim.at(this.events)), event);
    if (aimedFault === null) return [];
    const { about } = world.raft;
    const { action: when, span } = statementOf(`when event ${event.kind} on ${event.node}: calm`);
    if (when.kind !== 'when' || about.unreported.has(event.kind)) return [];
    const reactions = aimedFault.lines
      .flatMap((line) => this.allowed(line, world) ?? [])
      .filter(({ action }) => whyGeneratedUnsupported(action, about) === undefined)
      .map((statement) => ({ action: { ...when, statement }, span }))
      .filter(({ action }) => whyGeneratedUnsupported(action, about) === undefined);
    if (reactions.length === 0) return [];
    this.onFault('aimed-faults');
    this.missing.delete('aimed-faults');
    const { next = null, sequel } = aimedFault;
    if (!this.hasSequel && (next || sequel)) {
      this.queue = [next, ...this.queue, sequel];
      this.hasSequel = true;
    }
    return reactions;
  }

  next(world: World): Statement | null {
    const watchesLeaders =
      tuningOf(world).aimsAtStaleLeaders &&
      !this.hasEnded &&
      isReported(world.raft.about, 'status');
    if (watchesLeaders) this.reactToStaleLeader(world);
    for (;;) {
      const step = this.queue.shift();
      if (step === undefined) {
        if (this.hasEnded) return null;
        this.decide(world);
      } else if (typeof step === 'string' || typeof step === 'number') {
        const end = endOfWait(step, world);
        const poll = world.now + SUCCESSOR_POLL_TICKS;
        const isSplit = watchesLeaders && end > poll && isLeaderCutOff(world);
        if (this.needsRequestBefore(isSplit ? poll : end, world)) {
          this.activeAt = world.now;
          this.queue.unshift(fillerRequest, step);
          continue;
        }
        if (isSplit) {
          this.queue.unshift(typeof step === 'number' ? end : `tick ${end - poll}`);
          return statementOf(`tick ${SUCCESSOR_POLL_TICKS}`);
        }
        this.statements += 1;
        if (typeof step === 'number') return tickTo(step);
        if (this.overlaps(step)) {
          this.queue.unshift(this.fault(world), step);
          continue;
        }
        const statement = this.allowed(step, world);
        if (statement === null) continue;
        if (this.usesAllTicks(world) && isFaultOrRequest(statement.action))
          this.activeAt = world.now;
        return statement;
      } else if (typeof step === 'function') {
        this.laterDecisions += 1;
        this.queue.unshift(step(this.context(world, this.laterSteps.at(this.laterDecisions))));
      } else if (step !== null && step !== false) this.queue.unshift(...step);
    }
  }

  /**
   * Whether a wait until `end` would make the time without a fault or request longer than any
   * single wait. Waits add up when only repairs are between them, when no drawn fault is possible,
   * or while a sequence polls for a leader.
   */
  private needsRequestBefore(end: number, world: World): boolean {
    if (end <= world.now || this.hasEnded || !this.usesAllTicks(world)) return false;
    this.longestWait = Math.max(this.longestWait, end - world.now);
    return end - this.activeAt > this.longestWait;
  }

  /**
   * Reacts to a leader that is cut off, and to a deposed leader that still acts as one. Each
   * reaction happens at most once in a term.
   */
  private reactToStaleLeader(world: World): void {
    const term = world.leader()?.core.currentTerm ?? 0;
    if (this.aims && term > this.cutOffTerm && isLeaderCutOff(world)) {
      this.cutOffTerm = term;
      this.queue.unshift(delayedStepDown);
    }
    if (term > this.successorTerm && deposedLeader(world) !== undefined) {
      this.successorTerm = term;
      this.queue.unshift(requestsToBothLeaders);
    }
  }

  /**
   * Parses a generated line, and removes what this run's profile, stage or fault model forbids. Null if
   * nothing is left.
   */
  private allowed(line: string, world: World): Statement | null {
    const drawn = statementOf(withPresumedLeader(line, world));
    const statement =
      this.profile.avoidsInvalidRequests === true ? validPartOf(drawn, world) : drawn;
    if (statement === null) return null;
    const { action } = statement;
    const isPlainRead = action.kind === 'clientReads' && action.how === null;
    if (isPlainRead && !drawsReads(world.raft.about, world.edition)) return null;
    // Even a line that is skipped would move the recorded run to the simulated host.
    const { about } = world.raft;
    if (about.isHost === true && whyGeneratedUnsupported(action, about)) return null;
    if (needsMissingReport(statement, world, this.order.words)) return null;
    if (isOutsideModelOrStage(statement, world, this.order.words)) return null;
    return this.profile.keepsOrder ? withoutReordering(statement) : statement;
  }

  copy(): Generator {
    const copy = new Generator(this.order, this.seed, this.profile, this.onFault);
    copy.decisions = this.decisions;
    copy.laterDecisions = this.laterDecisions;
    copy.statements = this.statements;
    copy.values = this.values;
    copy.queue = this.queue.slice();
    copy.hasEnded = this.hasEnded;
    copy.missing = new Set(this.missing);
    copy.hasTriedMissing = this.hasTriedMissing;
    copy.hasOverlapped = this.hasOverlapped;
    copy.activeAt = this.activeAt;
    copy.longestWait = this.longestWait;
    copy.hasSequel = this.hasSequel;
    copy.successorTerm = this.successorTerm;
    copy.cutOffTerm = this.cutOffTerm;
    copy.events = this.events;
    copy.covered = this.covered;
    copy.coveredAt = this.coveredAt;
    return copy;
  }

  /** Queues the next fault and a wait or, at the end of the run, the closing checks. */
  private decide(world: World): void {
    this.decisions += 1;
    this.hasOverlapped = false;
    this.hasSequel = false;
    const until = this.order.until ?? this.order.from + UNTIL_COVERED_TICKS_MAX;
    if (world.now < until && !this.hasEnoughStatements(world, until) && !this.isCovered(world)) {
      if (this.decisions === 1) this.queue.push(this.initialVariation(world));
      if (omitsSomeReport(world.raft.about))
        this.queue.push(this.decisions === 1 ? blackBoxOpening : blackBoxWrites);
      // A steady load begins at once, so that it meets the first faults.
      if (this.decisions === 1 && isFaultEnabled({ profile: this.profile }, 'steady-load')) {
        this.missing.delete('steady-load');
        this.queue.push(steadyLoad);
      }
      const hasOwnPauses = this.isBusyPhase && this.openingPhase?.[0] === 'crashes-in-pauses';
      const pause =
        !hasOwnPauses && goroutinePause(world, this.seed, this.order.words, this.decisions, until);
      if (!this.isBusyPhase)
        this.queue.push(upgrades(world, this.seed, this.order, this.decisions));
      this.queue.push(pause, this.extraFault(world), this.fault(world), this.wait(world, until));
    } else if (this.order.until !== null && world.now < until) {
      this.queue.push(until);
    } else if (
      this.missing.size > 0 &&
      !this.hasTriedMissing &&
      tuningOf(world).injectsNamedFaults
    ) {
      this.hasTriedMissing = true;
      this.queue.push(missingFaults);
    } else {
      this.hasEnded = true;
      if (this.order.until === null) noteCoverage(world);
      const majority = drawIsolatedQuorum(
        world,
        saltOf(this.seed, 'isolated quorum'),
        0,
        tuningOf(world).prefersSettledQuorums,
      );
      if (majority === null) {
        world.noteGap(notCheckedGap('recover-alone', 'no-intact-majority'));
        recordStallExemption(world, 'no-intact-majority');
      } else this.queue.push(`check {${majority.join(' ')}} recover alone`);
      if (tuningOf(world).hasColdStarts) this.queue.push(coldStart);
    }
  }

  /**
   * Optional first steps: different settings for each node, and a read-only peer. Only at tick 0 of an
   * `everything` run.
   */
  private initialVariation(world: World): GeneratorStep {
    const { words, from } = this.order;
    const hasEverything = words.length === 0 || words.includes('everything');
    if (from > 0 || !hasEverything || this.isBusyPhase) return null;
    const dice = streamsOf(this.seed, 'random run');
    const unlike = diversifyNodes(this.context(world, dice('unlike nodes')));
    const peer = initialReadOnlyPeer(this.context(world, dice('early peer')));
    return peer === null ? unlike : [unlike, peer];
  }

  /**
   * Draws whether to start a second fault before this step. That happens only at a wait, and once in a
   * sequence.
   */
  private overlaps(step: string): boolean {
    const { overlapPercent = 0 } = this.profile;
    // Require two queued steps, because the last one is the wait after the sequence, and no part of it.
    if (overlapPercent === 0 || this.hasOverlapped || this.queue.length < 2) return false;
    if (!OVERLAPPABLE_WAIT.test(step) || !this.overlap.at(this.statements).chance(overlapPercent))
      return false;
    this.hasOverlapped = true;
    this.decisions += 1;
    return true;
  }

  /**
   * Whether `run random until covered` can end: it has reached every coverage point, or no new one for a long
   * time.
   */
  private isCovered(world: World): boolean {
    if (this.order.until !== null || world.coverage === null) return false;
    const covered = SITUATIONS.length - world.coverage.coverage.missing().length;
    if (covered > this.covered) {
      this.covered = covered;
      this.coveredAt = world.now;
    }
    return covered === SITUATIONS.length || world.now - this.coveredAt >= COVERAGE_PLATEAU_TICKS;
  }

  /** Whether faults and requests go on to the run's end. */
  private usesAllTicks(world: World): boolean {
    const { mayIdle = !tuningOf(world).usesAllTicks } = this.order;
    return !mayIdle;
  }

  /** A stepwise run that may idle has about one statement for each of its ticks. */
  private hasEnoughStatements(world: World, until: number): boolean {
    if (this.usesAllTicks(world)) return false;
    return (
      this.profile.pace === 'stepwise' && this.statements >= Math.max(4, until - this.order.from)
    );
  }

  private context(world: World, dice: Dice): GeneratorContext {
    const newValue = (): string => `v${(this.values += 1)}`;
    return { world, dice, profile: this.profile, newValue, missing: this.missing };
  }

  /** Sometimes draws an additional single fault, with no wait after it. */
  private extraFault(world: World): GeneratorStep {
    const { extraFaultPercent = 0, faults } = this.profile;
    if (this.isBusyPhase || !this.extra.at(this.decisions).chance(extraFaultPercent)) return null;
    const singles = faults.filter(
      ([{ name, isSequence }]) =>
        isSequence !== true &&
        name !== 'busy-phases' &&
        canDoFault(world.raft.about, name, world.edition),
    );
    if (singles.length === 0 || world.nodes.every(({ life }) => life.condition === 'absent'))
      return null;
    const { name, choose } = this.extra.weighted(singles);
    const steps = choose(this.context(world, this.extra));
    if (steps !== null && steps !== false && isFaultSupported(world, name, steps))
      this.onFault(name);
    return steps;
  }

  /** The steps of a fault, or of a repair. */
  private fault(world: World): GeneratorStep {
    const { profile, choice } = this;
    const context = this.context(world, this.steps.at(this.decisions));
    if (world.nodes.every(({ life }) => life.condition === 'absent')) return null;
    // The busy phase comes first: it needs a healthy cluster, and some faults leave permanent damage.
    if (this.isBusyPhase && this.openingPhase !== undefined) {
      const [name, phase] = this.openingPhase;
      if (name === 'crashes-in-pauses' && !canDoFault(world.raft.about, name, world.edition))
        return null;
      this.onFault(name);
      this.missing.delete(name);
      this.hasOverlapped = true;
      return phase;
    }
    choice.at(this.decisions);
    if (choice.chance(profile.repairPercent)) {
      const isOfNetwork = choice.chance(50);
      const repair =
        (isOfNetwork && repairNetwork(context)) || repairNodes(context) || repairNetwork(context);
      if (repair) return repair;
    }
    if (profile.faults.length === 0) return null;
    for (let tries = 0; tries < FAULT_DRAW_TRIES; tries += 1) {
      const { name, choose, isSequence } = choice.weighted(profile.faults);
      // Without leases, this kind would only elect a leader.
      if (name === 'strained-leases' && !world.nodes[0].options.leaseReads) continue;
      const hasFreshStarts = profile.freshStartPercent !== undefined;
      const isFresh = hasFreshStarts && isSequence === true && !this.hasOverlapped;
      const steps = isFresh ? withLeaderAndOptionalRepair(context, choose) : choose(context);
      if (steps === null || steps === false) continue;
      if (isFaultSupported(world, name, steps)) this.onFault(name);
      // Redraw an unsupported fault, but keep the last try, so that the report lists it as skipped.
      else if (tuningOf(world).redrawsImpossibleFaults && tries < FAULT_DRAW_TRIES - 1) continue;
      return steps;
    }
    return null;
  }

  /** The time until the next fault. */
  private wait(world: World, until: number): GeneratorStep | number {
    const { profile, time, order } = this;
    time.at(this.decisions);
    if (profile.pace === 'stepwise') {
      if (time.chance(profile.noWaitPercent)) return null;
      if (time.chance(profile.settlePercent)) return 'settle';
      const ticks = time.pick([1, 1, 1, 2, 2, 3, 5, 10, 25, 45]);
      return `tick ${Math.min(ticks, Math.max(1, until - order.from))}`;
    }
    let to = world.now + drawExponentialGap(time, profile.gap);
    if (profile.quiet > 0) {
      const since = (to - order.from) % (profile.quietEvery + profile.quiet);
      if (since >= profile.quietEvery) to += profile.quietEvery + profile.quiet - since;
    }
    return Math.min(to, until);
  }
}

/** The tick in which a wait ends; 0 for any other step. */
function endOfWait(step: string | number, { now }: World): number {
  if (typeof step === 'number') return step;
  const ticks = /^tick (\d+)$/.exec(step)?.[1];
  return ticks === undefined ? 0 : now + Number(ticks);
}

const CAPABILITY_COUNT = Object.keys(CAPABILITIES).length;

/**
 * Whether the implementation supports a drawn fault. Unsupported ones are drawn too, so other draws do not
 * shift.
 */
function isFaultSupported(
  { raft: { about }, edition }: World,
  fault: RandomFault,
  steps: GeneratorStep,
): boolean {
  if (about.can.size === CAPABILITY_COUNT) return true;
  if (!canDoFault(about, fault, edition)) return false;
  return (
    typeof steps !== 'string' ||
    whyGeneratedUnsupported(statementOf(steps).action, about) === undefined
  );
}

/** Notes in the report how many coverage points `run random until covered` has reached. */
function noteCoverage(world: World): void {
  if (world.coverage === null) return;
  const { length } = world.coverage.coverage.missing();
  world.notes.add(`${SITUATIONS.length - length} of ${SITUATIONS.length} coverage points reached`);
}
