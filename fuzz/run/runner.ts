// The runner of the layers above `dsl`. It can draw the statements of `run random`, and also starts the runs that
// are not one written test: random runs, surveys, shrinking, and the sessions of the REPL and the API.

import {
  Attempt,
  parseFile,
  printStatements,
  type RunOptions,
  Session,
  type SessionSettings,
  type TestCase,
  TestRun,
} from '../../dsl/index.ts';
import type { ShrinkOptions } from '../shrink/options.ts';
import { Shrinker } from '../shrink/shrinker.ts';
import { FaultSurveyRun } from '../variants/survey.ts';
import { GeneratingRunner } from './generating-runner.ts';
import { RandomRun } from './random-run.ts';
import type { RunSpec } from './spec.ts';

export class FuzzRunner extends GeneratingRunner {
  startRandom(spec: RunSpec, options: RunOptions = {}): RandomRun {
    return new RandomRun(spec, this.optionsFor(undefined, options));
  }

  /** Starts a random run whose failure a second run must confirm. */
  attemptRandom(spec: RunSpec, options: RunOptions = {}): Attempt<RandomRun> {
    return new Attempt((each) => this.startRandom(spec, each), this.optionsFor(undefined, options));
  }

  /** Starts the run that finds where faults can be added to a test. */
  startSurvey(test: TestCase, options: RunOptions = {}): FaultSurveyRun {
    return new FaultSurveyRun(this, test, options);
  }

  /** Begins to shrink a failing scenario. Errors: throws if the text has mistakes or no such test. */
  startShrinker(text: string, options: ShrinkOptions = {}): Shrinker {
    const { raft, known, failOn, waive, stage } = this.optionsFor(undefined);
    const all = { raft, known, failOn, waive, stage, ...options, runner: this };
    return new Shrinker({ parseFile, printStatements, TestRun }, text, all);
  }

  /** Starts a session, which takes its statements one by one. */
  startSession(settings: SessionSettings): Session {
    return new Session({ ...this.optionsFor(undefined), ...settings });
  }
}
