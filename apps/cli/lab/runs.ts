// The source of `lab`: the tests of the suite, the extra scenarios, and the random runs.

import { join } from 'node:path';
import {
  excludedFaultOf,
  missingFeaturesFor,
  parseFile,
  reachableStatements,
  recordingText,
  type TestCase,
} from '../../../dsl/index.ts';
import { pauseScenario } from '../../../fuzz/index.ts';
import { type Implementation, isOutsideFaultModel, NEWEST_EDITION } from '../../../sim/index.ts';
import type { Engine } from '../../engine/load.ts';
import { collectFiles } from '../../system/files/collect.ts';
import { packageRoot } from '../../system/common/version.ts';
import { loadFile } from '../shared/session/load.ts';
import type { MadeRun, OnceOrder } from '../shared/session/once.ts';
import { fromCloneableTest, toCloneableTest } from '../shared/session/run-order.ts';
import { isInSuite } from '../shared/suite/score.ts';
import { EXTRA_LAB_SCENARIOS } from './drills.ts';

export interface PlannedRun extends OnceOrder {
  /** The test, if it is one of the suite. */
  readonly ofSuite?: TestCase;
}

/**
 * The kinds of statement that only assert. They are dropped when a run is saved as a scenario: they
 * do not affect the run, and outside the suite a failed assertion would end the run early.
 */
const ASSERTION_STATEMENT_KINDS = ['check', 'always', 'never', 'show'];

export class LabRuns {
  private readonly about: Implementation;

  constructor(about: Implementation) {
    this.about = about;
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
    const { about } = this;
    const kinds = (about.places ?? []).length > 0 ? 2 : 1;
    for (let done = 0; done < runs; done += 1) {
      const index = Math.floor(done / kinds);
      yield done % kinds === 0
        ? this.ofSeed(`${seed}.${index}`)
        : this.ofTest(parseFile('pauses.raft', pauseScenario(seed, index, about)).tests[0], seed);
    }
  }

  ofTest(test: TestCase, seed: string, plan = false): PlannedRun {
    const options = { seed, plan, record: true, staysInModel: true };
    return { run: { test: toCloneableTest(test) }, options };
  }

  /** Whether a test needs only the course's fault model and the parts that are tested. */
  canRun(test: TestCase): boolean {
    const { about } = this;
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
    const spec = { seed, overrides: {}, edition: NEWEST_EDITION, profile: 'everything' } as const;
    return { run: { spec }, options: { record: true } };
  }
}

/** A scenario that reproduces a run, without one of its lines. */
export function scenarioTextOf(
  { run }: PlannedRun,
  { recording, plan = '' }: MadeRun,
  withoutLine?: number,
): string {
  if (!('test' in run) || recording === undefined) return plan;
  const statements = recording.statements.filter(
    ({ action, span }) =>
      !ASSERTION_STATEMENT_KINDS.includes(action.kind) && span.line !== withoutLine,
  );
  return recordingText(fromCloneableTest(run.test), { ...recording, statements });
}
