// One run of a test without its assertions, which shows the injection points at which a fault can be added.

import {
  missingFeaturesFor,
  parseFile,
  reachableStatements,
  recordingText,
  type Runner,
  type RunOptions,
  type TestCase,
  type TestResult,
  type TestRun,
  TRACED_TICKS_MAX,
} from '../../dsl/index.ts';
import { faults, grouped } from '../../sim/index.ts';
import { streamsOf } from '../generate/dice.ts';
import type { RecordedScript } from '../scenario/index.ts';
import { isAssertion, withoutAssertion } from './assertions.ts';
import { type AddedFault, FaultFinder } from './faults.ts';
import { pausePoints } from './pauses.ts';
import { distinctSteps } from './steps.ts';
import { Timeline } from './timeline.ts';

/** One step of one node, and the faults that can hit it. */
export interface InjectionPoint {
  /** A summary of the step, by which similar injection points are grouped. */
  readonly kind: string;
  readonly faults: readonly AddedFault[];
}

/**
 * The injection points at which faults can be added to a test, as plain data. `failed` means that, even with no added
 * fault, the test violates a rule or its adapter hangs.
 */
export type FaultSurvey =
  | {
      readonly outcome: 'passed' | 'failed';
      readonly script: RecordedScript;
      /** In a test that failed, the injection points up to its failure. */
      readonly points: readonly InjectionPoint[];
    }
  | { readonly outcome: 'skipped'; readonly reason: string };

/** Runs a test once to find where faults can be added. Call `advance` until it returns true, then `survey`. */
export class FaultSurveyRun {
  private readonly test: TestCase;
  private readonly run: TestRun;
  private readonly timeline: Timeline;
  private readonly obstacle: string | undefined;
  /** The indexes of the recorded statements whose wait has timed out. */
  private readonly timedOut = new Set<number>();
  private course: ReturnType<Timeline['end']> | undefined;

  constructor(runner: Runner, test: TestCase, options: RunOptions) {
    const statements = reachableStatements(test.statements, test.define);
    this.test = test;
    this.run = runner.start(test, {
      ...options,
      plan: true,
      record: true,
      trace: true,
      without: new Set(statements.filter(isAssertion)),
      onStatement: ({ statement, isInside }) => {
        if (isInside !== true) this.timeline.beforeStatement(statement);
      },
      onFailedWait: () => this.timedOut.add(this.run.recording.statements.length - 1),
      onLastStatement: () => (this.course = this.timeline.end()),
    });
    const { world } = this.run.scope;
    this.timeline = new Timeline(world, this.run.recording.statements);
    world.listen(this.timeline);
    const lack = missingFeaturesFor(test, world.raft.about, test.plan).next().value;
    this.obstacle = whyNoVariants(test, statements) ?? lack?.reason;
  }

  get ticks(): number {
    return this.run.ticks;
  }

  /** Runs about so many ticks. Returns whether the run has ended. */
  advance(ticks: number): boolean {
    return this.obstacle !== undefined || this.isTooLong || this.run.advance(ticks);
  }

  /** The result of the run without assertions. */
  result(): TestResult {
    return this.run.result();
  }

  survey(): FaultSurvey {
    const { verdict, skipped, failure, seed } = this.result();
    const tooLong = this.isTooLong ? `it takes more than ${grouped(TRACED_TICKS_MAX)} ticks` : null;
    const broken = verdict === 'failed' ? failure?.message : undefined;
    const reason = this.obstacle ?? tooLong ?? skipped?.reason ?? broken;
    if (reason !== undefined) return { outcome: 'skipped', reason };
    const { stretches, beginnings } = this.course ?? this.timeline.end();
    const script = this.scriptOf(beginnings);
    const text = [script.head, ...script.statements.flatMap(({ lines }) => lines)].join('\n');
    const error = parseFile('', text).diagnostics.find(({ severity }) => severity === 'error');
    if (error !== undefined)
      return { outcome: 'skipped', reason: `its run cannot be written down: ${error.message}` };
    const dice = streamsOf(seed, 'variants')('times');
    const finder = new FaultFinder(stretches, this.run.scope.world, dice);
    const points = [
      ...distinctSteps(stretches)
        .map((step) => ({ kind: step.kind, faults: finder.faultsAt(step) }))
        .filter((point) => point.faults.length > 0),
      ...pausePoints(beginnings, this.run.scope.world, streamsOf(seed, 'variants')('pauses')),
    ];
    if (verdict !== 'passed') return { outcome: 'failed', script, points };
    if (points.length > 0) return { outcome: 'passed', script, points };
    return { outcome: 'skipped', reason: 'no node does anything before its last statement ends' };
  }

  private get isTooLong(): boolean {
    return this.course === undefined && this.run.ticks > TRACED_TICKS_MAX;
  }

  private scriptOf(beginnings: readonly number[]): RecordedScript {
    const { test, run } = this;
    const { recording } = run;
    // Extend each wait by enough for the longest added fault, and an election after it.
    const slack = 2 * faults.electionRound(run.scope.world);
    const statements = beginnings.map((tick, at) => {
      const statement = recording.statements.at(at);
      if (statement === undefined)
        return { lines: test.convergence ? [] : ['no convergence'], tick };
      const course = { ticks: beginnings[at + 1] - tick, slack: this.timedOut.has(at) ? 0 : slack };
      return { lines: withoutAssertion(statement, course), tick };
    });
    return {
      place: `${test.file}:${test.line}`,
      head: recordingText({ ...test, convergence: true }, { ...recording, statements: [] }).trim(),
      staysInModel: run.scope.world.notes.departures.length === 0,
      statements,
    };
  }
}

function whyNoVariants(test: TestCase, statements: TestCase['statements']): string | undefined {
  if (test.expectedViolation !== null) return 'it expects a violation';
  if (statements.some(({ action }) => action.kind === 'explore'))
    return 'it has `explore`, which makes many runs';
  return undefined;
}
