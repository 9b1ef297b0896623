// How much of its tests a fuzz session has tried.

import { counted, grouped, printable } from '../../../../sim/view/index.ts';
import type { Tests, Totals } from '../schemas.ts';

export interface Moments {
  /** The moments that have had each of their faults. */
  readonly tried: number;
  readonly all: number;
  readonly tests: number;
  readonly skippedTests: number;
  /** The command that tries all. Absent if all were tried, and in a shard. */
  readonly command?: string | undefined;
}

export interface SkippedTest {
  readonly file: string;
  readonly line: number;
  readonly test: string;
  readonly reason: string;
}

export function skippedText({ file, line, reason }: SkippedTest): string {
  return printable(`${file}:${line} is skipped: ${reason}`);
}

export function momentsIn(tests: Tests, { moments = 0 }: Totals, command?: string): Moments {
  const counts = { tried: moments, all: tests.moments };
  const rest = moments < tests.moments && { command };
  return { ...counts, tests: tests.repeated, skippedTests: tests.skipped, ...rest };
}

/** Such as `tried 170 of 9,412 moments in 312 tests, the rarest first`. */
export function momentsText({ tried, all, tests, skippedTests }: Moments): string {
  const place = `${counted(all, 'moment')} in ${counted(tests, 'test')}`;
  const some = tried < all ? `${grouped(tried)} of ${place}, the rarest first` : `all ${place}`;
  const text = all === 0 ? 'added no fault, because no test passes without one' : `tried ${some}`;
  return skippedTests === 0 ? text : `${text}; skipped ${counted(skippedTests, 'test')}`;
}
