// Counts how many fault injection points `fuzz FILE` has tried. JSON and stored sessions have these
// counts in fields named `moments`.

import { counted, grouped, printable } from '../../../../sim/view/index.ts';
import type { FuzzedTestsInfo, FuzzTotals } from '../session/schemas.ts';

export interface InjectionPointCounts {
  /** The number of fault injection points in the tests at which every possible fault was tried. */
  readonly tried: number;
  readonly all: number;
  readonly tests: number;
  readonly skippedTests: number;
  /**
   * The command that tries all fault injection points. Absent if all were tried, and in a shard.
   */
  readonly command?: string | undefined;
}

export interface SkippedTest {
  readonly file: string;
  readonly line: number;
  readonly test: string;
  readonly reason: string;
}

export function formatSkippedTest({ file, line, reason }: SkippedTest): string {
  return printable(`${file}:${line} is skipped: ${reason}`);
}

export function countInjectionPoints(
  tests: FuzzedTestsInfo,
  { moments: tried = 0 }: FuzzTotals,
  command?: string,
): InjectionPointCounts {
  const counts = { tried, all: tests.moments };
  const rest = tried < tests.moments && { command };
  return { ...counts, tests: tests.repeated, skippedTests: tests.skipped, ...rest };
}

/**
 * Says how many fault injection points `fuzz FILE` tried, such as `tried 170 of 9,412
 * injection points in 312 tests, the rarest first`.
 */
export function formatInjectionPointCounts({
  tried,
  all,
  tests,
  skippedTests,
}: InjectionPointCounts): string {
  const place = `${counted(all, 'injection point')} in ${counted(tests, 'test')}`;
  const some = tried < all ? `${grouped(tried)} of ${place}, the rarest first` : `all ${place}`;
  const text = all === 0 ? 'added no fault, because no test passes without one' : `tried ${some}`;
  return skippedTests === 0 ? text : `${text}; skipped ${counted(skippedTests, 'test')}`;
}
