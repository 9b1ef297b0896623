// Keeps the runs of a fuzz session apart. `saltOf` hashes a text through one number, so about 480 of the
// first million seeds `1.0`, `1.1`, … give the same draws as an earlier one. No formula for a seed can
// avoid that, because a million values of 30 bits always collide. So such a run takes another seed.

import { type Salt, saltOf } from '../../sim/index.ts';

/** How many runs of a session differ for certain. The seed of a later run needs no table. */
export const DISTINCT_RUNS = 1_000_000;
/** How many sessions' tables are kept, for a worker that serves several sessions in turn. */
const TABLES_MAX = 8;

interface SessionSeeds {
  /** One salt for each run so far. */
  readonly salts: Set<Salt>;
  /** The seeds that replace those of colliding runs, by the run's number. */
  readonly replaced: Map<number, string>;
}

const tables = new Map<string, SessionSeeds>();

/**
 * The seed from which a run draws: `1.47` itself, or `1.47.1` if an earlier run of the session `1` has
 * the draws of `1.47`. It hashes the seeds of all earlier runs once, at about a second and 40 MB for a million.
 */
export function distinctSeedOf(seed: string): string {
  const [, session, digits] = /^(.+)\.(0|[1-9]\d*)$/s.exec(seed) ?? ([] as (string | undefined)[]);
  const index = Number(digits);
  if (session === undefined || index >= DISTINCT_RUNS) return seed;
  const { salts, replaced } = tableOf(session);
  for (let run = salts.size; run <= index; run++) {
    salts.add(saltOf(`${session}.${run}`, ''));
    for (let attempt = 1; salts.size === run; attempt++) {
      const other = `${session}.${run}.${attempt}`;
      replaced.set(run, other);
      salts.add(saltOf(other, ''));
    }
  }
  return replaced.get(index) ?? seed;
}

function tableOf(session: string): SessionSeeds {
  const known = tables.get(session);
  if (known !== undefined) return known;
  if (tables.size === TABLES_MAX) tables.clear();
  const table = { salts: new Set<Salt>(), replaced: new Map<number, string>() };
  tables.set(session, table);
  return table;
}
