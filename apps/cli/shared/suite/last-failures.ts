// For `--watch` and `suite --bail`: remembers the tests that failed last time, so that they run
// first.

import type { TestCase } from '../../../../dsl/index.ts';
import { isFailure, type TestOutcome } from '../report/reporter.ts';

export type TestName = Pick<TestCase, 'file' | 'name'>;

export class LastFailures {
  /**
   * Test names by file. Tests are identified by name, because edits often change their line
   * numbers.
   */
  private readonly names = new Map<string, Set<string>>();

  constructor(earlier: readonly TestName[] = []) {
    for (const test of earlier) this.add(test);
  }

  get all(): TestName[] {
    return [...this.names].flatMap(([file, names]) => [...names].map((name) => ({ file, name })));
  }

  note({ file, name }: TestCase, outcome: TestOutcome): void {
    if (outcome.result.verdict === 'interrupted') return;
    if (isFailure(outcome)) this.add({ file, name });
    else this.names.get(file)?.delete(name);
  }

  hasFile(file: string): boolean {
    return (this.names.get(file)?.size ?? 0) > 0;
  }

  has({ file, name }: TestCase): boolean {
    return this.names.get(file)?.has(name) === true;
  }

  private add({ file, name }: TestName): void {
    this.names.set(file, (this.names.get(file) ?? new Set<string>()).add(name));
  }
}
