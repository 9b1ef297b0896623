// Makes a test fail with nearly any seed. The seed mostly decides which node is elected and when, so this says in a line what
// luck has done. The test may get longer.

import { DEFAULT_SEED, type Draft } from '../draft.ts';
import { explicitDrafts } from '../explicit-drafts.ts';
import type { Sample } from '../other-seeds.ts';
import type { Pass, Search } from '../search.ts';

/** A change gets a try with one seed for so many that the draft has missed, because it may need a second change to suit all. */
const MISSES_PER_TRY = 5;

/** Climbs from change to change, while each lets more seeds show the bug. */
export function* removeSeed(search: Search): Pass {
  const { draft } = search.best;
  const first = search.best.sample ?? (yield* search.seeds.sample(draft));
  if (first === null) return;
  search.adopt(draft, first);
  let reached: Sampled | null = { draft, sample: first };
  while (reached !== null && !reached.sample.isReliable) reached = yield* improved(search, reached);
  if (reached !== null) search.adopt(reached.draft, reached.sample);
}

interface Sampled {
  readonly draft: Draft;
  readonly sample: Sample;
}

function* improved(search: Search, { draft, sample }: Sampled): Pass<Sampled | null> {
  const { length } = sample.misses;
  const tries = Math.ceil(length / MISSES_PER_TRY);
  const run = search.reproducer.run(draft, true);
  for (const candidate of explicitDrafts(draft, run, search.language)) {
    const better = yield* search.seeds.sample(candidate, Math.max(0, length - 1), tries);
    if (better === null || (length === 0 && !better.isReliable)) continue;
    const seed = better.isReliable ? DEFAULT_SEED : better.faithful;
    if (seed !== undefined && search.fails({ ...candidate, seed }))
      return { draft: { ...candidate, seed }, sample: better };
  }
  return null;
}
