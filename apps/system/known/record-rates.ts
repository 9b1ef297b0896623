// `fuzz --update-known`: the rates of a fuzz session go into the list.

import { type Finding, findingName, type Level, matchesFinding } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { casesOf, patternOf, signaturesOf } from './cases.ts';
import type { KnownFile } from './format.ts';
import { ratesFor, risesIn, type Sample } from './rates.ts';
import type { Update } from './summary.ts';

export type Recording = Pick<Update, 'recorded' | 'whyUnrecorded'>;

/** Runs that failed in a way that was not known while they were made. */
export interface NewFailure {
  readonly runs: number;
  readonly level?: Level | undefined;
  readonly finding?: Finding | undefined;
}

/** Comes after the failures were added to the list. `undecided`: the signatures of such entries that no run has shown. */
export function recordRates(
  file: KnownFile,
  sample: Sample,
  failures: readonly NewFailure[],
  undecided: readonly string[],
): Recording {
  const { edition, options, runs } = sample;
  const old = ratesFor(file.rates, sample);
  const names = [...new Set(file.findings.flatMap(signaturesOf))].sort();
  if (names.length === 0 || runs === 0) return {};
  const whyUnrecorded = whyTooLow(failures) ?? whyTooFew(runs, old?.runs);
  if (whyUnrecorded !== undefined) return { whyUnrecorded };
  // A rate of zero could never show that such a bug is fixed.
  if (undecided.some((name) => old?.signatures[name]))
    return { whyUnrecorded: 'an undecided entry needs the old ones; settle that entry first' };
  const counts = names.map((name) => {
    const known = name in sample.signatures ? sample.signatures[name].runs : 0;
    return [name, Math.min(runs, known + newRunsOf(file, name, failures))] as const;
  });
  const rates = { edition, options, runs, signatures: Object.fromEntries(counts) };
  const all = file.rates ?? [];
  file.rates = old === undefined ? [...all, rates] : all.with(all.indexOf(old), rates);
  const tallies = counts.map(([name, count]) => [name, { runs: count, first: 0 }] as const);
  const raised = old && risesIn({ ...sample, signatures: Object.fromEntries(tallies) }, old);
  return { recorded: { runs, raised: raised ?? [] } };
}

/** A user-visible failure ends its run, known or not. Other runs have not shown all that they will. */
function whyTooLow(failures: readonly NewFailure[]): string | undefined {
  if (failures.some(({ finding }) => finding === undefined)) return 'some runs did not finish';
  if (failures.some(({ level }) => level !== 'harm'))
    return 'some runs ended at a rule that was not known yet; repeat this command';
  return undefined;
}

/** Fewer runs would make a larger rise look like chance. */
function whyTooFew(runs: number, before = 0): string | undefined {
  if (runs >= before) return undefined;
  return `it has those of ${counted(before, 'run')}; to replace them, use --runs ${before}`;
}

function newRunsOf(file: KnownFile, name: string, failures: readonly NewFailure[]): number {
  // The runs of one bug can differ in their details, and in what came before.
  const patterns = casesOf(file)
    .map(({ one }) => ({ ...patternOf(one), details: [], after: [] }))
    .filter((pattern) => findingName(pattern) === name);
  return failures
    .filter(({ finding }) => finding && patterns.some((one) => matchesFinding(one, finding)))
    .reduce((sum, { runs }) => sum + runs, 0);
}
