// The results of searches, put together by bug and for all bugs.

import type { RunFailure } from '../../../fuzz/index.ts';
import type { Target } from './bugs.ts';
import type { Catch, Trial } from './trial.ts';

/** What came of all searches for one bug. Numbers are medians; a search that found nothing counts as the longest. */
export interface Row {
  readonly id: string;
  readonly category: string;
  /** Whether the median search found it: more than half of them did. */
  readonly found: boolean;
  readonly foundSeeds: number;
  readonly seeds: number;
  readonly runs: number;
  readonly ticks: number;
  readonly seconds: number;
  /** What was seen to break, most often first. */
  readonly properties: readonly Seen[];
  /** Statements of the random run, and what is left of them; null when nothing was found or shrunk. */
  readonly original: number | null;
  readonly shrunk: number | null;
  readonly handwritten: number | null;
  /** The shrunk size divided by that of the fixture. */
  readonly ratio: number | null;
  /** In the order of their seeds. */
  readonly trials: readonly Trial[];
}

/** A property that was seen to break. */
export interface Seen {
  readonly property: string;
  readonly times: number;
  /** Whether it answers to the bug's own. */
  readonly isOwn: boolean;
}

/** What can be said of all bugs. Numbers are null when there is nothing to say. */
export interface Totals {
  /** Bugs that were asked for, those that cannot be planted included. */
  readonly bugs: number;
  readonly found: number;
  /** Median of the bugs' medians. */
  readonly medianSeconds: number | null;
  readonly slowest: { readonly id: string; readonly seconds: number } | null;
  readonly medianRatio: number | null;
  readonly worstRatio: { readonly id: string; readonly ratio: number } | null;
}

/** Puts the trials of one bug together. There is at least one. */
export function rowOf({ bug, handwritten }: Target, trials: readonly Trial[]): Row {
  // What was found comes first, so that the median is a find exactly when most searches found it.
  const ranked = (number: (trial: Trial) => number): number => {
    const found = trials.filter((trial) => trial.catch !== null).map(number);
    const missed = trials.filter((trial) => trial.catch === null).map(number);
    return middle([...inOrder(found), ...inOrder(missed)]) ?? 0;
  };
  const catches = trials.flatMap((trial) => trial.catch ?? []);
  const sizes = catches.flatMap(({ shrunk }) => shrunk ?? []);
  const shrunk = middle(inOrder(sizes));
  return {
    id: bug.id,
    category: bug.category,
    trials,
    handwritten,
    shrunk,
    found: catches.length > trials.length >> 1,
    foundSeeds: catches.length,
    seeds: trials.length,
    runs: ranked(({ runs }) => runs),
    ticks: ranked(({ ticks }) => ticks),
    seconds: ranked(({ seconds }) => seconds),
    properties: seenIn(catches),
    original: middle(inOrder(catches.map(({ original }) => original))),
    ratio: shrunk === null || handwritten === null ? null : shrunk / Math.max(1, handwritten),
  };
}

/** What all rows come to. `bugs`: how many were asked for. */
export function totalsOf(rows: readonly Row[], bugs: number): Totals {
  const times = rows.flatMap(({ id, found, seconds }) => (found ? [{ id, seconds }] : []));
  const ratios = rows.flatMap(({ id, ratio }) => (ratio === null ? [] : [{ id, ratio }]));
  return {
    bugs,
    found: times.length,
    medianSeconds: middle(inOrder(times.map(({ seconds }) => seconds))),
    slowest: times.sort((a, b) => b.seconds - a.seconds)[0] ?? null,
    medianRatio: middle(inOrder(ratios.map(({ ratio }) => ratio))),
    worstRatio: ratios.sort((a, b) => b.ratio - a.ratio)[0] ?? null,
  };
}

/** A sentence for each run that fails without a bug as well. */
export function falseAlarmsIn(rows: readonly Row[]): readonly string[] {
  const alarms = rows.flatMap(({ trials }) => trials.flatMap(({ falseAlarms }) => falseAlarms));
  return [...new Set(alarms.map(falseAlarmText))];
}

export function falseAlarmText({ spec, property, message }: RunFailure): string {
  const what = property ?? 'the simulator stopped';
  return `without a bug, the run with seed ${spec.seed} fails: ${what}: ${message}`;
}

/** A number that is in the middle, the upper one of two; null without numbers. */
function middle(ordered: readonly number[]): number | null {
  return ordered[ordered.length >> 1] ?? null;
}

function inOrder(numbers: readonly number[]): number[] {
  return [...numbers].sort((a, b) => a - b);
}

function seenIn(catches: readonly Catch[]): Seen[] {
  const seen = new Map<string, Seen>();
  for (const { property, isOwn } of catches) {
    const times = (seen.get(property)?.times ?? 0) + 1;
    seen.set(property, { property, times, isOwn });
  }
  return [...seen.values()].sort((a, b) => b.times - a.times || (a.property < b.property ? -1 : 1));
}
