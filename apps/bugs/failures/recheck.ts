// Decides whether a bug still fails, is fixed, or cannot be judged. Saved failures, lists of known
// bugs and `lab` all use this recheck. One passing run proves little, because any change to a
// library shifts its random draws.

import type { TestResult } from '../../../dsl/index.ts';
import { grouped } from '../../../sim/index.ts';
import { type GoroutinePauseMove, possiblePauseMovesIn, pausePointsIn } from './places.ts';
import {
  type RuleSettings,
  type RecheckObstacle,
  whyRunProvesNoFix,
  type RuleId,
  whyRuleCannotFail,
} from './recheck-run.ts';

export type RecheckVerdict<Scenario> =
  | {
      readonly answer: 'still-fails';
      /** The run that showed the bug. Absent if another run of the command showed it. */
      readonly shown?: ReproducingRun<Scenario>;
    }
  | { readonly answer: 'fixed'; readonly checked: RecheckCounts }
  | ({ readonly answer: 'cannot-tell' } & InconclusiveRecheck<Scenario>);

export interface ReproducingRun<Scenario> {
  readonly scenario: Scenario;
  readonly result: TestResult;
  /** The seed that showed the bug, if that was not the scenario's own. */
  readonly seed?: string;
  /**
   * The changed scenario, if the bug showed only after a fault was added or the scenario was
   * mutated.
   */
  readonly variant?: ModifiedScenario;
}

/**
 * A scenario that was changed to reproduce a bug: by an added fault, a mutation or random faults.
 */
export interface ModifiedScenario {
  /** What was changed, such as "`crash 2 for 3` in tick 83". */
  readonly fault: string;
  /** The changed scenario, as the text of a `.raft` file. */
  readonly text: string;
}

/** How many runs of each kind tried to reproduce a bug, and did not. */
export interface RecheckCounts {
  readonly scenarios: number;
  /** On how many seeds each scenario ran. */
  readonly seeds: number;
  /**
   * How many runs with one added fault missed the bug, apart from those that another bug has ended.
   * Absent if such runs were not tried.
   */
  readonly faults?: number;
  /**
   * How many mutated scenarios (`edits`), and random runs with similar faults (`related`), have
   * passed. These runs are made only for a known bug.
   */
  readonly edits?: number;
  readonly related?: number;
  /** How many random runs missed the bug, if the verdict relies on random runs. */
  readonly runs?: number;
}

interface InconclusiveRecheck<Scenario> {
  /** Why there is no verdict, as a clause that can follow "cannot tell, because". */
  readonly reason: string;
  /** What the user can run to learn more. Absent if no scenario can be run. */
  readonly next?: RecheckNextStep<Scenario> | undefined;
  /** Set if only a longer fuzz session is still needed to decide whether the bug is fixed. */
  readonly needsSearch?: true;
  /** Set if no run can decide, because the scenario may no longer be the run that failed. */
  readonly mayDiffer?: true;
}

/**
 * What the user can run to decide whether a bug is fixed: a longer fuzz session, a derived scenario
 * that has yet to be saved, or the bug's scenario with all checks on, with added faults, or with
 * its trace.
 */
export type RecheckNextStep<Scenario> =
  | { readonly kind: 'search'; readonly search: string; readonly runs: number }
  | DerivedRunToSave<Scenario>
  | { readonly kind: 'all-checks'; readonly scenario: Scenario }
  | { readonly kind: 'more-faults'; readonly scenario: Scenario }
  | { readonly kind: 'trace'; readonly scenario: Scenario; readonly seed?: string };

/** A run that was derived from a scenario. `text` is a scenario file that repeats the run. */
export interface DerivedRunToSave<Scenario> {
  readonly kind: 'saved';
  readonly scenario: Scenario;
  readonly text: string;
  readonly result: TestResult;
}

/** A bug showed in `count` of `runs` random runs. */
export interface BugRate {
  readonly count: number;
  readonly runs: number;
}

/**
 * What fuzzing says about whether a bug is gone: how many random runs this command has made, the
 * bug's rate in earlier fuzz sessions, and the arguments of a command that makes more runs
 * (`words`), such as `fuzz --edition 0.8`.
 */
export interface RandomRunEvidence {
  readonly runs: number;
  readonly rate?: BugRate | undefined;
  readonly words?: string | undefined;
}

/**
 * A bug that may have been fixed, with the callbacks that run its scenarios. `Scenario` is the
 * caller's way to refer to a scenario.
 */
export interface BugToRecheck<Scenario> {
  /** The rule that the bug violated. A failed statement has the property `statement`. */
  readonly rule: RuleId;
  /** The settings that decide whether the bug's rule can fail these runs, such as waivers. */
  readonly checks: RuleSettings;
  readonly scenarios: readonly Scenario[];
  /** The random run in which the bug was found. It is rerun on its own seed only. */
  readonly recordedRun?: Scenario | undefined;
  /** Whether a scenario shows the bug only with some seeds, as a `seed` line indicates. */
  needsSeed(scenario: Scenario): boolean;
  /**
   * Runs a scenario on its own seed, or on `seed`, which also overrides its `seed` line. Returns
   * the reason if the scenario cannot be run. `move` puts the scenario's goroutine pause at another
   * place in the same function. It is passed only if this object has `textOf`.
   */
  run(scenario: Scenario, seed?: string, move?: GoroutinePauseMove): Promise<TestResult | string>;
  /**
   * A scenario's text. If this method exists, a scenario that pauses a goroutine is also rerun with
   * the pause at each other location in the same function.
   */
  textOf?(scenario: Scenario): string;
  shows(result: TestResult): boolean;
  /** Whether any other run of the command has shown the bug. */
  readonly isMetElsewhere: boolean;
  readonly search?: RandomRunEvidence | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** On how many seeds, besides its own, each scenario must pass before its bug counts as fixed. */
const EXTRA_SEEDS_TO_PASS = 10;
/** If another bug ends a run early, the next seed is tried instead, up to this seed. */
const RECHECK_SEED_MAX = 30;
/** The accepted chance that a fuzz session misses a bug that is still there. */
const ACCEPTED_MISS_CHANCE = 0.01;

export const RECHECK_INTERRUPTED: RecheckObstacle = {
  reason: 'the command was interrupted',
  kind: 'no-answer',
};

/**
 * Reruns a bug's scenarios, and stops at the first run that shows the bug. A bug that its first
 * scenario still shows therefore costs one run.
 */
export async function recheckBug<Scenario>(
  bug: BugToRecheck<Scenario>,
): Promise<RecheckVerdict<Scenario>> {
  if (bug.isMetElsewhere) return { answer: 'still-fails' };
  const { scenarios, recordedRun } = bug;
  const all = recordedRun === undefined ? scenarios : [...scenarios, recordedRun];
  const doubts: InconclusiveRecheck<Scenario>[] = [];
  const off = whyRuleCannotFail(bug.rule, bug.checks);
  if (off !== undefined)
    doubts.push({ reason: off, next: { kind: 'all-checks', scenario: all[0] } });
  const ownSeeds = new Map<Scenario, string>();
  for (const scenario of all) {
    const { result, isShown, obstacle } = await tryToReproduceBug(bug, scenario);
    if (isShown) return { answer: 'still-fails', shown: { scenario, result } };
    if (obstacle)
      doubts.push({ reason: obstacle.reason, next: result && { kind: 'trace', scenario } });
    if (result !== undefined && obstacle?.kind !== 'no-answer') ownSeeds.set(scenario, result.seed);
  }
  for (const [scenario, own] of ownSeeds) {
    const outcome =
      scenario === recordedRun ? undefined : await rerunOnMoreSeedsAndPauses(bug, scenario, own);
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
  const doubt =
    doubts.at(0) ?? (needsSearch ? whyRandomRunsAreTooFew(bug.search, all[0]) : undefined);
  if (bug.signal?.aborted) return { answer: 'cannot-tell', reason: RECHECK_INTERRUPTED.reason };
  if (doubt !== undefined) return { answer: 'cannot-tell', ...doubt };
  const searched = needsSearch && { runs: bug.search?.runs ?? 0 };
  return {
    answer: 'fixed',
    checked: { scenarios: scenarios.length, seeds: 1 + EXTRA_SEEDS_TO_PASS, ...searched },
  };
}

/**
 * Keeps a verdict from being `fixed` if the bug's scenario may no longer be the run that failed. `why` is the
 * reason for that. `next` looks for the bug in similar runs.
 */
export function unlessRunMayDiffer<Scenario>(
  verdict: RecheckVerdict<Scenario>,
  why: string | undefined,
  next?: RecheckNextStep<Scenario>,
): RecheckVerdict<Scenario> {
  const seemsFixed =
    verdict.answer === 'fixed' ||
    (verdict.answer === 'cannot-tell' && verdict.needsSearch === true);
  return why === undefined || !seemsFixed ? verdict : verdictOnChangedRun(why, next);
}

/** The verdict on a scenario that passes, and whose run may have changed for the reason `why`. */
export function verdictOnChangedRun<Scenario>(
  why: string,
  next?: RecheckNextStep<Scenario>,
): RecheckVerdict<Scenario> {
  return { answer: 'cannot-tell', reason: `its run may differ, as ${why}`, next, mayDiffer: true };
}

/**
 * How many random runs must miss a bug to show that it is gone. A count of k in N runs is itself
 * noisy: with a flat prior, n further runs all miss with a chance of about (N / (N + n)) ^ (k + 1).
 */
export function runsNeededToRuleOutBug({ count, runs }: BugRate): number {
  return Math.ceil(runs * (ACCEPTED_MISS_CHANCE ** (-1 / (count + 1)) - 1));
}

type RecheckAttempt =
  | { readonly isShown: true; readonly result: TestResult; readonly obstacle?: undefined }
  | {
      readonly isShown: false;
      readonly result?: TestResult;
      readonly obstacle: RecheckObstacle | undefined;
    };

async function tryToReproduceBug<Scenario>(
  bug: BugToRecheck<Scenario>,
  scenario: Scenario,
  seed?: string,
): Promise<RecheckAttempt> {
  const result = bug.signal?.aborted ? undefined : await bug.run(scenario, seed);
  // Ctrl-C also ends the adapter, which looks like a crash.
  if (result === undefined || bug.signal?.aborted)
    return { isShown: false, obstacle: RECHECK_INTERRUPTED };
  if (typeof result === 'string')
    return { isShown: false, obstacle: { reason: result, kind: 'no-answer' } };
  if (bug.shows(result)) return { isShown: true, result };
  return { isShown: false, result, obstacle: whyRunProvesNoFix(result, bug.rule) };
}

/**
 * The result of rerunning a scenario on more seeds: the run that reproduces the bug, or why the
 * runs prove nothing. Undefined if they passed.
 */
type ExtraSeedsOutcome =
  TestResult | { readonly reason: string; readonly seed?: string } | undefined;

/**
 * Reruns a scenario on more seeds. If the scenario pauses a goroutine, it is also run with the
 * pause at each other location in the same function.
 */
async function rerunOnMoreSeedsAndPauses<Scenario>(
  bug: BugToRecheck<Scenario>,
  scenario: Scenario,
  own: string,
): Promise<ExtraSeedsOutcome> {
  const [text, places] = [bug.textOf?.(scenario) ?? '', bug.checks.implementation?.places ?? []];
  if (places.length === 0 && pausePointsIn(text).length > 0)
    return { reason: 'no goroutine can be paused now' };
  let outcome = await rerunOnMoreSeeds(bug, scenario, own);
  for (const move of possiblePauseMovesIn(text, places)) {
    if (outcome !== undefined && !('reason' in outcome)) break;
    const moved = { ...bug, run: (one: Scenario, seed?: string) => bug.run(one, seed, move) };
    const first = await tryToReproduceBug(moved, scenario);
    const there = first.isShown
      ? first.result
      : ((await rerunOnMoreSeeds(moved, scenario, own)) ?? first.obstacle);
    if (there === undefined) continue;
    if (!('reason' in there)) outcome = there;
    else outcome ??= { reason: `with the pause at "${move.to}", ${there.reason}` };
  }
  return outcome;
}

async function rerunOnMoreSeeds<Scenario>(
  bug: BugToRecheck<Scenario>,
  scenario: Scenario,
  own: string,
): Promise<ExtraSeedsOutcome> {
  let counted = 0;
  let [doubt, ended]: ExtraSeedsOutcome[] = [];
  for (let number = 1; number <= RECHECK_SEED_MAX && counted < EXTRA_SEEDS_TO_PASS; number += 1) {
    const seed = String(number);
    if (seed === own) continue;
    const { result, isShown, obstacle } = await tryToReproduceBug(bug, scenario, seed);
    if (isShown) return result;
    const why = obstacle && { reason: `with seed ${seed}, ${obstacle.reason}`, seed };
    if (obstacle?.kind === 'no-answer') return why;
    if (obstacle?.kind === 'ended-early') ended ??= why;
    else counted += 1;
    if (obstacle?.kind === 'not-silent') doubt ??= why;
  }
  return doubt ?? (counted < EXTRA_SEEDS_TO_PASS ? ended : undefined);
}

function whyRandomRunsAreTooFew<Scenario>(
  search: RandomRunEvidence | undefined,
  scenario: Scenario,
): InconclusiveRecheck<Scenario> | undefined {
  const { runs = 0, rate, words } = search ?? {};
  const why = 'it may show only with some seeds';
  const further = { kind: 'more-faults', scenario } as const;
  if (rate === undefined || rate.count === 0)
    return {
      reason: `${why}, and no rate is recorded for a search like this one`,
      next: further,
      needsSearch: true,
    };
  const needed = runsNeededToRuleOutBug(rate);
  if (runs >= needed) return undefined;
  const before = `${grouped(rate.count)} of ${grouped(rate.runs)} random runs`;
  return {
    reason: `${why}, and in ${before}, so it takes ${grouped(needed)} runs to rule it out`,
    next: words === undefined ? further : { kind: 'search', search: words, runs: needed },
    needsSearch: true,
  };
}
