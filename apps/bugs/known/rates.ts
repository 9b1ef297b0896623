// How often each known bug's signature occurs in random runs. A new bug with a known bug's
// signature is accepted in every single run, so it shows only by making that signature more
// frequent.

import type { TestResult } from '../../../dsl/index.ts';
import { drawsAlike } from '../../../dsl/migrations/index.ts';
import {
  acceptingPatternsOf,
  findingName,
  findingsOf,
  type KnownPattern,
  patternsApplyingIn,
} from '../../../sim/index.ts';
import type { SignatureRates } from './format.ts';

/**
 * How many runs of a fuzz session showed a known signature, and the index of the first such run.
 */
interface SignatureTally {
  readonly runs: number;
  readonly first: number;
}

/**
 * How often each known signature occurred in a fuzz session. The counts are compared with the rates
 * that were recorded for the same `edition` and `options`.
 */
export interface SessionSignatureCounts extends Pick<
  SignatureRates,
  'edition' | 'options' | 'runs'
> {
  readonly signatures: Readonly<Record<string, SignatureTally>>;
}

/**
 * A signature that is more frequent in this session than in the session that the list of known bugs
 * has recorded.
 */
export interface SignatureRateRise {
  readonly signature: string;
  readonly count: number;
  readonly runs: number;
  readonly recordedCount: number;
  readonly recordedRuns: number;
}

/**
 * The highest allowed chance that a fuzz session fails only because some known bug happened to be
 * more frequent than its recorded rate.
 */
const FALSE_ALARM_CHANCE_MAX = 0.001;
/**
 * A known bug's higher rate fails a fuzz session only if the odds of hitting the bug have grown by
 * at least this factor. A harmless change can move a rate a little, and a long session would find
 * even that significant.
 */
const RISE_ODDS_RATIO_MIN = 2;

/** The distinct signatures of the known bugs that a random run has shown. */
export function knownSignaturesInRun(
  patterns: readonly KnownPattern[],
  result: TestResult,
): string[] {
  return [
    ...new Set(
      acceptingPatternsOf(patternsApplyingIn(patterns), findingsOf(result)).flat().map(findingName),
    ),
  ];
}

/**
 * The known bugs, without those that accept this run's violation with `signature`. A rerun with
 * only the returned bugs fails at that violation.
 */
export function patternsWithoutSignature(
  patterns: readonly KnownPattern[],
  signature: string,
  result: TestResult,
): KnownPattern[] {
  const counting = patternsApplyingIn(patterns);
  const acceptors = acceptingPatternsOf(counting, findingsOf(result));
  const own = acceptors.find((some) => some.map(findingName).includes(signature)) ?? [];
  return counting.filter((one) => !own.includes(one) && findingName(one) !== signature);
}

export function mergeSignatureTallies(
  one: SessionSignatureCounts['signatures'],
  other: SessionSignatureCounts['signatures'],
): SessionSignatureCounts['signatures'] {
  const names = [...new Set([...Object.keys(one), ...Object.keys(other)])].sort();
  return Object.fromEntries(
    names.map((name) => {
      const both = [one, other].flatMap((tallies) => (name in tallies ? tallies[name] : []));
      const runs = both.reduce((sum, tally) => sum + tally.runs, 0);
      return [name, { runs, first: Math.min(...both.map(({ first }) => first)) }];
    }),
  );
}

export function recordedRatesFor(
  all: readonly SignatureRates[] | undefined,
  { edition, options }: Pick<SignatureRates, 'edition' | 'options'>,
): SignatureRates | undefined {
  return all?.find((rates) => drawsAlike(rates.edition, edition) && rates.options === options);
}

/**
 * Why a list of known bugs has no rates for a fuzz session's edition and options, as a clause such
 * as `it has no rates`.
 */
export function whyNoRatesApply(
  all: readonly SignatureRates[] | undefined,
  { options }: Pick<SignatureRates, 'options'>,
): string {
  const nearest = all?.findLast((rates) => rates.options === options) ?? all?.at(-1);
  if (nearest === undefined) return 'it has no rates';
  const other = nearest.options === options ? '' : ` with ${nearest.options}`;
  return `its rates are for edition ${nearest.edition}${other}`;
}

/**
 * Every signature that is more frequent in a fuzz session than its recorded rate, however slightly.
 * Signatures without a recorded rate are ignored.
 */
export function rateRisesIn(
  { runs, signatures }: SessionSignatureCounts,
  recorded: SignatureRates,
): SignatureRateRise[] {
  return Object.entries(recorded.signatures)
    .map(([signature, recordedCount]) => {
      const count = signature in signatures ? signatures[signature].runs : 0;
      return { signature, count, runs, recordedCount, recordedRuns: recorded.runs };
    })
    .filter((one) => one.count * one.recordedRuns > one.recordedCount * one.runs);
}

/**
 * The signatures that are so much more frequent than their recorded rates that the fuzz session
 * fails. The chance of a false alarm is split evenly among the signatures (Bonferroni).
 */
export function significantRateRisesIn(
  sample: SessionSignatureCounts,
  recorded: SignatureRates | undefined,
): SignatureRateRise[] {
  if (recorded === undefined) return [];
  const share = FALSE_ALARM_CHANCE_MAX / Object.keys(recorded.signatures).length;
  return rateRisesIn(sample, recorded).filter(
    (rise) => reachesMinOddsRatio(rise) && pValueOfRise(rise) < share,
  );
}

function reachesMinOddsRatio({
  count,
  runs,
  recordedCount,
  recordedRuns,
}: SignatureRateRise): boolean {
  return (
    count * (recordedRuns - recordedCount) >= RISE_ODDS_RATIO_MIN * recordedCount * (runs - count)
  );
}

/**
 * The p-value of a signature's higher rate, by Fisher's exact test, one-sided: the chance that at
 * least `count` of all hits fall into the new session if both sessions have the same true rate.
 * This allows for noise in the recorded count too.
 */
function pValueOfRise({ count, runs, recordedCount, recordedRuns }: SignatureRateRise): number {
  const hits = count + recordedCount;
  let term = Math.exp(
    logBinomialCoefficient(runs, count) +
      logBinomialCoefficient(recordedRuns, recordedCount) -
      logBinomialCoefficient(runs + recordedRuns, hits),
  );
  let sum = 0;
  for (let here = count; here <= Math.min(hits, runs); here += 1) {
    sum += term;
    term *= ((runs - here) * (hits - here)) / ((here + 1) * (recordedRuns - hits + here + 1));
  }
  return sum;
}

function logBinomialCoefficient(all: number, chosen: number): number {
  let sum = 0;
  for (let i = 0; i < Math.min(chosen, all - chosen); i += 1) sum += Math.log((all - i) / (i + 1));
  return sum;
}
