// The order of the passes. Those that remove the most for the least work come first, then the test is made independent of
// its seed, and what is left of the budget makes it minimal.

import { isSmaller } from './draft.ts';
import { makeDeterministic } from './passes/make-deterministic.ts';
import { makeElectionsExplicit } from './passes/make-elections-explicit.ts';
import { mutateRandomly } from './passes/mutate-randomly.ts';
import { nameLeader } from './passes/name-leader.ts';
import { removeChunks, removeTail } from './passes/remove-lines.ts';
import { removeSeed } from './passes/remove-seed.ts';
import { makeTimesRelative, shortenTimes } from './passes/shorten-times.ts';
import { shrinkCluster } from './passes/shrink-cluster.ts';
import { simplifyLines } from './passes/simplify-lines.ts';
import { startFromLogs } from './passes/start-from-logs.ts';
import type { Pass, Search } from './search.ts';

/** What a caller can watch. */
export interface Stage {
  /** What is being tried. */
  phase: string;
}

/** The share of the budget after which the seed is removed, even if the draft could be smaller. */
const REDUCTION_PERCENT = 60;
/** The most random mutations. Many need no run, so the budget does not bound them. */
const MUTATIONS_MAX = 20_000;

export function* allPasses(search: Search, stage: Stage): Pass {
  const { reproducer } = search;
  yield* until(() => reproducer.hasSpent(REDUCTION_PERCENT), reduce(search, stage));
  search.current = search.best.draft;
  stage.phase = 'remove the seed';
  yield* search.becomeFile();
  yield* removeSeed(search);
  if (!reproducer.isFrugal) yield* mutate(search, stage);
  stage.phase = 'make it minimal';
  yield* minimize(search);
  if (!search.best.isFile) {
    yield* search.becomeFile();
    if (search.best.isFile) yield* minimize(search);
  }
  if (search.isReliable) return;
  stage.phase = 'remove the seed';
  yield* removeSeed(search);
  if (search.isReliable) yield* minimize(search);
}

function* reduce(search: Search, stage: Stage): Pass {
  const { isFailedCheck } = search.reproducer;
  stage.phase = 'remove statements';
  yield* removeTail(search);
  yield* removeChunks(search);
  stage.phase = 'shrink the cluster';
  yield* shrinkCluster(search);
  yield* removeChunks(search);
  stage.phase = 'remove randomness';
  yield* makeDeterministic(search);
  stage.phase = 'shorten times';
  yield* makeTimesRelative(search);
  if (!isFailedCheck) yield* startFromLogs(search);
  yield* removeTail(search);
  yield* removeChunks(search);
  stage.phase = 'simplify';
  yield* minimize(search);
  if (isFailedCheck) return;
  stage.phase = 'make elections explicit';
  const before = search.current;
  yield* makeElectionsExplicit(search);
  if (search.current === before) return;
  yield* minimize(search);
  search.preferShorter();
}

function* mutate(search: Search, stage: Stage): Pass {
  stage.phase = 'try random changes';
  for (let number = 0; number < MUTATIONS_MAX && search.isPromising; number += 1) {
    const before = search.current;
    yield* mutateRandomly(search, number);
    if (isSmaller(search.current, before)) yield* minimize(search);
    yield* search.becomeFile();
  }
  search.current = search.best.draft;
}

/** Repeats the passes of `round` until none of them finds anything smaller. */
function* minimize(search: Search): Pass {
  let before;
  do {
    before = search.current;
    yield* round(search);
  } while (search.current !== before);
}

function* round(search: Search): Pass {
  const before = search.current;
  const { isFailedCheck } = search.reproducer;
  yield* shortenTimes(search);
  yield* removeChunks(search);
  yield* simplifyLines(search);
  // A violated property does not depend on how the logs came about, but the reason of a failed
  // check may.
  if (!isFailedCheck) yield* startFromLogs(search);
  yield* shrinkCluster(search);
  if (isFailedCheck) yield* nameLeader(search);
  if (search.current === before) yield* makeDeterministic(search);
}

/** A pass that ends early once a condition holds. */
function* until(isOver: () => boolean, pass: Pass): Pass {
  for (let step = pass.next(false); step.done !== true;) {
    const isAccepted = yield step.value;
    step = isOver() ? pass.return() : pass.next(isAccepted);
  }
}
