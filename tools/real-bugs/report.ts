// What `npm run real-bugs` prints.

import { findingName } from '../../sim/index.ts';
import { counted } from '../../sim/view/index.ts';
import type { Bug } from './list.ts';
import { type Failure, trialName } from './search.ts';

export interface Outcome {
  readonly bug: Bug;
  /** Whether its versions could not be tested. */
  readonly isError: boolean;
  readonly caught: Failure | undefined;
}

/** Without `runs`, there was no search. */
export function outcomeText({ bug, isError, caught }: Outcome, runs: number | undefined): string[] {
  const { id, library, before, after, title } = bug;
  const head = (word: string): string => `${word.padEnd(7)}${id}: ${title}`;
  const detail = (text: string): string => `       ${text}`;
  if (isError)
    return [head('error'), detail(`${library} ${before} and ${after} were not measured`)];
  const scenario = detail(`its scenario fails on ${library} ${before}, and passes on ${after}`);
  if (runs === undefined) return [head('ok'), scenario];
  if (caught === undefined)
    return [head('missed'), detail(`not found by the suite or ${counted(runs, 'run')}`), scenario];
  return [
    head('found'),
    detail(`${trialName(caught.trial)} fails on ${library} ${before}, and passes on ${after}`),
    detail(caught.message),
  ];
}

export function otherText({ trial, finding, message }: Failure, isSymptom: boolean): string {
  const why = isSymptom ? 'does not pass on the fixed version either' : 'fails in another way';
  return `  ${trialName(trial)} ${why}: ${finding ? findingName(finding) : message}`;
}

export function summaryText(outcomes: readonly Outcome[]): string {
  const share = (some: readonly Outcome[]): string =>
    `${some.filter(({ caught }) => caught).length} of ${some.length}`;
  const groups = [...new Set(outcomes.map(({ bug }) => bug.group))].sort((a, b) => a - b);
  const parts = groups.map(
    (group) => `group ${group}: ${share(outcomes.filter(({ bug }) => bug.group === group))}`,
  );
  const errors = outcomes.filter(({ isError }) => isError).length;
  return `${share(outcomes)} found (${parts.join(', ')})${errors > 0 ? `, ${errors} not measured` : ''}`;
}
