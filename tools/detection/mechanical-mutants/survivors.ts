// The list of the mutants that pass the suite, and how it compares with a search.

import { readFileSync } from 'node:fs';
import type { Fate } from './search.ts';

const VERDICTS = [
  'equivalent',
  'harmless',
  'noticed',
  'other-design',
  'undecided',
  'hole',
] as const;

interface Group {
  readonly verdict: (typeof VERDICTS)[number];
  readonly reason: string;
  readonly mutants: readonly string[];
}

export type Survivors = ReadonlyMap<string, Group['verdict']>;

/** Errors: throws for a group without a verdict or a reason. */
export function readSurvivors(path: string): Survivors {
  const groups = JSON.parse(readFileSync(path, 'utf8')) as Group[];
  const bad = groups.findIndex(({ verdict, reason }) => !VERDICTS.includes(verdict) || !reason);
  if (bad >= 0)
    throw new Error(`${path}: group ${bad + 1} needs a reason, and one of ${VERDICTS.join(', ')}`);
  return new Map(
    groups.flatMap(({ verdict, mutants }) => mutants.map((id) => [id, verdict] as const)),
  );
}

export function lineOf({ mutant, end, passed, left, changed }: Fate): string {
  const tests = `passes ${passed.length} of the ${passed.length + left.size} tests in which it differs, ${changed} with another course`;
  return `${mutant.file}:${mutant.line}  ${mutant.id}\n    ${end?.failure ?? tests}`;
}

export function problemsOf(fates: readonly Fate[], listed: Survivors): string[] {
  return fates.flatMap((fate) => {
    const verdict = listed.get(fate.mutant.id);
    if (fate.end === undefined) return verdict === undefined ? `not listed: ${lineOf(fate)}` : [];
    return verdict === undefined ? [] : `listed as ${verdict}, but fails: ${lineOf(fate)}`;
  });
}

export function summaryOf(fates: readonly Fate[], listed: Survivors): string {
  const kinds = fates.map(({ end, mutant }) => end?.kind ?? listed.get(mutant.id) ?? 'not listed');
  const counts = ['caught', 'runaway', ...VERDICTS, 'not listed'].map(
    (kind) => `${kinds.filter((one) => one === kind).length} ${kind}`,
  );
  const open = fates.filter(({ end, left }) => end === undefined && left.size > 0);
  const runs = open.reduce((sum, { left }) => sum + left.size, 0);
  return `${fates.length} mutants: ${counts.join(', ')}\nnot run: ${runs} tests of ${open.length} survivors`;
}
