// Makes a test fail with nearly any seed, even if it gets longer. The seed mostly decides which node is
// elected and when, so this pass adds lines that force those events. If that is not enough, it repeats the
// test's lines in a loop.

import { DEFAULT_SEED, type ShrinkDraft } from '../draft.ts';
import { derandomizedDrafts, withElectLines } from '../explicit-drafts.ts';
import type { SeedSample } from '../other-seeds.ts';
import { repeatedDrafts, REPEAT_ROUNDS } from '../repeated-drafts.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/**
 * A rewrite gets one try to show the bug for every this many seeds that the draft misses. A very unreliable
 * draft gets more tries, because it may need a second rewrite before all seeds fail.
 */
const MISSES_PER_TRY = 6;
/** With `budgetWork`, the most rewrites to try in each round. Later ones seldom help. */
const LOW_BUDGET_REWRITES_MAX = 14;

interface SampledDraft {
  readonly draft: ShrinkDraft;
  readonly sample: SeedSample;
}

/** Hill climbing: applies one rewrite after another, as long as each makes more seeds show the bug. */
export function* makeSeedIndependent(search: ShrinkSearch): ShrinkPass {
  const { reproducer, seeds } = search;
  const { draft } = search.best;
  const sample = search.best.sample ?? (yield* seeds.sample(draft));
  if (sample === null) return;
  search.adopt(sample.isReliable ? { ...draft, seed: DEFAULT_SEED } : draft, sample);
  let reached: SampledDraft = { draft, sample };
  while (!reached.sample.isReliable) {
    const better = yield* findMoreReliableDraft(search, reached);
    if (better === null)
      return reproducer.isFailedCheck ? undefined : yield* tryRepeatLoop(search, reached);
    reached = better;
  }
  if (reached.draft !== draft) search.adopt(reached.draft, reached.sample);
}

function* findMoreReliableDraft(
  search: ShrinkSearch,
  { draft, sample }: SampledDraft,
): ShrinkPass<SampledDraft | null> {
  const { reproducer, seeds } = search;
  const { length } = sample.misses;
  const tries = Math.ceil(length / MISSES_PER_TRY);
  // Require an eighth fewer misses, because a smaller improvement is mostly chance.
  const most = Math.max(0, length - Math.ceil(length / 8));
  const lucky = reproducer.run(draft, { trace: true });
  yield null;
  const unlucky = reproducer.run({ ...draft, seed: sample.misses.at(0) ?? DEFAULT_SEED });
  let left = reproducer.isFrugal ? LOW_BUDGET_REWRITES_MAX : Infinity;
  for (const candidate of derandomizedDrafts(draft, lucky, unlucky)) {
    if (left-- === 0) break;
    const better = yield* seeds.sample(candidate, most, tries);
    if (better === null || (length === 0 && !better.isReliable)) continue;
    const seed = better.isReliable ? DEFAULT_SEED : better.faithful;
    if (seed !== undefined && search.fails({ ...candidate, seed }))
      return { draft: { ...candidate, seed }, sample: better };
  }
  return null;
}

function* tryRepeatLoop(search: ShrinkSearch, { draft }: SampledDraft): ShrinkPass {
  const { reproducer, seeds } = search;
  const lucky = reproducer.run(draft, { trace: true });
  const { world, cost } = lucky;
  if (cost === null) return;
  const timeout = world.nodes[0].options.electionTimeoutTicksMax;
  reproducer.isPlan = true;
  reproducer.allowRounds(cost, REPEAT_ROUNDS, timeout);
  try {
    for (const candidate of repeatedDrafts(withElectLines(draft, lucky), timeout)) {
      // Give up if the first seed misses the bug: a miss runs all rounds, and is expensive.
      const sample = yield* seeds.sample(candidate, 1, 1);
      const seedless = { ...candidate, seed: DEFAULT_SEED };
      if (sample?.isReliable === true && search.fails(seedless))
        return search.adopt(seedless, sample);
    }
  } finally {
    search.adopt(search.best.draft, search.best.sample, search.best.isFile);
  }
}
