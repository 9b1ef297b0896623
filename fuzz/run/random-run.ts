// One random run: a test that ends in `run random`. It is recorded, so that it can be written as a
// scenario that comes to the same hash.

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
import { NEWEST_EDITION, type TraceEvent } from '../../sim/index.ts';
import { drawProfile, profileLines } from '../generate/profile.ts';
import { TUNINGS } from '../generate/tuning.ts';
import { profileWithinFaultModel } from '../generate/within-model.ts';
import { GeneratingRunner } from './generating-runner.ts';
import { drawingSeedOf, type RunSpec, specText } from './spec.ts';
import { withoutUnreportedFaults } from '../generate/unreported.ts';

export class RandomRun {
  /** The run's definition, including the `failOn`, `waive` and `stage` in effect, which its replay id needs. */
  readonly spec: RunSpec;
  readonly test: TestCase;
  /** The kinds of faults and operations so far. */
  readonly faults = new Set<RandomFault>();
  private readonly run: TestRun;

  constructor(given: RunSpec, options: RunOptions = {}) {
    const problems = [options, given].flatMap(strictnessProblems);
    if (problems.length > 0) throw new RangeError(problems.join('; '));
    const strictness = recordedStrictness(mergeStrictness(options, given), options.raft?.about);
    const { failOn: _failOn, waive: _waive, stage: _stage, ...rest } = given;
    const spec = { ...rest, ...strictness };
    this.spec = spec;
    const about = implementationOf({ ...options, ...strictness });
    const test = testOf(specText(spec, about));
    const { fitsTimeouts } = TUNINGS[spec.edition ?? NEWEST_EDITION];
    this.test = about === undefined ? test : withoutLacks(test, about, fitsTimeouts);
    const runner = new GeneratingRunner(options).forSpec(spec, (fault) => this.faults.add(fault));
    this.run = runner.start(this.test, { record: true });
    const { world } = this.run.scope;
    if (options.raft !== undefined) {
      for (const gap of uncheckedAsUnsupported(test, world.raft.about, fitsTimeouts))
        world.noteGap(gap);
    }
  }

  get ticks(): number {
    return this.run.ticks;
  }

  get seed(): string {
    return this.run.seed;
  }

  get nodes(): number {
    return this.run.nodes;
  }

  /** Runs about so many ticks. Returns whether the run has ended. */
  advance(ticks: number): boolean {
    return this.run.advance(ticks);
  }

  /** The events since the last call, if the run is traced. The run keeps no copy of them. */
  takeEvents(): readonly TraceEvent[] {
    return this.run.takeEvents();
  }

  /** Ends the run early. */
  interrupt(): void {
    this.run.interrupt();
  }

  /** The result. Available only after the run has ended. */
  result(): TestResult {
    return this.run.result();
  }

  /**
   * Everything that happened, as a scenario with the same hash. `comments` are written at the top.
   */
  planText(comments: readonly string[] = []): string {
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
}

function testOf(text: string): TestCase {
  const { tests, diagnostics } = parseFile('random run', text, { read: () => undefined });
  const [test] = tests;
  if (test === undefined || diagnostics.length > 0) {
    throw new Error(`a random run starts with an error: ${diagnostics[0]?.message ?? text}`);
  }
  return test;
}
