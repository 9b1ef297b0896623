// Converts a parsed test to and from data without functions, which can be sent to a worker thread.
// The thread then need not read the test's file again.

import { reachableStatements, type TestCase } from '../../../dsl/index.ts';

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
