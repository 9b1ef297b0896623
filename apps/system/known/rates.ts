// How often each known signature occurs in random runs. A new bug with the signature of a listed one passes as known in
// every single run, and shows only by making that signature more frequent.

import type { TestResult } from '../../../dsl/index.ts';
import {
  acceptingPatternsOf,
  findingName,
  findingsOf,
  type KnownPattern,
  patternsApplyingIn,
} from '../../../sim/index.ts';
import type { Rates } from './format.ts';

/** How many runs of a fuzz session showed a known signature, and the index of the first. */
interface SignatureTally {
  readonly runs: number;
  readonly first: number;
}

/** The signature counts of a fuzz session. `edition` and `options` select the rates that apply. */
export interface SignatureCounts extends Pick<Rates, 'edition' | 'options' | 'runs'> {
  readonly signatures: Readonly<Record<string, SignatureTally>>;
}

/** A signature that is more frequent in this session than the list's rates say. */
export interface RateRise {
  readonly signature: string;
  readonly count: number;
  readonly runs: number;
  readonly recordedCount: number;
  readonly recordedRuns: number;
}

/** The highest allowed chance that noise alone fails a session, over all its signatures. */
const FALSE_ALARM_CHANCE = 0.001;
/**
 * A rise must multiply the odds by at least this factor. A harmless change can move a rate a
 * little, and a long session would find even that significant.
 */
const ODDS_FACTOR_MIN = 2;

/** The distinct signatures of the known bugs that a random run has shown. */
export function signaturesIn(patterns: readonly KnownPattern[], result: TestResult): string[] {
  return [
    ...new Set(
      acceptingPatternsOf(patternsApplyingIn(patterns), findingsOf(result)).flat().map(findingName),
    ),
  ];
}

/**
 * The patterns of known bugs, without those that accept a run's violation with `signature`. With
 * the rest, a rerun fails at that violation.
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

export function joinedTallies(
  one: SignatureCounts['signatures'],
  other: SignatureCounts['signatures'],
): SignatureCounts['signatures'] {
  const names = [...new Set([...Object.keys(one), ...Object.keys(other)])].sort();
  return Object.fromEntries(
    names.map((name) => {
      const both = [one, other].flatMap((tallies) => (name in tallies ? tallies[name] : []));
      const runs = both.reduce((sum, tally) => sum + tally.runs, 0);
      return [name, { runs, first: Math.min(...both.map(({ first }) => first)) }];
    }),
  );
}

export function ratesFor(
  all: readonly Rates[] | undefined,
  { edition, options }: Pick<Rates, 'edition' | 'options'>,
): Rates | undefined {
  return all?.find((rates) => rates.edition === edition && rates.options === options);
}

/** Why `ratesFor` finds no rates, as a clause about the list. */
export function whyNoRatesApply(
  all: readonly Rates[] | undefined,
  { options }: Pick<Rates, 'options'>,
): string {
  const nearest = all?.findLast((rates) => rates.options === options) ?? all?.at(-1);
  if (nearest === undefined) return 'it has no rates';
  const other = nearest.options === options ? '' : ` with ${nearest.options}`;
  return `its rates are for edition ${nearest.edition}${other}`;
}

/** Every rise, however small. Signatures without a recorded rate are ignored. */
export function risesIn({ runs, signatures }: SignatureCounts, recorded: Rates): RateRise[] {
  return Object.entries(recorded.signatures)
    .map(([signature, recordedCount]) => {
      const count = signature in signatures ? signatures[signature].runs : 0;
      return { signature, count, runs, recordedCount, recordedRuns: recorded.runs };
    })
    .filter((one) => one.count * one.recordedRuns > one.recordedCount * one.runs);
}

/** The rises that fail a session. Each signature gets an equal share of the chance of a false alarm. */
export function largeRisesIn(sample: SignatureCounts, recorded: Rates | undefined): RateRise[] {
  if (recorded === undefined) return [];
  const share = FALSE_ALARM_CHANCE / Object.keys(recorded.signatures).length;
  return risesIn(sample, recorded).filter(
    (rise) => multipliesOdds(rise) && pValueOfRise(rise) < share,
  );
}

function multipliesOdds({ count, runs, recordedCount, recordedRuns }: RateRise): boolean {
  return count * (recordedRuns - recordedCount) >= ODDS_FACTOR_MIN * recordedCount * (runs - count);
}

/**
 * Fisher's exact test, one-sided: if both samples have the same rate, the chance that so many or more of all their hits
 * fall into this sample. The test needs no estimate of the rate, so the noise of the recorded count is allowed for.
 */
function pValueOfRise({ count, runs, recordedCount, recordedRuns }: RateRise): number {
  const hits = count + recordedCount;
  let term = Math.exp(
    logChoose(runs, count) +
      logChoose(recordedRuns, recordedCount) -
      logChoose(runs + recordedRuns, hits),
  );
  let sum = 0;
  for (let here = count; here <= Math.min(hits, runs); here += 1) {
    sum += term;
    term *= ((runs - here) * (hits - here)) / ((here + 1) * (recordedRuns - hits + here + 1));
  }
  return sum;
}

function logChoose(all: number, chosen: number): number {
  let sum = 0;
  for (let i = 0; i < Math.min(chosen, all - chosen); i += 1) sum += Math.log((all - i) / (i + 1));
  return sum;
}
