// Checks the benchmark itself: a bug that cannot be missed must be found, and no run may fail without a bug. Otherwise the
// other results prove nothing.

import type { Bug } from '../planting/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { falseAlarmText } from './rows.ts';
import { tryBug } from './trial.ts';
import type { Workers } from './workers.ts';

/** Every candidate wins with its own vote. */
export const CANARY: Bug = {
  id: 'canary',
  category: 'election',
  property: 'elected-by-quorum',
  summary: 'One vote is a majority, so that every candidate wins.',
  source: 'made up; rule: paper section 5.2',
  edits: [{ file: 'core/quorum.ts', find: 'Math.trunc(voters.length / 2) + 1', replace: '1' }],
};

/** Runs in which the canary must be found. Clusters of one node and short runs may not show it. */
const CANARY_RUNS_MAX = 20;
/** Runs without a bug, all of which must pass. */
const CLEAN_RUNS = 40;
/** Far more than either takes, because runs are the limit. */
const SECONDS_MAX = 600;

/** Returns a sentence for each problem; undefined if it was interrupted. */
export async function checkPipeline(
  workers: Workers,
  seed: string,
  shrinks: boolean,
  interrupted: AbortSignal,
): Promise<readonly string[] | undefined> {
  const target = { bug: CANARY, property: 'elected-by-quorum', handwritten: null } as const;
  const patienceMs = SECONDS_MAX * 1000;
  const limited: Workers = {
    run: (order) =>
      workers.run(
        order.kind === 'search' ? { ...order, runsMax: CANARY_RUNS_MAX } : order,
        patienceMs,
      ),
    stop: () => workers.stop(),
    [Symbol.asyncDispose]: () => workers[Symbol.asyncDispose](),
  };
  const options = { budget: SECONDS_MAX, shrinks, patienceMs };
  const cleanSearch = { bug: null, seed, first: 0, seconds: SECONDS_MAX, runsMax: CLEAN_RUNS };
  const [tried, clean] = await Promise.all([
    tryBug(target, seed, limited, options, interrupted),
    workers.run({ kind: 'search', ...cleanSearch }, patienceMs),
  ]);
  if (interrupted.aborted || tried === undefined) return undefined;
  const problems: string[] = [];
  if (clean.kind !== 'answer' || clean.answer.kind !== 'searched') {
    problems.push('the engine without a bug does not run');
  } else if (clean.answer.find !== null) {
    problems.push(falseAlarmText(clean.answer.find));
  } else if (clean.answer.runs <= CLEAN_RUNS) {
    problems.push(`the engine without a bug made only ${counted(clean.answer.runs, 'run')}`);
  }
  if ('unplantable' in tried) problems.push(`the canary cannot be planted: ${tried.unplantable}`);
  else if (tried.catch === null) {
    problems.push(`the canary, which affects every election, was not found: ${tried.reason ?? ''}`);
  } else if (!tried.catch.isOwn) {
    problems.push(`the canary violated ${tried.catch.property}, not ${CANARY.property}`);
  } else if (shrinks && tried.catch.scenario === null) {
    problems.push(`the run that found the canary cannot be shrunk: ${tried.catch.remark ?? ''}`);
  }
  return problems;
}
