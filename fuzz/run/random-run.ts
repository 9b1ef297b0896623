// One random run: a test that ends in `run random`. It is recorded, so that it can be written as a
// scenario that comes to the same hash. On a service, it begins with the state machine alone, and if
// that fails, the test makes the same calls on a cluster of one node.

import {
  uncheckedAsUnsupported,
  implementationOf,
  mergeStrictness,
  parseFile,
  type RandomFault,
  recordedStrictness,
  recordingText,
  type RunOptions,
  strictnessProblems,
  type TestCase,
  type TestResult,
  type TestRun,
  withoutLacks,
} from '../../dsl/index.ts';
import { NEWEST_EDITION, oldCodeMax, type TraceEvent } from '../../sim/index.ts';
import { drawProfile, profileLines } from '../generate/profile.ts';
import { TUNINGS } from '../generate/tuning.ts';
import { profileWithinFaultModel } from '../generate/within-model.ts';
import { GeneratingRunner } from './generating-runner.ts';
import { LonePass, loneTrialText } from './lone-pass.ts';
import { drawingSeedOf, type RunSpec, specText } from './spec.ts';
import { withoutUnreportedFaults } from '../generate/unreported.ts';

export class RandomRun {
  /** The run's definition, including the `failOn`, `waive` and `stage` in effect, which its replay id needs. */
  readonly spec: RunSpec;
  /** The kinds of faults and operations so far. */
  readonly faults = new Set<RandomFault>();
  private readonly options: RunOptions;
  private readonly alone: LonePass | undefined;
  /** Undefined until the pass of the state machine alone has ended, since that decides the test. */
  private started: TestRun | undefined;

  constructor(given: RunSpec, options: RunOptions = {}) {
    const problems = [options, given].flatMap(strictnessProblems);
    if (problems.length > 0) throw new RangeError(problems.join('; '));
    const strictness = recordedStrictness(mergeStrictness(options, given), options.raft?.about);
    const { failOn: _failOn, waive: _waive, stage: _stage, ...rest } = given;
    const spec = { ...rest, ...strictness };
    this.spec = spec;
    this.options = options;
    this.alone = LonePass.of(spec, options);
    if (this.alone === undefined) this.started = this.start();
  }

  get test(): TestCase {
    return this.run.test;
  }

  get ticks(): number {
    return this.started?.ticks ?? 0;
  }

  get seed(): string {
    return this.run.seed;
  }

  get nodes(): number {
    return this.run.nodes;
  }

  /** Runs about so many ticks. Returns whether the run has ended. */
  advance(ticks: number): boolean {
    if (this.started !== undefined || this.alone?.hasEnded !== false)
      return this.run.advance(ticks);
    this.alone.advance();
    return false;
  }

  /** The events since the last call, if the run is traced. The run keeps no copy of them. */
  takeEvents(): readonly TraceEvent[] {
    return this.started?.takeEvents() ?? [];
  }

  /** Ends the run early. */
  interrupt(): void {
    (this.started ??= this.start()).interrupt();
  }

  /** The result. Available only after the run has ended. */
  result(): TestResult {
    const result = this.run.result();
    const { alone } = this;
    if (alone === undefined) return result;
    return { ...result, hash: alone.hash ?? result.hash, service: alone.tally(result.service) };
  }

  /**
   * Everything that happened, as a scenario with the same hash. `comments` are written at the top.
   */
  planText(comments: readonly string[] = []): string {
    if (this.alone?.trial !== undefined)
      return recordingText(this.test, this.run.recording, { comments });
    const { profile, overrides } = this.spec;
    const { world } = this.run.scope;
    const { edition, raft } = world;
    const drawn = withoutUnreportedFaults(
      drawProfile(drawingSeedOf(this.spec), [profile], 1, overrides, edition, raft.about),
      world,
    );
    const lines = profileLines(profileWithinFaultModel(raft.about, edition, drawn, [profile]));
    return recordingText(this.test, this.run.recording, { comments: [...comments, ...lines] });
  }

  private get run(): TestRun {
    while (this.started === undefined && this.alone?.hasEnded === false) this.alone.advance();
    return (this.started ??= this.start());
  }

  private start(): TestRun {
    const { spec, options } = this;
    const runner = new GeneratingRunner(options).forSpec(spec, (fault) => this.faults.add(fault));
    const { trial, failure } = this.alone ?? {};
    if (trial !== undefined) {
      // A failure that the test does not repeat is still a failure.
      const onLastStatement = (): void => {
        if (failure !== undefined) throw failure.error;
      };
      return runner.start(testOf(loneTrialText(spec, trial)), { record: true, onLastStatement });
    }
    const about = implementationOf({
      ...options,
      ...recordedStrictness(spec, options.raft?.about),
    });
    const test = testOf(specText(spec, about, oldCodeMax(options)));
    const { fitsTimeouts } = TUNINGS[spec.edition ?? NEWEST_EDITION];
    const fitting = about === undefined ? test : withoutLacks(test, about, fitsTimeouts);
    const run = runner.start(fitting, { record: true });
    const { world } = run.scope;
    if (options.raft !== undefined) {
      for (const gap of uncheckedAsUnsupported(test, world.raft.about, fitsTimeouts))
        world.noteGap(gap);
    }
    return run;
  }
}

function testOf(text: string): TestCase {
  const { tests, diagnostics } = parseFile('random run', text, { read: () => undefined });
  const [test] = tests;
  if (test === undefined || diagnostics.length > 0) {
    throw new Error(`a random run starts with an error: ${diagnostics[0]?.message ?? text}`);
  }
  return test;
}
