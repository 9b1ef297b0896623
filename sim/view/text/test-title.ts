// What a picture of a test is called.

import type { ShownFailure } from './failure.ts';
import { printable } from './printable.ts';
import { shortFormOf } from './short-form.ts';

/** The name that a test without a `test` line gets. Its `for` values may follow. */
const UNNAMED = /^test at line \d+(?=$| \[)/;

/** The name of a test. One without a name is called by the headline of its failure, or else by its file. */
export function testTitle(result: {
  readonly file: string;
  readonly test: string;
  readonly failure?: ShownFailure;
}): string {
  const { file, test, failure } = result;
  const title = (): string =>
    failure === undefined ? file.replace(/^.*[\\/]/, '') : shortFormOf(failure).headline;
  return printable(test.replace(UNNAMED, (name) => title() || name));
}
