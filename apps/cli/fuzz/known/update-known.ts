// `fuzz --update-known`: the scenario of each failure becomes a case of the list, and the runs give its rates.

import type { Host } from '../../../system/host.ts';
import type { KnownFindings } from '../../../system/known/list.ts';
import { printable, shellQuoted } from '../../../../sim/view/index.ts';
import { signatureCountsOf } from './rises.ts';
import type { SavedOutcome } from '../saved/saved.ts';
import type { FuzzSession, Totals } from '../schemas.ts';

/**
 * Adds the failures to the list, and writes it. Null stands for a failure without a scenario.
 * Returns whether all failures are known now.
 */
export function updateKnown(
  known: KnownFindings,
  failures: readonly (SavedOutcome | null)[],
  { session, totals }: { readonly session: FuzzSession; readonly totals: Totals },
  { err }: Host,
): boolean {
  let areAllKnown = !failures.includes(null);
  let goesFurther = false;
  for (const { test, result, sources } of failures.filter((one) => one !== null)) {
    // A fuzz session's folder is seldom kept, so the list gets a copy of each scenario that a
    // session could have saved: the first test of a file that uses no other file.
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
