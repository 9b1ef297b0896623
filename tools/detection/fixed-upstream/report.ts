// What `npm run fixed-upstream` prints.

import { findingName } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { CatchTable } from '../shared/table.ts';
import type { Bug } from './list.ts';
import { type Failure, trialName } from './search.ts';
import type { Search } from './version.ts';

export interface Outcome {
  readonly bug: Bug;
  /** The first catch of each search. Absent if its versions could not be tested. */
  readonly catches: readonly (Failure | undefined)[] | undefined;
}

/** Whether most of the searches have caught it. */
export function isFound({ catches = [] }: Outcome): boolean {
  return 2 * catches.filter((caught) => caught !== undefined).length > catches.length;
}

export function outcomeText(outcome: Outcome, searches: readonly Search[]): string[] {
  const { bug, catches } = outcome;
  const head = (word: string): string => `${word.padEnd(7)}${bug.id}: ${bug.title}`;
  const detail = (text: string): string => `       ${text}`;
  if (catches === undefined) return [head('error'), detail(`${bug.library} was not measured`)];
  const scenario = detail(`its scenario ${verdictsOf(bug)}`);
  if (searches.length === 0) return [head('ok'), scenario];
  const lines = searches.flatMap(({ hasSuite, runs, seed }, offset) => {
    const caught = catches[offset];
    if (caught) return [`${trialName(caught.trial)} ${verdictsOf(bug)}`, `  ${caught.message}`];
    return `not found by ${hasSuite ? 'the suite or ' : ''}${counted(runs, 'run')} of seed ${seed}`;
  });
  return isFound(outcome)
    ? [head('found'), ...lines.map(detail)]
    : [head('missed'), ...lines.map(detail), scenario];
}

function verdictsOf({ library, before, after, planted, fix }: Bug): string {
  if (fix) return `fails on ${library} ${before}, and passes with its fix alone`;
  if (planted) return `fails on ${library} ${before} with the planted bug, and passes without it`;
  return `fails on ${library} ${before}, ${after ? `and passes on ${after}` : 'which has no fix'}`;
}

export function otherText({ trial, finding, message }: Failure, isSymptom: boolean): string {
  const why = isSymptom ? 'does not pass on the fixed version either' : 'fails in another way';
  return `  ${trialName(trial)} ${why}: ${finding ? findingName(finding) : message}`;
}

export function tableLines(outcomes: readonly Outcome[], searches: readonly Search[]): string[] {
  const titles = searches.map(
    ({ hasSuite, seed }) => `${hasSuite ? 'suite, then ' : ''}seed ${seed}`,
  );
  const ids = outcomes.map(({ bug }) => bug.id);
  const table = new CatchTable(ids, titles);
  for (const { bug, catches = [] } of outcomes) {
    for (const [offset, caught] of catches.entries()) {
      if (caught === undefined) table.missed(bug.id, titles[offset]);
      else table.found(bug.id, titles[offset], trialName(caught.trial));
    }
  }
  return table.lines();
}

export function summaryText(outcomes: readonly Outcome[]): string {
  const share = (some: readonly Outcome[]): string =>
    `${some.filter(isFound).length} of ${some.length}`;
  const groups = [...new Set(outcomes.map(({ bug }) => bug.group))].sort((a, b) => a - b);
  const parts = groups.map(
    (group) => `group ${group}: ${share(outcomes.filter(({ bug }) => bug.group === group))}`,
  );
  const errors = outcomes.filter(({ catches }) => catches === undefined).length;
  return `${share(outcomes)} found (${parts.join(', ')})${errors > 0 ? `, ${errors} not measured` : ''}`;
}
