// Counts how many fault injection points `fuzz FILE` has tried. Reports call such a point in a test
// a "moment".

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
  { moments = 0 }: FuzzTotals,
  command?: string,
): InjectionPointCounts {
  const counts = { tried: moments, all: tests.moments };
  const rest = moments < tests.moments && { command };
  return { ...counts, tests: tests.repeated, skippedTests: tests.skipped, ...rest };
}

/**
 * Says how many fault injection points ("moments") `fuzz FILE` tried, such as `tried 170 of 9,412
 * moments in 312 tests, the rarest first`.
 */
export function formatInjectionPointCounts({
  tried,
  all,
  tests,
  skippedTests,
}: InjectionPointCounts): string {
  const place = `${counted(all, 'moment')} in ${counted(tests, 'test')}`;
  const some = tried < all ? `${grouped(tried)} of ${place}, the rarest first` : `all ${place}`;
  const text = all === 0 ? 'added no fault, because no test passes without one' : `tried ${some}`;
  return skippedTests === 0 ? text : `${text}; skipped ${counted(skippedTests, 'test')}`;
}
