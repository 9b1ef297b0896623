// The suite on a design, in this process.

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { isInSuite } from '../../apps/cli/shared/suite/score.ts';
import { parseFile, type TestCase, type TestResult, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import type { Answerer } from './raft/index.ts';

/** The tests of the suite whose paths match. Errors: throws for a file with a mistake. */
export function suiteTests(pattern = /./): TestCase[] {
  const files = globSync('scenarios/*/*.raft').filter((file) => pattern.test(file));
  return files.sort().flatMap((file) => {
    const text = readFileSync(file, 'utf8');
    const { tests, diagnostics } = parseFile(file, text);
    const mistake = diagnostics.at(0);
    if (mistake !== undefined) throw new Error(`${file}:${mistake.span.line}: ${mistake.message}`);
    return tests.filter(isInSuite);
  });
}

/** A test as `whitewater suite` runs it. */
export function inSuite(test: TestCase): TestCase {
  return { ...test, suite: { knownLines: [] } };
}

export function runSuite(
  create: () => Answerer,
  tests: readonly TestCase[],
  seed = '1',
  coverage = false,
): TestResult[] {
  return tests.map((test) => {
    const raft = new Adapter(() => connectionTo(create));
    const run = new TestRun(test, { raft, seed, coverage, random: createRandomPort() });
    while (!run.advance(1000));
    return run.result();
  });
}

/** The place and the cause of a failure, in one line. Undefined for other results. */
export function failureLine({ failure }: TestResult): string | undefined {
  return failure && `${failure.file}:${failure.span.line}: ${failure.message}: ${failure.observed}`;
}
