// `--watch`: the tests that failed when they last ran. They run first.

import type { TestCase } from '../../../dsl/index.ts';
import { isFailure, type TestOutcome } from '../report/reporter.ts';

export class LastFailures {
  /** Names by file. An edit moves the lines of tests more often than it renames them. */
  private readonly names = new Map<string, Set<string>>();

  note({ file, name }: TestCase, outcome: TestOutcome): void {
    if (outcome.result.verdict === 'interrupted') return;
    const names = this.names.get(file) ?? new Set();
    if (isFailure(outcome)) this.names.set(file, names.add(name));
    else names.delete(name);
  }

  hasFile(file: string): boolean {
    return (this.names.get(file)?.size ?? 0) > 0;
  }

  has({ file, name }: TestCase): boolean {
    return this.names.get(file)?.has(name) === true;
  }
}
