// Whether a bug is still there: it still fails, it is fixed, or we cannot tell. Saved failures, lists of known bugs and
// `lab` all ask here. A pass proves little, because any change to a library moves its random draws.

import type { TestResult } from '../../../dsl/index.ts';
import { grouped } from '../../../sim/index.ts';
import { type Move, movesIn, placesIn } from './places.ts';
import { type Checks, type Obstacle, obstacleIn, type RuleId, whyOff } from './recheck-run.ts';

export type Recheck<Scenario> =
  | {
      readonly answer: 'still-fails';
      /** The run that showed it. Absent if the command met the bug elsewhere. */
      readonly shown?: Shown<Scenario>;
    }
  | { readonly answer: 'fixed'; readonly checked: Checked }
  | ({ readonly answer: 'cannot-tell' } & Doubt<Scenario>);

export interface Shown<Scenario> {
  readonly scenario: Scenario;
  readonly result: TestResult;
  /** Present if it took another seed than the scenario's own. */
  readonly seed?: string;
  /** Present if it took one more fault, an edit or random faults. */
  readonly variant?: FaultedRun;
}

/** A scenario with one more fault, or one of its neighbours. */
export interface FaultedRun {
  /** Such as "`crash 2 for 3` in tick 83". */
  readonly fault: string;
  /** A file with that test. */
  readonly text: string;
}

/** The runs that have not shown a bug. */
export interface Checked {
  readonly scenarios: number;
  /** Of each scenario. */
  readonly seeds: number;
  /**
   * Runs with one more fault, apart from those that another bug has ended. Absent if such runs
   * cannot show the bug.
   */
  readonly faults?: number;
  /** Edited scenarios, and random runs with related faults, that have passed. Only for an entry of a list. */
  readonly edits?: number;
  readonly related?: number;
  /** Random runs, if the answer rests on them. */
  readonly runs?: number;
}

interface Doubt<Scenario> {
  /** A clause that can follow "cannot tell, because". */
  readonly reason: string;
  /** Absent if no scenario can be run. */
  readonly next?: NextStep<Scenario> | undefined;
  /** Present if only random runs are missing. */
  readonly needsSearch?: true;
}

/** What would tell more: a longer search, a run that is yet to be saved, or a scenario with all checks on, with every further fault, or with its trace. */
export type NextStep<Scenario> =
  | { readonly kind: 'search'; readonly search: string; readonly runs: number }
  | SavedRun<Scenario>
  | { readonly kind: 'all-checks'; readonly scenario: Scenario }
  | { readonly kind: 'more-faults'; readonly scenario: Scenario }
  | { readonly kind: 'trace'; readonly scenario: Scenario; readonly seed?: string };

/** A run that was made from a scenario. `text` is a file that repeats it. */
export interface SavedRun<Scenario> {
  readonly kind: 'saved';
  readonly scenario: Scenario;
  readonly text: string;
  readonly result: TestResult;
}

/** In how many of so many random runs a bug showed. */
export interface Rate {
  readonly count: number;
  readonly runs: number;
}

/** A kind of random runs, such as `fuzz --edition 0.8`, how many this command has made, and the bug's rate in earlier ones. */
export interface Search {
  readonly runs: number;
  readonly rate?: Rate | undefined;
  readonly words?: string | undefined;
}

/** A bug, and the means to look for it. A scenario is whatever `run` takes. */
export interface Suspect<Scenario> {
  /** The rule that it broke. A failed line has the property `statement`. */
  readonly rule: RuleId;
  /** What decides whether that rule is on in these runs. */
  readonly checks: Checks;
  readonly scenarios: readonly Scenario[];
  /** The random run in which it was found. It is run on its own seed only. */
  readonly recordedRun?: Scenario | undefined;
  /** Whether a scenario shows the bug only with some seeds, which its `seed` line says. */
  needsSeed(scenario: Scenario): boolean;
  /**
   * Runs a scenario on its own seed, or on `seed`, which then also replaces its `seed` line. Returns a clause if the
   * scenario cannot be run. It gets a `move` only if there is `textOf`.
   */
  run(scenario: Scenario, seed?: string, move?: Move): Promise<TestResult | string>;
  /** With it, a pause of goroutines is also tried at the other places of its function. */
  textOf?(scenario: Scenario): string;
  shows(result: TestResult): boolean;
  /** Whether any other run of the command has shown it. */
  readonly isMetElsewhere: boolean;
  readonly search?: Search | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Seeds besides its own on which each scenario must pass. */
const MORE_SEEDS = 10;
/** A seed whose run another bug ends early is replaced, up to this seed. */
const SEED_MAX = 30;
/** The chance that a long enough search misses a bug that is still there. */
const MISS_CHANCE = 0.01;

export const INTERRUPTED: Obstacle = { reason: 'the command was interrupted', kind: 'no-answer' };

/** Stops at the first run that shows the bug, so a bug that its first scenario shows costs one run. */
export async function recheck<Scenario>(bug: Suspect<Scenario>): Promise<Recheck<Scenario>> {
  if (bug.isMetElsewhere) return { answer: 'still-fails' };
  const { scenarios, recordedRun } = bug;
  const all = recordedRun === undefined ? scenarios : [...scenarios, recordedRun];
  const doubts: Doubt<Scenario>[] = [];
  const off = whyOff(bug.rule, bug.checks);
  if (off !== undefined)
    doubts.push({ reason: off, next: { kind: 'all-checks', scenario: all[0] } });
  const ownSeeds = new Map<Scenario, string>();
  for (const scenario of all) {
    const { result, isShown, obstacle } = await attempt(bug, scenario);
    if (isShown) return { answer: 'still-fails', shown: { scenario, result } };
    if (obstacle)
      doubts.push({ reason: obstacle.reason, next: result && { kind: 'trace', scenario } });
    if (result !== undefined && obstacle?.kind !== 'no-answer') ownSeeds.set(scenario, result.seed);
  }
  for (const [scenario, own] of ownSeeds) {
    const outcome = scenario === recordedRun ? undefined : await inOtherForms(bug, scenario, own);
    if (outcome === undefined) continue;
    const { seed } = outcome;
    if (!('reason' in outcome))
      return { answer: 'still-fails', shown: { scenario, result: outcome, seed: outcome.seed } };
    const isTyped = seed !== undefined && !bug.needsSeed(scenario);
    doubts.push({
      reason: outcome.reason,
      next: { kind: 'trace', scenario, ...(isTyped && { seed }) },
    });
  }
  if (all.length === 0) doubts.push({ reason: 'it has no scenario' });
  const needsSearch = scenarios.every((scenario) => bug.needsSeed(scenario));
  const doubt = doubts.at(0) ?? (needsSearch ? whyTooShort(bug.search, all[0]) : undefined);
  if (bug.signal?.aborted) return { answer: 'cannot-tell', reason: INTERRUPTED.reason };
  if (doubt !== undefined) return { answer: 'cannot-tell', ...doubt };
  const searched = needsSearch && { runs: bug.search?.runs ?? 0 };
  return {
    answer: 'fixed',
    checked: { scenarios: scenarios.length, seeds: 1 + MORE_SEEDS, ...searched },
  };
}

/**
 * How many runs without a bug show that it is gone. A count of k in N runs is itself noisy: with a flat prior, n further
 * runs all miss with a chance of about (N / (N + n)) ^ (k + 1).
 */
export function runsToRuleOut({ count, runs }: Rate): number {
  return Math.ceil(runs * (MISS_CHANCE ** (-1 / (count + 1)) - 1));
}

type Attempt =
  | { readonly isShown: true; readonly result: TestResult; readonly obstacle?: undefined }
  | {
      readonly isShown: false;
      readonly result?: TestResult;
      readonly obstacle: Obstacle | undefined;
    };

async function attempt<Scenario>(
  bug: Suspect<Scenario>,
  scenario: Scenario,
  seed?: string,
): Promise<Attempt> {
  const result = bug.signal?.aborted ? undefined : await bug.run(scenario, seed);
  // Ctrl-C also ends the adapter, which looks like a crash.
  if (result === undefined || bug.signal?.aborted) return { isShown: false, obstacle: INTERRUPTED };
  if (typeof result === 'string')
    return { isShown: false, obstacle: { reason: result, kind: 'no-answer' } };
  if (bug.shows(result)) return { isShown: true, result };
  return { isShown: false, result, obstacle: obstacleIn(result, bug.rule) };
}

/** The run that shows the bug, or why some runs prove nothing; undefined if they passed. */
type Outcome = TestResult | { readonly reason: string; readonly seed?: string } | undefined;

/** Like `onMoreSeeds`, and then with each pause at the other places of its function. */
async function inOtherForms<Scenario>(
  bug: Suspect<Scenario>,
  scenario: Scenario,
  own: string,
): Promise<Outcome> {
  const [text, places] = [bug.textOf?.(scenario) ?? '', bug.checks.implementation?.places ?? []];
  if (places.length === 0 && placesIn(text).length > 0)
    return { reason: 'no goroutine can be paused now' };
  let outcome = await onMoreSeeds(bug, scenario, own);
  for (const move of movesIn(text, places)) {
    if (outcome !== undefined && !('reason' in outcome)) break;
    const moved = { ...bug, run: (one: Scenario, seed?: string) => bug.run(one, seed, move) };
    const first = await attempt(moved, scenario);
    const there = first.isShown
      ? first.result
      : ((await onMoreSeeds(moved, scenario, own)) ?? first.obstacle);
    if (there === undefined) continue;
    if (!('reason' in there)) outcome = there;
    else outcome ??= { reason: `with the pause at "${move.to}", ${there.reason}` };
  }
  return outcome;
}

async function onMoreSeeds<Scenario>(
  bug: Suspect<Scenario>,
  scenario: Scenario,
  own: string,
): Promise<Outcome> {
  let counted = 0;
  let [doubt, ended]: Outcome[] = [];
  for (let number = 1; number <= SEED_MAX && counted < MORE_SEEDS; number += 1) {
    const seed = String(number);
    if (seed === own) continue;
    const { result, isShown, obstacle } = await attempt(bug, scenario, seed);
    if (isShown) return result;
    const why = obstacle && { reason: `with seed ${seed}, ${obstacle.reason}`, seed };
    if (obstacle?.kind === 'no-answer') return why;
    if (obstacle?.kind === 'ended-early') ended ??= why;
    else counted += 1;
    if (obstacle?.kind === 'not-silent') doubt ??= why;
  }
  return doubt ?? (counted < MORE_SEEDS ? ended : undefined);
}

function whyTooShort<Scenario>(
  search: Search | undefined,
  scenario: Scenario,
): Doubt<Scenario> | undefined {
  const { runs = 0, rate, words } = search ?? {};
  const why = 'it may show only with some seeds';
  const further = { kind: 'more-faults', scenario } as const;
  if (rate === undefined || rate.count === 0)
    return {
      reason: `${why}, and no rate is recorded for a search like this one`,
      next: further,
      needsSearch: true,
    };
  const needed = runsToRuleOut(rate);
  if (runs >= needed) return undefined;
  const before = `${grouped(rate.count)} of ${grouped(rate.runs)} random runs`;
  return {
    reason: `${why}, and in ${before}, so it takes ${grouped(needed)} runs to rule it out`,
    next: words === undefined ? further : { kind: 'search', search: words, runs: needed },
    needsSearch: true,
  };
}
