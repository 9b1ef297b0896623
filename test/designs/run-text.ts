// Runs a scenario on an adapter in this process.

import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';

export function runText(create: () => Answerer, text: string): TestResult {
  const { tests, diagnostics } = parseFile('design.raft', `${text}\n`);
  if (diagnostics.length > 0) throw new Error(diagnostics[0].message);
  return runTest(tests[0], { raft: new Adapter(() => connectionTo(create)) });
}
