// The runs of `lab`: the tests of the suite, the extra scenarios, and the random runs.

import { join } from 'node:path';
import {
  excludedFaultOf,
  missingFeaturesFor,
  parseFile,
  reachableStatements,
  recordingText,
  type TestCase,
  type TestRun,
} from '../../../dsl/index.ts';
import { FuzzRunner, pauseScenario } from '../../../fuzz/index.ts';
import { isOutsideFaultModel, NEWEST_EDITION, type RaftFactory } from '../../../sim/index.ts';
import type { Engine, RunningTest } from '../../system/engine-loader.ts';
import { collectFiles } from '../../system/files/collect.ts';
import { packageRoot } from '../../system/version.ts';
import { loadFile } from '../run/load.ts';
import { isInSuite } from '../suite/score.ts';
import { EXTRA_LAB_SCENARIOS } from './drills.ts';

/** A run that can be started more than once. */
export interface PlannedRun {
  start(): StartedRun;
  /** The test, if it is one of the suite. */
  readonly ofSuite?: TestCase;
}

export interface StartedRun {
  readonly run: RunningTest;
  /** Returns a scenario that reproduces the run, without one of its lines. Call it after the run has ended. */
  readonly text: (withoutLine?: number) => string;
}

/**
 * The kinds of statement that only assert. They are dropped when a run is saved as a scenario: they
 * do not affect the run, and outside the suite a failed assertion would end the run early.
 */
const ASSERTION_STATEMENT_KINDS = ['check', 'always', 'never', 'show'];

export class LabRuns {
  private readonly raft: RaftFactory;
  private readonly runner: FuzzRunner;

  constructor(raft: RaftFactory) {
    this.raft = raft;
    this.runner = new FuzzRunner({ raft, failOn: 'act' });
  }

  async ofSuite(engine: Engine, folder: string, seed: string): Promise<PlannedRun[]> {
    const files = await collectFiles([join(packageRoot(), 'scenarios')], folder);
    return files
      .map((file) => loadFile(engine, file, folder))
      .flatMap((read) => (read.ok ? read.loaded.parsed.tests : []))
      .filter((test) => isInSuite(test) && this.canRun(test))
      .map((test) => ({
        ...this.ofTest({ ...test, suite: { knownLines: [] } }, seed),
        ofSuite: test,
      }));
  }

  ofExtraScenarios(seed: string): PlannedRun[] {
    return EXTRA_LAB_SCENARIOS.flatMap((text) => parseFile('drill.raft', text).tests)
      .filter((test) => this.canRun(test))
      .map((test) => this.ofTest(test, seed, true));
  }

  /**
   * The random runs. If the adapter can pause goroutines, every second run is a short scenario with
   * pauses. The others are the runs of `whitewater fuzz`.
   */
  *random(seed: string, runs: number): Generator<PlannedRun> {
    const { about } = this.raft;
    const kinds = (about.places ?? []).length > 0 ? 2 : 1;
    for (let done = 0; done < runs; done += 1) {
      const index = Math.floor(done / kinds);
      yield done % kinds === 0
        ? this.ofSeed(`${seed}.${index}`)
        : this.ofTest(parseFile('pauses.raft', pauseScenario(seed, index, about)).tests[0], seed);
    }
  }

  ofTest(test: TestCase, seed: string, plan = false): PlannedRun {
    return {
      start: () => {
        const run = this.runner.start(test, { seed, plan, record: true, staysInModel: true });
        return { run, text: (withoutLine) => recordedScenarioText(test, run, withoutLine) };
      },
    };
  }

  /** Whether a test needs only the course's fault model and the parts that are tested. */
  canRun(test: TestCase): boolean {
    const { about } = this.raft;
    const hasLogs = test.cluster.options.some(({ kind }) => kind === 'logs');
    return (
      test.expectedViolation === null &&
      !(hasLogs && isOutsideFaultModel(about, 'crashes')) &&
      missingFeaturesFor(test, about, test.plan).next().done === true &&
      reachableStatements(test.statements, test.define).every(
        ({ action }) => !excludedFaultOf(action, about),
      )
    );
  }

  private ofSeed(seed: string): PlannedRun {
    return {
      start: () => {
        const run = this.runner.startRandom({
          seed,
          overrides: {},
          edition: NEWEST_EDITION,
          profile: 'everything',
        });
        return { run, text: () => run.planText() };
      },
    };
  }
}

function recordedScenarioText(
  test: TestCase,
  { recording }: TestRun,
  withoutLine?: number,
): string {
  const statements = recording.statements.filter(
    ({ action, span }) =>
      !ASSERTION_STATEMENT_KINDS.includes(action.kind) && span.line !== withoutLine,
  );
  return recordingText(test, { ...recording, statements });
}
