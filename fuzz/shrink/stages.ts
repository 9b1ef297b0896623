// The order of the shrinking passes:
//
// 1. Reduce: the passes that remove the most for the least work.
// 2. Make the test independent of its seed, before its waits are cut to what that one seed needs.
// 3. Refine: minimize the test with the rest of the budget.

import { READABLE_LINES_MAX } from './budget.ts';
import { isSmaller } from './draft.ts';
import { makeDeterministic } from './passes/make-deterministic.ts';
import { makeElectionsExplicit } from './passes/make-elections-explicit.ts';
import { mutateRandomly } from './passes/mutate-randomly.ts';
import { nameLeader } from './passes/name-leader.ts';
import {
  removeLinesAfterStall,
  removeChunks,
  removeChunksOfSize,
  removeLinesByKind,
  removeLargeChunks,
  removeTail,
} from './passes/remove-lines.ts';
import { replayCommands } from './passes/replay-commands.ts';
import { makeSeedIndependent } from './passes/remove-seed.ts';
import { makeTimesRelative, shortenTimes } from './passes/shorten-times.ts';
import { removeNodes, removeNonTimingOptions, shrinkCluster } from './passes/shrink-cluster.ts';
import { simplifyLines } from './passes/simplify-lines.ts';
import { startFromLogs } from './passes/start-from-logs.ts';
import { replacePrefixWithState } from './passes/start-late.ts';
import type { ShrinkPass, ShrinkSearch } from './search.ts';
import { withJoinedWaits } from './waits.ts';

/** The progress of the passes, which they update for the caller. */
export interface ShrinkStatus {
  /** The name of the current phase, such as `remove statements`. */
  phase: string;
  /** Whether refinement was cut short, to leave budget for making the test independent of its seed. */
  isCut: boolean;
}

/** Reduction stops at this share of the budget, to leave work for making the test independent of its seed. */
const REDUCTION_BUDGET_PERCENT = 65;
/**
 * If the test still needs its seed, refinement stops at this share of the budget, for a second try to remove
 * it.
 */
const REFINEMENT_BUDGET_PERCENT = 80;
/**
 * A draft that is too long to read keeps shrinking up to this share of the budget. It seldom fails with other
 * seeds.
 */
const LONG_DRAFT_BUDGET_PERCENT = 95;
/** Budget is reserved for this many runs with other seeds. */
const RESERVED_SEED_RUNS = 16;
/** Caps the random mutations. The budget alone would not, because many mutations need no run. */
const MUTATIONS_MAX = 20_000;

export function* allPasses(search: ShrinkSearch, status: ShrinkStatus): ShrinkPass {
  const { reproducer } = search;
  const isLate = (percent: number): boolean => {
    const { draft } = search.best;
    if (draft.lines.length > READABLE_LINES_MAX)
      return reproducer.hasSpent(LONG_DRAFT_BUDGET_PERCENT);
    const reserve = RESERVED_SEED_RUNS * (reproducer.hit(draft)?.price ?? 0);
    // If even half of the budget would not pay for the seeds, a smaller draft is worth more.
    if (reproducer.exceeds(50, reserve)) return reproducer.hasSpent(LONG_DRAFT_BUDGET_PERCENT);
    return reproducer.hasSpent(percent) || reproducer.hasSpent(100, reserve);
  };
  yield* runPassUntil(() => isLate(REDUCTION_BUDGET_PERCENT), reduce(search, status));
  yield* seedRemovalPhase(search, status);
  if (!search.isReliable) {
    status.isCut = !(yield* runPassUntil(
      () => isLate(REFINEMENT_BUDGET_PERCENT),
      refine(search, status),
    ));
    yield* seedRemovalPhase(search, status);
    if (!search.isReliable) return;
    status.isCut = false;
  }
  yield* refine(search, status);
}

function* reduce(search: ShrinkSearch, status: ShrinkStatus): ShrinkPass {
  status.phase = 'remove statements';
  yield* replayCommands(search);
  yield* removeTail(search);
  yield* removeLinesAfterStall(search);
  yield* replacePrefixWithState(search);
  yield* removeLinesByKind(search);
  yield* removeLargeChunks(search);
  yield* removeChunksOfSize(search, 1);
  status.phase = 'shrink the cluster';
  yield* removeNonTimingOptions(search);
  yield* removeNodes(search);
  status.phase = 'remove statements';
  yield* makeTimesRelative(search);
  yield* removeTail(search);
  yield withJoinedWaits(search.current);
  if (search.isLong) yield* removeLargeChunks(search);
  yield* removeChunksOfSize(search, 1);
  status.phase = 'remove randomness';
  yield* makeDeterministic(search);
}

function* seedRemovalPhase(search: ShrinkSearch, status: ShrinkStatus): ShrinkPass {
  status.phase = 'remove the seed';
  search.current = search.best.draft;
  yield* makeTimesRelative(search);
  yield* search.becomeFile();
  search.current = search.best.draft;
  yield* makeSeedIndependent(search);
}

function* refine(search: ShrinkSearch, status: ShrinkStatus): ShrinkPass {
  status.phase = 'simplify';
  if (search.reproducer.isFrugal) yield* search.inOneStep(refineOnLowBudget);
  else yield* searchThoroughly(search, status);
  if (search.best.isFile) return;
  yield* search.becomeFile();
  if (search.best.isFile && !search.reproducer.isFrugal) yield* minimize(search);
}

/** One round of the passes that are worth a small budget. The round ends with a draft that needs every line. */
function* refineOnLowBudget(search: ShrinkSearch): ShrinkPass {
  if (search.isLong) yield* removeLargeChunks(search);
  yield* removeChunksOfSize(search, 1);
  yield* shrinkCluster(search);
  yield* removeChunksOfSize(search, 2);
  yield* simplifyLines(search);
  yield* shortenTimes(search);
  while (yield* removeChunksOfSize(search, 1)) continue;
  yield withJoinedWaits(search.current);
}

function* searchThoroughly(search: ShrinkSearch, status: ShrinkStatus): ShrinkPass {
  yield* minimize(search);
  if (!search.reproducer.isFailedCheck && !search.isReliable) {
    status.phase = 'make elections explicit';
    const before = search.current;
    yield* makeElectionsExplicit(search);
    if (search.current !== before) yield* minimize(search);
    search.preferShorter();
  }
  yield* search.becomeFile();
  yield* mutate(search, status);
  status.phase = 'make it minimal';
  yield* minimize(search);
}

function* mutate(search: ShrinkSearch, status: ShrinkStatus): ShrinkPass {
  status.phase = 'try random changes';
  for (let number = 0; number < MUTATIONS_MAX && search.isPromising; number += 1) {
    const before = search.current;
    yield* mutateRandomly(search, number);
    if (isSmaller(search.current, before)) yield* minimize(search);
    yield* search.becomeFile();
  }
  search.current = search.best.draft;
}

/** Repeats some passes until none of them finds anything smaller. */
function* minimize(search: ShrinkSearch): ShrinkPass {
  const { isFailedCheck } = search.reproducer;
  // Replace setup lines by initial logs only for a violation. Why a check fails may depend on how the logs
  // arose.
  const last = isFailedCheck ? nameLeader : startFromLogs;
  let before;
  do {
    before = search.current;
    for (const pass of [removeChunks, shrinkCluster, simplifyLines, shortenTimes, last])
      yield* search.inOneStep(pass);
    if (search.current === before) yield* makeDeterministic(search);
  } while (search.current !== before);
}

/** A pass that ends early once a condition holds. Returns whether the pass came to its own end. */
function* runPassUntil(isOver: () => boolean, pass: ShrinkPass): ShrinkPass<boolean> {
  for (let step = pass.next(false); step.done !== true;) {
    const isAccepted = yield step.value;
    if (isOver()) {
      pass.return();
      return false;
    }
    step = pass.next(isAccepted);
  }
  return true;
}
