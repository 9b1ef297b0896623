// `fuzz --update-known`: records in the list of known bugs how often each signature occurred in the
// fuzz session.

import { type Finding, findingName, type Level, matchesFinding } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { allKnownCasesOf, failurePatternOfCase, signaturesOfKnownBug } from './cases.ts';
import type { KnownBugListFile } from './format.ts';
import { recordedRatesFor, rateRisesIn, type SessionSignatureCounts } from './rates.ts';
import type { KnownListUpdate } from './summary.ts';

export type RateRecordingResult = Pick<KnownListUpdate, 'recorded' | 'whyUnrecorded'>;

/**
 * Runs that failed in the same way, by a bug that was not in the list of known bugs while they ran.
 */
export interface UnlistedFailureGroup {
  readonly runs: number;
  readonly level?: Level | undefined;
  readonly finding?: Finding | undefined;
}

/**
 * Stores a fuzz session's rates in the list of known bugs `file`. Call it after the session's
 * failures were added to the list. `undecided` are the signatures of the bugs that no run has
 * shown, but that are not known to be fixed.
 */
export function recordSignatureRates(
  file: KnownBugListFile,
  sample: SessionSignatureCounts,
  failures: readonly UnlistedFailureGroup[],
  undecided: readonly string[],
): RateRecordingResult {
  const { edition, options, runs } = sample;
  const old = recordedRatesFor(file.rates, sample);
  const names = [...new Set(file.findings.flatMap(signaturesOfKnownBug))].sort();
  if (names.length === 0 || runs === 0) return {};
  const whyUnrecorded = whyCountsAreTooLow(failures) ?? whyRunsAreTooFew(runs, old?.runs);
  if (whyUnrecorded !== undefined) return { whyUnrecorded };
  // Keep the old rates if they cover a known bug that may or may not be fixed. That bug would get a
  // rate of zero, after which no fuzz session could show that it is fixed.
  if (undecided.some((name) => old?.signatures[name]))
    return { whyUnrecorded: 'an undecided entry needs the old ones; settle that entry first' };
  const counts = names.map((name) => {
    const known = name in sample.signatures ? sample.signatures[name].runs : 0;
    return [name, Math.min(runs, known + countNewlyListedRuns(file, name, failures))] as const;
  });
  const rates = { edition, options, runs, signatures: Object.fromEntries(counts) };
  const all = file.rates ?? [];
  file.rates = old === undefined ? [...all, rates] : all.with(all.indexOf(old), rates);
  const tallies = counts.map(([name, count]) => [name, { runs: count, first: 0 }] as const);
  const raised = old && rateRisesIn({ ...sample, signatures: Object.fromEntries(tallies) }, old);
  return { recorded: { runs, raised: raised ?? [] } };
}

/**
 * Why this session's counts of known bugs are too low to record; undefined if they are right. A
 * user-visible failure ends its run whether it is known or not, but any other new failure has cut
 * short a run that will go on once it is listed.
 */
function whyCountsAreTooLow(failures: readonly UnlistedFailureGroup[]): string | undefined {
  if (failures.some(({ finding }) => finding === undefined)) return 'some runs did not finish';
  if (failures.some(({ level }) => level !== 'harm'))
    return 'some runs ended at a rule that was not known yet; repeat this command';
  return undefined;
}

/**
 * Rates from fewer runs must not replace the old rates. They are noisier, so a known bug could
 * become much more frequent without failing a fuzz session.
 */
function whyRunsAreTooFew(runs: number, before = 0): string | undefined {
  if (runs >= before) return undefined;
  return `it has those of ${counted(before, 'run')}; to replace them, use --runs ${before}`;
}

function countNewlyListedRuns(
  file: KnownBugListFile,
  name: string,
  failures: readonly UnlistedFailureGroup[],
): number {
  // Match by signature alone, because further circumstances (`details`) and earlier violations
  // (`after`) can differ between the runs of one bug.
  const patterns = allKnownCasesOf(file)
    .map(({ one }) => ({ ...failurePatternOfCase(one), details: [], after: [] }))
    .filter((pattern) => findingName(pattern) === name);
  return failures
    .filter(({ finding }) => finding && patterns.some((one) => matchesFinding(one, finding)))
    .reduce((sum, { runs }) => sum + runs, 0);
}
