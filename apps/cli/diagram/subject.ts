// Finds the run that `diagram` draws: a test in a file, or the run of a replay id.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { changedRunNotes } from '../../../dsl/migrations/index.ts';
import type { TraceEvent } from '../../../sim/index.ts';
import { type Engine, loadEngine } from '../../engine/load.ts';
import { executeTest, runToVerdict } from '../../system/runs/execute.ts';
import { UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { loadSelectedTests, testListLines } from '../shared/session/load.ts';
import { looksLikeReplayId } from '../shared/common/replay-id.ts';
import { resolveReplayId } from '../shared/common/resolve-replay-id.ts';
import type { DiagramOptions } from './options.ts';

/** The test that a diagram draws. Every call of `run` produces the same events. */
export interface TestToDraw {
  readonly test: TestCase;
  /** Runs the test, and calls `events` with each batch of trace events. */
  readonly run: (events: (events: readonly TraceEvent[]) => Promise<void>) => Promise<TestResult>;
}

/**
 * Finds the test to draw, given a file or a replay id. Throws a `UsageError` unless the argument
 * and the options select exactly one test.
 */
export async function findTestToDraw(
  typed: string,
  options: DiagramOptions,
  host: CommandHost,
): Promise<TestToDraw> {
  const engine = await loadEngine(options, host.folder);
  const replayed = testToDrawFromReplayId(typed, options, engine, host);
  if (replayed !== undefined) return replayed;
  const subject = await testToDrawFromFile(typed, options, engine, host);
  for (const note of changedRunNotes(subject.test, engine.raft === undefined))
    host.err.write(`note: ${note}\n`);
  return subject;
}

/**
 * The run of a replay id, or undefined if the text is not a replay id. Throws a `UsageError` if the
 * id is damaged.
 */
function testToDrawFromReplayId(
  typed: string,
  options: DiagramOptions,
  engine: Engine,
  host: CommandHost,
): TestToDraw | undefined {
  if (!looksLikeReplayId(typed)) return undefined;
  const { spec, compare } = resolveReplayId(typed, options, engine, host);
  const { test } = engine.runner.startRandom(spec);
  const run: TestToDraw['run'] = async (events) => {
    const started = engine.runner.startRandom(spec, { trace: true });
    const result = await runToVerdict(engine, started, host.interrupted, { events });
    if (result.verdict !== 'interrupted') compare(result.hash);
    return result;
  };
  return { test, run };
}

async function testToDrawFromFile(
  typed: string,
  options: DiagramOptions,
  engine: Engine,
  host: CommandHost,
): Promise<TestToDraw> {
  const { tests } = await loadSelectedTests(typed, options.grep, engine, host);
  const [test, ...others] = tests;
  if (others.length === 0) return createTestToDraw(engine, test, options.seed, host);
  if (options.around === 'failure') return findFirstFailingTest(tests, options, engine, host);
  throw new UsageError(
    `${test.file} has ${tests.length} tests, and a diagram is of one`,
    `name it by its line, or by --grep:`,
    ...testListLines(tests),
    'or the first that fails: --around failure',
  );
}

async function findFirstFailingTest(
  tests: readonly TestCase[],
  { seed }: DiagramOptions,
  engine: Engine,
  host: CommandHost,
): Promise<TestToDraw> {
  for (const test of tests) {
    const subject = createTestToDraw(engine, test, seed, host);
    const { verdict } = await subject.run(() => Promise.resolve());
    if (verdict !== 'passed') return subject;
  }
  throw new UsageError(
    `none of the ${tests.length} tests fails, so there is no failure to draw`,
    'name one by its line:',
    ...testListLines(tests),
  );
}

function createTestToDraw(
  engine: Engine,
  test: TestCase,
  seed: string,
  host: CommandHost,
): TestToDraw {
  const settings = { seed, trace: true, runsOnce: true };
  return {
    test,
    run: (events) => executeTest(engine, test, settings, host.interrupted, { events }),
  };
}
