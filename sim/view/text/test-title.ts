// The title of a test's diagram.

import type { ShownFailure } from './failure.ts';
import { printable } from './printable.ts';
import { shortFormOf } from './short-form.ts';

/** Matches the default name of a test without a `test` line. The values of its `for` lines may follow. */
const DEFAULT_TEST_NAME = /^test at line \d+(?=$| \[)/;

/** A test's name. An unnamed test gets the headline of its failure, or else the name of its file. */
export function testTitle(result: {
  readonly file: string;
  readonly test: string;
  readonly failure?: ShownFailure;
}): string {
  const { file, test, failure } = result;
  const title = (): string =>
    failure === undefined ? file.replace(/^.*[\\/]/, '') : shortFormOf(failure).headline;
  return printable(test.replace(DEFAULT_TEST_NAME, (name) => title() || name));
}
