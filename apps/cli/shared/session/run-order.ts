// What a source yields: one run, as data that can go to a thread. `startRun` starts it on any thread.

import {
  reachableStatements,
  type RandomFault,
  type Recording,
  type RunOptions,
  type TestCase,
  type TestResult,
} from '../../../../dsl/index.ts';
import { NOT_REACHED, type RunSpec, type Variant } from '../../../../fuzz/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { RunningTest } from '../../../system/runs/engine.ts';
import { plantedBugComments } from '../../../bugs/failures/remarks.ts';

/** A written test, a random run, or a test with one added fault. */
export type RunOrder =
  { readonly test: CloneableTest } | { readonly spec: RunSpec } | { readonly variant: Variant };

/** A parsed test without functions, so that a thread need not read its file again. */
export interface CloneableTest extends Omit<TestCase, 'define'> {
  /** The `define` blocks that the test calls, by name. */
  readonly definitions: ReadonlyMap<string, ReturnType<TestCase['define']>>;
}

export function toCloneableTest({ define, ...test }: TestCase): CloneableTest {
  const called = reachableStatements(test.statements, define).flatMap(({ action }) =>
    action.kind === 'call' ? action.name.text : [],
  );
  return { ...test, definitions: new Map(called.map((name) => [name, define(name)])) };
}

export function fromCloneableTest({ definitions, ...test }: CloneableTest): TestCase {
  return { ...test, define: (name) => definitions.get(name) };
}

/** A run in progress, whatever its kind. */
export interface StartedRun {
  readonly run: RunningTest;
  /** The result, once the run has ended. */
  result(): TestResult;
  /** The run as a scenario. A random run gets `comments` at the top. Absent for a written test. */
  readonly planText?: (comments?: readonly string[]) => string;
  /** For a written test with the option `record`: the statements that were carried out. */
  readonly recording?: () => Recording;
  /** For a random run: the kinds of its faults and operations. */
  readonly faults?: ReadonlySet<RandomFault>;
}

export function startRun(engine: Engine, order: RunOrder, options: RunOptions = {}): StartedRun {
  if ('variant' in order) return startVariant(engine, order.variant, options);
  if ('spec' in order) {
    const run = engine.runner.startRandom(order.spec, options);
    const planText: StartedRun['planText'] = (comments) => run.planText(comments);
    return { run, result: () => run.result(), planText, faults: run.faults };
  }
  const run = engine.runner.start(fromCloneableTest(order.test), options);
  return { run, result: () => run.result(), recording: () => run.recording };
}

function startVariant(engine: Engine, variant: Variant, options: RunOptions): StartedRun {
  const { text, staysInModel, origin } = variant;
  const { tests, diagnostics } = engine.parseFile('variant', text, { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined) throw new Error(`${origin} is no test: ${diagnostics[0].message}`);
  const run = engine.runner.start(test, { ...options, staysInModel });
  return {
    run,
    result() {
      const result = run.result();
      // An added fault may keep a test from reaching its goal. Do not report that as "not checked",
      // because all rules were still checked.
      return { ...result, gaps: result.gaps?.filter((gap) => gap.text !== NOT_REACHED) ?? [] };
    },
    planText: () => [...plantedBugComments(engine).map((line) => `# ${line}`), text].join('\n'),
  };
}
