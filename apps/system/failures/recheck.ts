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
      readonly shown?: { readonly scenario: Scenario; readonly result: TestResult };
    }
  | { readonly answer: 'fixed' }
  | {
      readonly answer: 'cannot-tell';
      /** A clause that can follow "cannot tell, because". */
      readonly reason: string;
    };

/** In how many of so many random runs a bug showed. */
export interface Rate {
  readonly count: number;
  readonly runs: number;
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
  /** The random runs of this command, and the bug's rate in earlier runs with the same edition and options. */
  readonly search?: { readonly runs: number; readonly rate?: Rate | undefined } | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Seeds besides its own on which each scenario must pass. */
const MORE_SEEDS = 10;
/** A seed whose run another bug ends early is replaced, up to this seed. */
const SEED_MAX = 30;
/** The chance that a long enough search misses a bug that is still there. */
const MISS_CHANCE = 0.01;

const INTERRUPTED: Obstacle = { reason: 'the command was interrupted', kind: 'no-answer' };

/** Stops at the first run that shows the bug, so a bug that its first scenario shows costs one run. */
export async function recheck<Scenario>(bug: Suspect<Scenario>): Promise<Recheck<Scenario>> {
  if (bug.isMetElsewhere) return { answer: 'still-fails' };
  const { scenarios, recordedRun } = bug;
  const all = recordedRun === undefined ? scenarios : [...scenarios, recordedRun];
  const doubts = [whyOff(bug.rule, bug.checks)];
  const ownSeeds = new Map<Scenario, string>();
  for (const scenario of all) {
    const { result, isShown, obstacle } = await attempt(bug, scenario);
    if (isShown) return { answer: 'still-fails', shown: { scenario, result } };
    doubts.push(obstacle?.reason);
    if (result !== undefined && obstacle?.kind !== 'no-answer') ownSeeds.set(scenario, result.seed);
  }
  for (const scenario of scenarios) {
    const own = ownSeeds.get(scenario);
    const outcome = own === undefined ? undefined : await inVariants(bug, scenario, own);
    if (typeof outcome === 'object')
      return { answer: 'still-fails', shown: { scenario, result: outcome } };
    doubts.push(outcome);
  }
  if (all.length === 0) doubts.push('it has no scenario');
  if (scenarios.every((scenario) => bug.needsSeed(scenario))) doubts.push(whyTooShort(bug.search));
  const reason = bug.signal?.aborted ? INTERRUPTED.reason : doubts.find((one) => one !== undefined);
  return reason === undefined ? { answer: 'fixed' } : { answer: 'cannot-tell', reason };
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

/** Like `onMoreSeeds`, and then with each pause at the other places of its function. */
async function inVariants<Scenario>(
  bug: Suspect<Scenario>,
  scenario: Scenario,
  own: string,
): Promise<TestResult | string | undefined> {
  const [text, places] = [bug.textOf?.(scenario) ?? '', bug.checks.implementation?.places ?? []];
  if (places.length === 0 && placesIn(text).length > 0) return 'no goroutine can be paused now';
  let outcome = await onMoreSeeds(bug, scenario, own);
  for (const move of movesIn(text, places)) {
    if (typeof outcome === 'object') break;
    const moved = { ...bug, run: (one: Scenario, seed?: string) => bug.run(one, seed, move) };
    const first = await attempt(moved, scenario);
    const there = first.isShown
      ? first.result
      : ((await onMoreSeeds(moved, scenario, own)) ?? first.obstacle?.reason);
    if (typeof there === 'object') outcome = there;
    else outcome ??= there && `with the pause at "${move.to}", ${there}`;
  }
  return outcome;
}

/** Returns the run that shows the bug, or why the runs prove nothing; undefined if they passed. */
async function onMoreSeeds<Scenario>(
  bug: Suspect<Scenario>,
  scenario: Scenario,
  own: string,
): Promise<TestResult | string | undefined> {
  let [counted, doubt, ended] = [0, undefined as string | undefined, ''];
  for (let seed = 1; seed <= SEED_MAX && counted < MORE_SEEDS; seed += 1) {
    if (String(seed) === own) continue;
    const { result, isShown, obstacle } = await attempt(bug, scenario, String(seed));
    if (isShown) return result;
    const reason = obstacle && `with seed ${seed}, ${obstacle.reason}`;
    if (obstacle?.kind === 'no-answer') return reason;
    if (obstacle?.kind === 'ended-early') ended ||= reason ?? '';
    else counted += 1;
    if (obstacle?.kind === 'not-silent') doubt ??= reason;
  }
  return doubt ?? (counted < MORE_SEEDS ? ended : undefined);
}

function whyTooShort(search: Suspect<unknown>['search']): string | undefined {
  const { runs = 0, rate } = search ?? {};
  const why = 'it may show only with some seeds';
  if (rate === undefined || rate.count === 0)
    return `${why}, and no rate is recorded for a search like this one`;
  const needed = runsToRuleOut(rate);
  if (runs >= needed) return undefined;
  const before = `${grouped(rate.count)} of ${grouped(rate.runs)} random runs`;
  return `${why}, and in ${before}, so it takes ${grouped(needed)} runs to rule it out`;
}
