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

/** The runs of a fuzz session that showed a known signature, and the first of them. */
interface Tally {
  readonly runs: number;
  readonly first: number;
}

/** What the runs of a fuzz session have shown. `edition` and `options` say which rates apply to it. */
export interface Sample extends Pick<Rates, 'edition' | 'options' | 'runs'> {
  readonly signatures: Readonly<Record<string, Tally>>;
}

/** A signature that is more frequent than the list has it. */
export interface Rise {
  readonly signature: string;
  readonly count: number;
  readonly runs: number;
  readonly recordedCount: number;
  readonly recordedRuns: number;
}

/** The most that chance alone may trip a session, over all its signatures. */
const FALSE_ALARM_CHANCE = 0.001;
/** A harmless change can move a rate a little, which a long session would prove. A large rise multiplies the odds by this. */
const ODDS_FACTOR_MIN = 2;

/** The signatures of the cases that have accepted something in a random run, each once. */
export function signaturesIn(patterns: readonly KnownPattern[], result: TestResult): string[] {
  return [
    ...new Set(
      acceptingPatternsOf(patternsApplyingIn(patterns), findingsOf(result)).flat().map(findingName),
    ),
  ];
}

/** The patterns without those that accept the finding for which a run counts with a signature, so that the run fails by that finding. */
export function patternsAgainst(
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
  one: Sample['signatures'],
  other: Sample['signatures'],
): Sample['signatures'] {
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

/** A clause about a list for which `ratesFor` finds nothing. */
export function whyNoneApply(
  all: readonly Rates[] | undefined,
  { options }: Pick<Rates, 'options'>,
): string {
  const nearest = all?.findLast((rates) => rates.options === options) ?? all?.at(-1);
  if (nearest === undefined) return 'it has no rates';
  const other = nearest.options === options ? '' : ` with ${nearest.options}`;
  return `its rates are for edition ${nearest.edition}${other}`;
}

/** Every rise, however small. A signature without a recorded rate has none. */
export function risesIn({ runs, signatures }: Sample, recorded: Rates): Rise[] {
  return Object.entries(recorded.signatures)
    .map(([signature, recordedCount]) => {
      const count = signature in signatures ? signatures[signature].runs : 0;
      return { signature, count, runs, recordedCount, recordedRuns: recorded.runs };
    })
    .filter((one) => one.count * one.recordedRuns > one.recordedCount * one.runs);
}

/** The rises that fail a session. Each signature gets an equal share of the chance of a false alarm. */
export function largeRisesIn(sample: Sample, recorded: Rates | undefined): Rise[] {
  if (recorded === undefined) return [];
  const share = FALSE_ALARM_CHANCE / Object.keys(recorded.signatures).length;
  return risesIn(sample, recorded).filter((rise) => multipliesOdds(rise) && chanceOf(rise) < share);
}

function multipliesOdds({ count, runs, recordedCount, recordedRuns }: Rise): boolean {
  return count * (recordedRuns - recordedCount) >= ODDS_FACTOR_MIN * recordedCount * (runs - count);
}

/**
 * Fisher's exact test, one-sided: if both samples have the same rate, the chance that so many or more of all their hits
 * fall into this sample. The test needs no estimate of the rate, so the noise of the recorded count is allowed for.
 */
function chanceOf({ count, runs, recordedCount, recordedRuns }: Rise): number {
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
