// The table of a benchmark on libraries: a row for each bug, and a column for each search.

import { renderTable } from '../../../sim/view/index.ts';

export const SEARCH_TITLES = { suite: 'suite', runs: 'random runs', tests: 'own tests' };

/** Rows and columns are in the order in which they are first named. */
export class CatchTable {
  private readonly bugs: Set<string>;
  /** The cells by search, and then by bug. */
  private readonly columns = new Map<string, Map<string, string>>();
  private readonly foundBugs = new Set<string>();

  constructor(bugs: readonly string[] = [], searches: readonly string[] = []) {
    this.bugs = new Set(bugs);
    for (const search of searches) this.columns.set(search, new Map());
  }

  /** `trial` is the first test or run that failed with the bug. */
  found(bug: string, search: string, trial: string, rule?: string): void {
    const name = trial.replace(/^scenarios\//, '');
    this.foundBugs.add(bug);
    this.setCell(bug, search, rule === undefined ? name : `${name}: ${rule}`);
  }

  /** `strikes` counts the trials in which the bug made a difference, if the search can tell. */
  missed(bug: string, search: string, strikes?: number): void {
    if (strikes === undefined) this.setCell(bug, search, 'missed');
    else this.setCell(bug, search, strikes === 0 ? 'missed: not reached' : `missed in ${strikes}`);
  }

  /** Whether any search has found the bug. */
  isFound(bug: string): boolean {
    return this.foundBugs.has(bug);
  }

  /** A dash means that the search was not made. */
  lines(): string[] {
    const searches = [...this.columns].map(([title, cells]) => ({
      title,
      cell: (bug: string) => cells.get(bug) ?? '-',
    }));
    return renderTable([{ title: 'bug', cell: (bug: string) => bug }, ...searches], [...this.bugs]);
  }

  private setCell(bug: string, search: string, text: string): void {
    this.columns.getOrInsert(search, new Map()).set(bug, text);
    this.bugs.add(bug);
  }
}
