// `fuzz --update-known`: adds each failure's scenario to the list of known bugs, and records in
// that list how often each signature occurred.

import type { CommandHost } from '../../../../system/common/host.ts';
import type { KnownBugList } from '../../../../bugs/known/list.ts';
import { printable } from '../../../../../sim/view/index.ts';
import { shellQuoted } from '../../../../command-line/index.ts';
import { signatureCountsOf } from './rises.ts';
import type { SavedTestOutcome } from '../saved/saved.ts';
import type { FuzzSession, FuzzTotals } from '../../session/schemas.ts';

/**
 * Adds the failures to the list of known bugs, and saves the list. In `failures`, null stands for a
 * failure without a scenario. Returns whether the list now accepts all failures.
 */
export function addFailuresToKnownBugs(
  known: KnownBugList,
  failures: readonly (SavedTestOutcome | null)[],
  { session, totals }: { readonly session: FuzzSession; readonly totals: FuzzTotals },
  { err }: CommandHost,
): boolean {
  let areAllKnown = !failures.includes(null);
  let goesFurther = false;
  for (const { test, result, sources } of failures.filter((one) => one !== null)) {
    // A fuzz session's folder is seldom kept, so the list of known bugs gets its own copy of the
    // scenario. That is done for the first test of a file that imports no other file, which is the
    // form in which sessions save scenarios.
    const text = sources.size === 1 && test.index === 0 ? sources.get(test.file) : undefined;
    const { level, after } = result.failure ?? {};
    if (known.add(test, result, text)) goesFurther ||= level !== 'harm' || after !== undefined;
    else if (!known.match(result).isAccepted) {
      areAllKnown = false;
      err.write(
        `warning: ${printable(shellQuoted(test.file))} was not added, because nothing tells its failure from one with another cause\n`,
      );
    }
  }
  const sample = signatureCountsOf(session, totals);
  if (sample)
    known.record(
      sample,
      totals.bugs.map(({ first, runs }) => ({ ...first, runs })),
    );
  known.save();
  if (goesFurther)
    err.write('note: runs now go further, so repeat this command until it writes no new case\n');
  return areAllKnown;
}
