// What a diagram is drawn of: a test of a file, or the run of a replay id, as often as it is asked for.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import type { TraceEvent } from '../../../sim/index.ts';
import { type Engine, engineOf, loadModules, type Modules } from '../../system/engine-loader.ts';
import { executeTest } from '../../system/execute.ts';
import { UsageError } from '../../system/exit.ts';
import type { Host } from '../../system/host.ts';
import { chosenTests, listOf } from '../run/load.ts';
import { looksLikeReplayId, openReplayId } from '../replay-id.ts';
import type { DiagramOptions } from './options.ts';

/** A run that can be repeated. */
export interface Subject {
  readonly test: TestCase;
  /** Runs it, and passes on its events as they come. */
  readonly run: (events: (events: readonly TraceEvent[]) => Promise<void>) => Promise<TestResult>;
}

/** The run that was asked for. Errors: a `UsageError` when there is none, or more than one. */
export async function findSubject(
  typed: string,
  options: DiagramOptions,
  host: Host,
): Promise<Subject> {
  const modules = await loadModules(options, host.folder);
  const replayed = subjectOfReplayId(typed, options, modules, host);
  if (replayed !== undefined) return replayed;
  return subjectOfFile(typed, options, engineOf(modules), host);
}

/** The run of a replay id; undefined when the text is none. Errors: a `UsageError` when it is a damaged one. */
function subjectOfReplayId(
  typed: string,
  options: DiagramOptions,
  modules: Modules,
  host: Host,
): Subject | undefined {
  if (!looksLikeReplayId(typed)) return undefined;
  const { spec } = openReplayId(typed, options, modules, host);
  const start = (): InstanceType<Modules['RandomRun']> =>
    new modules.RandomRun(spec, { trace: true, raft: modules.raft });
  const { test } = start();
  const engine: Engine = { ...engineOf(modules), start };
  return subjectOf(engine, test, options.seed, host);
}

async function subjectOfFile(
  typed: string,
  options: DiagramOptions,
  engine: Engine,
  host: Host,
): Promise<Subject> {
  const { tests } = await chosenTests(typed, options.grep, engine, host);
  const [test, ...others] = tests;
  if (others.length === 0) return subjectOf(engine, test, options.seed, host);
  if (options.around === 'failure') return firstFailing(tests, options, engine, host);
  throw new UsageError(
    `${test.file} has ${tests.length} tests, and a diagram is of one`,
    `name it by its line, or by --grep:`,
    ...listOf(tests),
    'or the first that fails: --around failure',
  );
}

async function firstFailing(
  tests: readonly TestCase[],
  { seed }: DiagramOptions,
  engine: Engine,
  host: Host,
): Promise<Subject> {
  for (const test of tests) {
    const subject = subjectOf(engine, test, seed, host);
    const { verdict } = await subject.run(() => Promise.resolve());
    if (verdict !== 'passed') return subject;
  }
  throw new UsageError(
    `none of the ${tests.length} tests fails, so there is no failure to draw`,
    'name one by its line:',
    ...listOf(tests),
  );
}

function subjectOf(engine: Engine, test: TestCase, seed: string, host: Host): Subject {
  const settings = { seed, trace: true };
  return {
    test,
    run: (events) => executeTest(engine, test, settings, host.interrupted, { events }),
  };
}
