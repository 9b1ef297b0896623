// The tests of `Host` under a steady load. Their rules only warn on a library, but `Host` is ours.

import { readFileSync } from 'node:fs';
import { parseFile, type TestResult, TestRun } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { failureLine } from '../designs/suite.ts';
import type { createAnswerer } from './answerer.ts';

const FILE = 'tools/host/under-load.raft';

export function runUnderLoad(create: typeof createAnswerer, seed: string): TestResult[] {
  const { tests, diagnostics } = parseFile(FILE, readFileSync(FILE, 'utf8'));
  if (diagnostics.length > 0) throw new Error(`${FILE}: ${diagnostics[0].message}`);
  return tests.map((test) => {
    const run = new TestRun(test, { raft: new Adapter(() => connectionTo(create)), seed });
    run.scope.world.settings.hostsHelp = false;
    while (!run.advance(1000));
    return run.result();
  });
}

/** Why a result is red for `Host`. Undefined if it is green. */
export function problemOf(result: TestResult): string | undefined {
  const warning = result.warnings?.find(({ rule }) => rule.endsWith('-under-load'));
  if (warning !== undefined) return `${warning.rule}: ${warning.message}`;
  return result.verdict === 'passed' ? undefined : (failureLine(result) ?? result.verdict);
}
