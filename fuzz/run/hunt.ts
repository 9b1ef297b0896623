// Searches for a planted bug: makes random runs until one fails with the bug and passes without it. Neither
// the search nor the generator knows which bug is planted.

import type { TestResult } from '../../dsl/index.ts';
import {
  answersTo,
  type EditionName,
  findProperty,
  type PropertyId,
  type Strictness,
} from '../../sim/index.ts';
import type { RandomRun } from './random-run.ts';
import type { RunSpec } from './spec.ts';

/** The exports of `fuzz/index.ts` that the search uses. They may come from a build with a planted bug. */
export interface HuntEngine {
  readonly RandomRun: typeof RandomRun;
}

export interface HuntOptions extends Strictness {
  /** The prefix of the runs' seeds, `<seed>.0`, `<seed>.1`, …. It may have letters, digits, `.`, `_` and `-`. */
  readonly seed: string;
  /**
   * The engine without the bug, on which a failed run must pass. If it is given, the built-in Raft's
   * assertions do not end a run, so the run can go on to violate a property. Otherwise, every failed run
   * counts.
   */
  readonly clean?: HuntEngine;
  /** Whether a failed assertion of the built-in Raft ends a run even if `clean` is given. */
  readonly assertions?: boolean;
  /** The number of the first run. Default 0. */
  readonly first?: number;
  /** The edition of the runs. Default: the newest. */
  readonly edition?: EditionName;
}

/** A run that failed. */
export interface RunFailure {
  readonly spec: RunSpec;
  /** The violated property; null when the simulator itself failed. */
  readonly property: PropertyId | null;
  readonly message: string;
}

/** A run that shows the bug. */
export interface Find extends RunFailure {
  /** The run as a scenario. */
  readonly plan: string;
}

/** A failed run, repeated on the engine without the planted bug. */
interface CleanRun {
  readonly run: RandomRun;
  readonly isLenient: boolean;
}

/** A run that takes more ticks than this is ended. Most take less than a tenth. */
const RUN_TICKS_MAX = 100_000;

/**
 * Looks for a run that shows the bug. Call `advance` until it returns true, or as long as you like.
 * The same engines and seed lead to the same run, however the ticks are divided into calls.
 */
export class Hunt {
  /** Runs started so far, without those on the clean engine. */
  runs = 0;
  /** Simulated ticks so far, without those on the clean engine. */
  ticks = 0;
  /** The run that shows the bug, once there is one. */
  find: Find | null = null;
  /** Runs that also fail on the clean engine, which shows a bug in Whitewater itself. */
  readonly falseAlarms: RunFailure[] = [];
  private readonly engine: HuntEngine;
  private readonly options: HuntOptions;
  private run: RandomRun;
  /** The run on the clean engine, while there is one. */
  private cleanRun: CleanRun | null = null;

  constructor(engine: HuntEngine, options: HuntOptions) {
    this.engine = engine;
    this.options = options;
    this.run = this.start();
  }

  /** Runs about so many ticks. Returns whether the bug has been found. */
  advance(ticks: number): boolean {
    if (this.find !== null) return true;
    if (this.cleanRun === null) this.advanceRun(ticks);
    else this.advanceCleanRun(this.cleanRun, ticks);
    return this.find !== null;
  }

  private advanceRun(ticks: number): void {
    const { run } = this;
    const before = run.ticks;
    const hasEnded = advanceToEnd(run, ticks);
    this.ticks += run.ticks - before;
    if (!hasEnded) return;
    if (!hasFailed(run.result())) this.run = this.start();
    else if (this.options.clean === undefined) this.take();
    else this.cleanRun = this.startClean(this.options.assertions !== true);
  }

  private advanceCleanRun({ run, isLenient }: CleanRun, ticks: number): void {
    if (!advanceToEnd(run, ticks)) return;
    const result = run.result();
    this.cleanRun = null;
    const isTwin = isLenient || this.options.assertions === true;
    if (isTwin && result.verdict === 'passed') this.take();
    // The run also fails without the bug. Repeat it with assertions on, and count a false alarm only if that
    // fails too.
    else if (isLenient) this.cleanRun = this.startClean(false);
    else {
      if (hasFailed(result)) this.falseAlarms.push(failureOf(run.spec, result));
      this.run = this.start();
    }
  }

  private startClean(isLenient: boolean): CleanRun | null {
    const { clean } = this.options;
    if (clean === undefined) return null;
    // eslint-disable-next-line no-restricted-syntax -- The caller names the build by its exports.
    return { run: new clean.RandomRun(this.run.spec, { lenient: isLenient }), isLenient };
  }

  private take(): void {
    const { run } = this;
    this.find = { ...failureOf(run.spec, run.result()), plan: run.planText() };
  }

  private start(): RandomRun {
    const { seed, first = 0, clean, assertions = false, edition } = this.options;
    const spec = {
      seed: `${seed}.${first + this.runs}`,
      profile: 'everything',
      overrides: {},
      ...(edition !== undefined && { edition }),
    } as const;
    this.runs += 1;
    const { failOn, waive, stage } = this.options;
    const lenient = clean !== undefined && !assertions;
    // eslint-disable-next-line no-restricted-syntax -- The caller names the build by its exports.
    return new this.engine.RandomRun(spec, { lenient, failOn, waive, stage });
  }
}

/** Whether a violated property is the wanted one, or one that is violated in its place. */
export function isViolationOf(property: PropertyId | null, wanted: PropertyId): boolean {
  return property !== null && answersTo(property, wanted);
}

function advanceToEnd(run: RandomRun, ticks: number): boolean {
  if (run.advance(ticks)) return true;
  if (run.ticks < RUN_TICKS_MAX) return false;
  run.interrupt();
  return true;
}

function hasFailed({ verdict }: TestResult): boolean {
  return verdict !== 'passed' && verdict !== 'skipped' && verdict !== 'interrupted';
}

function failureOf(spec: RunSpec, { failure }: TestResult): RunFailure {
  const name = failure?.property?.name;
  const property = name === undefined ? null : (findProperty(name)?.id ?? null);
  return { spec, property, message: failure?.message ?? '' };
}
