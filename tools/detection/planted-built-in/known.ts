// Results of earlier searches, as `--json` printed them. So a table that takes hours can be made in parts.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describeSystemError, UsageError } from '../../../apps/system/common/exit.ts';
import type { Target } from './bugs.ts';
import { type Row, rowOf } from './rows.ts';
import type { Trial } from './trial.ts';

const HINT = 'use --known with files that `npm run planted-built-in -- --json` wrote';

/** A line for a bug, as far as it is read. */
interface KnownRow {
  readonly type: 'bug' | 'summary';
  readonly bug: string;
  readonly trials: readonly Trial[];
  /** Why the bug could not be planted. */
  readonly problem?: string;
}

/**
 * The rows for some bugs. If a bug has several, the last one counts. Rows with fewer searches than `seeds` are ignored.
 * Errors: throws a `UsageError` for a file that `--json` did not write.
 */
export function readKnown(
  files: readonly string[],
  folder: string,
  targets: readonly Target[],
  seeds: number,
): readonly Row[] {
  const known = new Map<string, KnownRow>();
  for (const file of files) {
    for (const row of rowsIn(file, folder)) if (row.trials.length >= seeds) known.set(row.bug, row);
  }
  return targets.flatMap((target) => {
    const row = known.get(target.bug.id);
    return row === undefined ? [] : [rowOf(target, row.trials)];
  });
}

function rowsIn(file: string, folder: string): KnownRow[] {
  let text: string;
  try {
    text = readFileSync(resolve(folder, file), 'utf8');
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${describeSystemError(error)}`, HINT);
  }
  return text.split('\n').flatMap((line, at, lines) => {
    if (line.trim() === '') return [];
    let row: Partial<KnownRow> | null = null;
    try {
      row = JSON.parse(line) as Partial<KnownRow> | null;
    } catch {
      // An interrupted search may have written a part of its last line.
      if (at === lines.length - 1) return [];
    }
    if (row?.type === 'summary' || row?.problem !== undefined) return [];
    const isComplete = row?.trials?.every(({ seconds }) => typeof seconds === 'number');
    if (isComplete === true) return [row as KnownRow];
    throw new UsageError(`line ${at + 1} of ${file} is not a result for a bug`, HINT);
  });
}
