// `fuzz --update-known`: the rates of a fuzz session go into the list.

import { counted } from '../../../sim/view/index.ts';
import { signaturesOf } from './cases.ts';
import type { KnownFile } from './format.ts';
import { ratesFor, risesIn, type Sample } from './rates.ts';
import type { Update } from './summary.ts';

export type Recording = Pick<Update, 'recorded' | 'whyUnrecorded'>;

/** `goesFurther`: some runs ended at a rule that is known from now on, so they have not shown all that they will. */
export function recordRates(file: KnownFile, sample: Sample, goesFurther: boolean): Recording {
  const { edition, options, runs } = sample;
  const old = ratesFor(file.rates, sample);
  const names = [...new Set(file.findings.flatMap(signaturesOf))].sort();
  if (names.length === 0 || runs === 0) return {};
  if (goesFurther) return { whyUnrecorded: 'runs now go further; repeat this command' };
  // Fewer runs would make a larger rise look like chance.
  if (old !== undefined && runs < old.runs) {
    const had = counted(old.runs, 'run');
    return { whyUnrecorded: `it has those of ${had}; to replace them, use --runs ${old.runs}` };
  }
  const counts = names.map((name) => [name, sample.signatures[name]?.runs ?? 0] as const);
  const rates = { edition, options, runs, signatures: Object.fromEntries(counts) };
  const all = file.rates ?? [];
  file.rates = old === undefined ? [...all, rates] : all.with(all.indexOf(old), rates);
  return { recorded: { runs, raised: old === undefined ? [] : risesIn(sample, old) } };
}
