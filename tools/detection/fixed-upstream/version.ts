// One version of a library, searched with the tests of `suite` and the default runs of `fuzz`. They run in this process, because
// after a failure those commands verify the whole list of known bugs, which takes far longer on an old version than the search.

import { join, relative, resolve } from 'node:path';
import { loadEngine, type Engine } from '../../../apps/engine/load.ts';
import { UsageError } from '../../../apps/system/common/exit.ts';
import type { RandomProfile, TestResult } from '../../../dsl/index.ts';
import { bugIdOf, type EditionName } from '../../../sim/index.ts';
import { shellQuoted } from '../../../apps/command-line/index.ts';
import {
  randomTrials,
  readScenario,
  type RunnableTrial,
  runTrial,
  suiteTrials,
  testTrial,
} from '../shared/trials.ts';
import type { Failure, Trial } from './search.ts';

export interface Surroundings {
  readonly root: string;
  /** The list of known bugs. */
  readonly known: string;
  /** Rules that are off. */
  readonly waive: readonly string[];
  readonly profile: RandomProfile;
  readonly signal: AbortSignal;
}

/** Random runs, perhaps after the suite. */
export interface Search {
  readonly hasSuite: boolean;
  readonly runs: number;
  readonly seed: string;
  readonly edition: EditionName;
}

interface Attempt extends RunnableTrial {
  readonly trial: Trial;
}

const SANITY = 'tools/detection/fixed-upstream/sanity.raft';
/** A fuzz session reports only the first run of each bug, which may fail on the fixed version too. So many runs are one session. */
const SESSION_RUNS = 200;
const FAILED: readonly TestResult['verdict'][] = ['failed', 'violated', 'stalled', 'broken'];

export class Version {
  /** Such as `etcd 3.6.0`. */
  readonly name: string;
  private readonly adapter: string;
  private readonly surroundings: Surroundings;

  constructor(name: string, adapter: string, surroundings: Surroundings) {
    this.name = name;
    this.adapter = adapter;
    this.surroundings = surroundings;
  }

  /** An adapter that does not fit its library fails everything, which must not pass for a catch. Errors: a `UsageError`. */
  async checkSanity(version: string): Promise<void> {
    const { root, signal } = this.surroundings;
    using engine = await this.open({ hasList: false });
    const reported = engine.raft?.about.version;
    if (reported?.replace(/\+local$/, '') !== version)
      throw new UsageError(`the adapter for ${this.name} reports version ${String(reported)}`);
    const [test] = readScenario(SANITY, engine, root).tests;
    const { verdict, failure } = await runTrial(testTrial(test, root), engine, signal);
    if (verdict === 'passed') return;
    throw new UsageError(
      `${this.name} fails without any fault: ${failure?.message ?? 'the test did not run'}`,
      `whitewater run ${SANITY} --adapter ${this.adapter}`,
    );
  }

  async run(file: string): Promise<{ failures: Failure[]; passed: number; tests: number }> {
    const { root, signal } = this.surroundings;
    using engine = await this.open();
    const { tests } = readScenario(file, engine, root);
    const failures: Failure[] = [];
    let passed = 0;
    for (const test of tests) {
      const { verdict, failure, isAccepted } = await runTrial(
        testTrial(test, root),
        engine,
        signal,
      );
      if (verdict === 'passed') passed += 1;
      else if (failure !== undefined && !isAccepted)
        failures.push({ ...failure, trial: { scenario: file, test: test.name } });
    }
    return { failures, passed, tests: tests.length };
  }

  /** What to type for the same run. */
  commandFor(file: string): string {
    const { root, known, waive } = this.surroundings;
    const words = [
      ...['run', relative(root, file), '--verbose', '--known', known],
      ...waive.flatMap((rule) => ['--waive', rule]),
      ...['--adapter', this.adapter],
    ];
    return `node bin/whitewater.js ${words.map(shellQuoted).join(' ')}`;
  }

  async *failures(search: Search): AsyncGenerator<Failure> {
    using engine = await this.open();
    const reported = new Set<string>();
    for (const attempt of this.attempts(search, engine)) {
      const { trial } = attempt;
      const result = await runTrial(attempt, engine, this.surroundings.signal);
      if (!FAILED.includes(result.verdict) || result.isAccepted) continue;
      const { finding, message = '' } = result.failure ?? {};
      if ('run' in trial && finding !== undefined) {
        const key = `${Math.trunc(trial.run / SESSION_RUNS)} ${bugIdOf(finding)}`;
        if (reported.has(key)) continue;
        reported.add(key);
      }
      yield { trial, finding, message };
    }
  }

  /** A trial that ends at a known bug has not passed, because it may have ended before the bug. */
  async passes(trial: Trial, search: Search): Promise<boolean> {
    using engine = await this.open();
    const wanted = JSON.stringify(trial);
    const same = this.attempts(search, engine).find((one) => JSON.stringify(one.trial) === wanted);
    const result = same && (await runTrial(same, engine, this.surroundings.signal));
    return result?.verdict === 'passed';
  }

  private attempts({ hasSuite, ...session }: Search, engine: Engine): Attempt[] {
    const { root, profile } = this.surroundings;
    const tests = [...(hasSuite ? suiteTrials(engine, root) : [])].map(([test, attempt]) => {
      const scenario = relative(join(root, 'scenarios'), attempt.path ?? '');
      return { ...attempt, trial: { scenario, test } };
    });
    const runs = [...randomTrials({ ...session, profile }).values()].map((attempt, run) => ({
      ...attempt,
      trial: { seed: session.seed, run },
    }));
    return [...tests, ...runs];
  }

  /** Errors: a `UsageError` if the adapter does not start. */
  private async open({ hasList = true } = {}): Promise<Engine> {
    const { root, known, waive } = this.surroundings;
    const adapter = shellQuoted(resolve(root, this.adapter));
    try {
      const list = hasList && { known, verifiesLater: true };
      return await loadEngine({ adapter, waive, ...list }, root);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      throw new UsageError(`cannot test ${this.name}: ${error.message}`, ...error.hint);
    }
  }
}
