// The thread of the benchmark: plants a bug, searches for it, shrinks what was caught.

import { Hunt, Shrinker } from '../../../fuzz/index.ts';
import {
  type ThreadHeartbeat,
  createThreadTaskHandler,
} from '../../../apps/system/workers/index.ts';
import {
  type Bug,
  BugError,
  loadCleanEngine,
  plantBug,
  type PlantedEngine,
} from '../planting/index.ts';
import type { Answer, SearchResult, SearchOrder, Order, ShrinkOrder } from './workers.ts';

/** Ticks between two looks at the clock. */
const SLICE_TICKS = 200;
/** Runs of the shrinker between two looks at the clock. */
const SLICE_RUNS = 5;
/** The time for a second search with assertions, as a share of the budget. */
const ASSERTIONS_SHARE = 0.25;

let cleanEngine: Promise<PlantedEngine> | null = null;
/** The last bug that was planted: what it is shrunk with is mostly what it was searched for with. */
let planted: { readonly words: string; readonly engine: Promise<PlantedEngine> } | null = null;

export default createThreadTaskHandler(carryOut);

async function carryOut(order: Order, heartbeat: ThreadHeartbeat): Promise<Answer> {
  cleanEngine ??= loadCleanEngine();
  const clean = await cleanEngine;
  heartbeat.beat();
  try {
    const engine = await engineWith(order.bug);
    heartbeat.beat();
    return order.kind === 'search'
      ? search(engine, clean, order, heartbeat)
      : shrink(engine, clean, order, heartbeat);
  } catch (error) {
    if (!(error instanceof BugError)) throw error;
    return { kind: 'unplantable', problem: error.message };
  }
}

function engineWith(bug: Bug | null): Promise<PlantedEngine> {
  // Build another one, so that the clean engine is also compared with itself.
  if (bug === null) return loadCleanEngine();
  const words = JSON.stringify(bug);
  if (planted?.words !== words) planted = { words, engine: plantBug(bug) };
  return planted.engine;
}

/** A violated property says more than an assertion of the core, so assertions get their turn last. */
function search(
  engine: PlantedEngine,
  clean: PlantedEngine,
  order: SearchOrder,
  heartbeat: ThreadHeartbeat,
): Answer {
  const { bug, seed, first, seconds } = order;
  const runs = { seed, first };
  if (bug === null) return pursue(new Hunt(engine, runs), order, heartbeat);
  const lenient = pursue(new Hunt(engine, { ...runs, clean }), order, heartbeat);
  if (lenient.find !== null || lenient.seconds < seconds) return lenient;
  const withAssertions = new Hunt(engine, { ...runs, clean, assertions: true });
  const strict = pursue(
    withAssertions,
    { ...order, seconds: seconds * ASSERTIONS_SHARE },
    heartbeat,
  );
  if (strict.find === null) return lenient;
  return {
    ...lenient,
    find: strict.find,
    runs: lenient.runs + strict.runs,
    ticks: lenient.ticks + strict.ticks,
    seconds: lenient.seconds + strict.seconds,
  };
}

function pursue(
  search: Hunt,
  { seconds, runsMax }: SearchOrder,
  heartbeat: ThreadHeartbeat,
): SearchResult {
  const started = performance.now();
  const passed = (): number => (performance.now() - started) / 1000;
  while (!search.advance(SLICE_TICKS)) {
    heartbeat.beat();
    // A run more was begun already.
    if (heartbeat.isStopped || search.runs > runsMax || passed() >= seconds) break;
  }
  const { runs, ticks, find, falseAlarms } = search;
  return { kind: 'searched', runs, ticks, find, falseAlarms, seconds: passed() };
}

function shrink(
  engine: PlantedEngine,
  clean: PlantedEngine,
  order: ShrinkOrder,
  heartbeat: ThreadHeartbeat,
): Answer {
  const { plan, property, seconds } = order;
  const started = performance.now();
  const passed = (): number => (performance.now() - started) / 1000;
  const options = { clean, lenient: true, expect: true };
  try {
    const wanted = property === null ? options : { ...options, property };
    let shrinker = new Shrinker(engine, plan, wanted);
    if (!shrinker.fails) shrinker = new Shrinker(engine, plan, { ...wanted, lenient: false });
    if (!shrinker.fails) {
      return { kind: 'unshrinkable', problem: 'run as a scenario, it does not fail' };
    }
    let isCut = false;
    while (!isCut && !shrinker.advance(SLICE_RUNS)) {
      heartbeat.beat();
      isCut = heartbeat.isStopped || passed() >= seconds;
    }
    return { kind: 'shrunken', text: shrinker.best.text, seconds: passed(), isCut };
  } catch (error) {
    // An engine that was damaged may do anything, and so may a plan that it wrote.
    return {
      kind: 'unshrinkable',
      problem: error instanceof Error ? error.message : String(error),
    };
  }
}
