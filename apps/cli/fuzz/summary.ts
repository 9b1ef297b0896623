// What a range of runs came to. Threads, shards and workers on a queue all make summaries with `summaryOf`, and all
// are added up with `joined`, so a fuzz session has the same result wherever its runs are made.

import type { Variant, Variants } from '../../../fuzz/index.ts';
import { Coverage } from '../../../sim/index.ts';
import type { ShrinkAnswer } from '../../system/failures/triage.ts';
import type { Answered } from '../../system/workers/index.ts';
import type { FuzzSession, Range, Search, Summary, Totals } from './schemas.ts';
import { specOf, replayIdIn } from './session.ts';
import { bugOf, digestOf, heldIn, NOTHING, sumOf } from './totals.ts';

/** The summary of two ranges, of which `second` follows `first`. */
export function joined(first: Summary, second: Summary): Summary {
  return {
    totals: sumOf(first.totals, second.totals),
    different: [...first.different, ...second.different],
    ...(second.isSilent === true && { isSilent: true }),
  };
}

/** Whether the runs after these do not count. */
export function isLast({ totals, isSilent }: Summary, bail: boolean): boolean {
  return isSilent === true || (bail && totals.failed > 0);
}

/** Why a summary that fits its schema cannot be that of a range; undefined if it can. */
export function contradictionIn(
  summary: Summary,
  { from, to }: Range,
  { campaign: session, bail }: Search,
): string | undefined {
  const { runs, failed, bugs, coverage } = summary.totals;
  if (runs === 0 || runs > to - from || (runs < to - from && !isLast(summary, bail)))
    return `it has ${runs} runs instead of ${to - from}`;
  const byBugs = bugs.reduce((sum, bug) => sum + bug.runs, 0);
  if (heldIn(summary.totals) < 0 || byBugs !== failed) return 'its counts do not add up';
  const failing = bugs.flatMap(({ first, smallest }) => [first, smallest]);
  const tallies = Object.values(summary.totals.signatures ?? {});
  if (tallies.some((one) => one.runs > runs) || (summary.totals.moments ?? 0) > runs)
    return 'its counts do not add up';
  if ([...failing, ...summary.different].some(({ index }) => index < from || index >= from + runs))
    return 'it reports a run of another range';
  if (failing.some(({ index, ticket }) => ticket !== replayIdIn(session, index)))
    return 'it has a replay id of another fuzz session';
  try {
    if (coverage !== null) Coverage.fromJSON(coverage);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** The runs of a fuzz session that repeats tests, by their number. */
export type VariantSource = Pick<Variants, 'at'>;

export function variantsIn({ from, to }: Range, source?: VariantSource): Variant[] | undefined {
  return source && Array.from({ length: to - from }, (_, offset) => source.at(from + offset));
}

/** One try at a range. The answer is null if it was interrupted. */
export type Attempt = (range: Range) => Promise<Answered<Summary | null>>;

/**
 * The summary of a range; null if it was interrupted. If a run ends or hangs what makes it, the halves are made again,
 * apart, until only that run is left. It counts as failed.
 */
export async function summaryOf(
  range: Range,
  search: Search,
  attempt: Attempt,
  variants?: VariantSource,
): Promise<Summary | null> {
  const { from, to } = range;
  const answered = await attempt(range);
  if (answered.kind === 'answer') return answered.answer;
  if (to - from === 1) {
    const totals = lostRun(search.campaign, from, answered, variants?.at(from));
    return { totals, different: [] };
  }
  const middle = (from + to) >> 1;
  const first = await summaryOf({ from, to: middle }, search, attempt, variants);
  if (first === null || isLast(first, search.bail)) return first;
  const second = await summaryOf({ from: middle, to }, search, attempt, variants);
  return second && joined(first, second);
}

type Lost = Exclude<Answered<unknown>, { readonly kind: 'answer' }>;

/** What a run does of which nothing comes back. */
export function reasonOf(answered: Lost): string {
  if (answered.kind === 'stuck') return 'hangs';
  return `ends its ${answered.victim ?? 'thread'}: ${answered.error.message}`;
}

export function shrinkAnswerOf(answered: Answered<ShrinkAnswer>): ShrinkAnswer {
  if (answered.kind === 'answer') return answered.answer;
  return { text: null, problem: `it was not shrunk, because a candidate ${reasonOf(answered)}` };
}

function lostRun(session: FuzzSession, index: number, answered: Lost, variant?: Variant): Totals {
  const reason = reasonOf(answered);
  const hash = '-'.repeat(16);
  const bug = bugOf(session, {
    index,
    hash,
    ticket: replayIdIn(session, index),
    verdict: 'broken',
    property: 'broken',
    level: 'harm',
    message: `${variant?.origin ?? `the run of seed ${specOf(session, index).seed}`} ${reason}`,
    signature: `broken: a run ${reason}`,
    ticks: 0,
    statements: 0,
    plan: variant?.text ?? null,
    ...(variant && { origin: variant.origin }),
  });
  const counts = {
    runs: 1,
    failed: 1,
    waived: {},
    firstReached: {},
    ...(variant?.endsMoment && { moments: 1 }),
    ...(session.known && { signatures: {} }),
  };
  return { ...NOTHING, ...counts, digest: digestOf(index, hash), bugs: [bug] };
}
