// Mechanical changes to a source file, and how all of them get into one build.

import type { Connection } from '../../../sim/protocol/index.ts';

/** A statement, or a whole expression without side effects. Offsets count from 0. */
export interface Site {
  readonly start: number;
  readonly end: number;
  /** `statement`, or the type of the expression where the language needs it. */
  readonly type: string;
}

export interface Change {
  readonly file: string;
  readonly line: number;
  /** The name of the function. */
  readonly within: string;
  readonly site: Site;
  /** What stands in place of the site. A statement is left out. */
  readonly wrong: string;
  /** The change for a reader. */
  readonly summary: string;
}

export interface Mutant extends Change {
  /** It has no line, so edits elsewhere do not change it. */
  readonly id: string;
  readonly number: number;
}

/** A Raft that was built with all its mutants. */
export interface Subject {
  readonly mutants: readonly Mutant[];
  readonly designs: readonly string[];
  open(design: string): Connection;
  /** Switches one mutant on. With none, the build notes which of them would differ. */
  choose(mutant: Mutant | undefined): void;
  /** The numbers of the mutants that would have differed since `choose`. */
  differing(): number[];
}

/** What a mutant throws when it seems to be in an endless loop. */
export const ENDLESS = 'the mutant does not end';

export function numbered(changes: readonly Change[]): Mutant[] {
  const counts = new Map<string, number>();
  return changes.map((change, number) => {
    const name = `${change.within}: ${change.summary.replaceAll(/\s+/g, ' ')}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return { ...change, number, id: count === 1 ? name : `${name} #${count}` };
  });
}

/** Puts the two texts that `around` gives before and after each site. Sites may nest. */
export function woven(
  source: string,
  mutants: readonly Mutant[],
  around: (site: Site, here: readonly Mutant[]) => readonly [string, string],
): string {
  const bySite = Map.groupBy(mutants, ({ site }) => `${site.start} ${site.end}`);
  const size = ([{ site }]: readonly Mutant[]) => site.end - site.start;
  const pieces = source.split('');
  for (const here of [...bySite.values()].sort((one, other) => size(one) - size(other))) {
    const [{ site }] = here;
    const [before, after] = around(site, here);
    pieces[site.start] = before + pieces[site.start];
    pieces[site.end - 1] += after;
  }
  return pieces.join('');
}
