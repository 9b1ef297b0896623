// The suite on a design, in this process.

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { isInSuite } from '../../apps/cli/suite/score.ts';
import { parseFile, type TestCase, type TestResult, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import type { EditionName } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { switchesIn } from './designs.ts';
import type { Answerer } from './raft/index.ts';

/** The tests of the suite whose paths match. Errors: throws for a file with a mistake. */
export function suiteTests(pattern = /./, edition?: EditionName): TestCase[] {
  const files = globSync('scenarios/*/*.raft').filter((file) => pattern.test(file));
  return files.sort().flatMap((file) => {
    const text = readFileSync(file, 'utf8');
    const { tests, diagnostics } = parseFile(file, text, undefined, undefined, undefined, edition);
    const mistake = diagnostics.at(0);
    if (mistake !== undefined) throw new Error(`${file}:${mistake.span.line}: ${mistake.message}`);
    return tests.filter(isInSuite);
  });
}

/** One test needs two entries in one request, which no capability promises. `suite` then calls it inconclusive. */
export function canSetUp(design: string, { file }: TestCase): boolean {
  return (
    !file.endsWith('/two-changes-in-a-torn-write.raft') || !switchesIn(design).includes('batch-1')
  );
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
