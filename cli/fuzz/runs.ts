// Makes the runs of a campaign on several threads. Batches of runs come back in any order, but are counted in the order
// of their numbers. So the progress is always that of runs 0 to N, and an interruption loses only what was under way.

import type { Answered } from '../../system/workers/index.ts';
import type { Difference } from '../report/reporter.ts';
import { describeDifference } from '../run/determinism.ts';
import { type Campaign, specOf } from './campaign.ts';
import type { DifferentRun } from './progress-file.ts';
import { type Batch, bugOf } from './tasks.ts';
import { digestOf, NOTHING, sumOf, type Totals } from './totals.ts';
import type { Workers } from './workers.ts';

/** Runs and ticks of a batch, at most: handing one over costs as much as a few runs. */
const BATCH_RUNS = 32;
const BATCH_TICKS = 20_000;

/** What is to be done. */
export interface RunsOptions {
  readonly campaign: Campaign;
  readonly workers: Workers;
  /** Repeat every run to compare, if that is wanted. */
  readonly auditors: Workers | null;
  readonly jobs: number;
  readonly bail: boolean;
  /** The number of the first run that is not to be made. */
  readonly limit: number;
  /** What was counted before. */
  readonly done: Totals;
  /** Whether no further batch is to begin. */
  readonly isOver: () => boolean;
  readonly signal: AbortSignal;
  readonly ticketOf: (index: number) => string;
}

/**
 * Calls `count` with one batch after another, in the order of their runs. Errors: what `count` throws, and that threads do
 * not work at all; nothing is under way any more then.
 */
export async function makeRuns(
  options: RunsOptions,
  count: (totals: Totals, different: readonly DifferentRun[]) => void,
): Promise<'done' | 'silent'> {
  const { workers, auditors, jobs, bail, done, isOver } = options;
  const failure = new AbortController();
  const signal = AbortSignal.any([options.signal, failure.signal]);
  const batches = new BatchMaker({ ...options, signal });
  const waiting = new Map<number, Made>();
  let { limit } = options;
  let isSilent = false;
  let [next, given, ticks] = [done.runs, done.runs, done.ticks];
  const sizeOfBatch = (): number => {
    const usual = next === 0 ? BATCH_RUNS : Math.ceil((BATCH_TICKS * next) / ticks);
    // Near the end batches are short, so that all threads end at about the same time.
    return Math.min(BATCH_RUNS, usual, Math.ceil((limit - given) / (jobs * 4)));
  };
  const work = async (): Promise<void> => {
    while (given < limit && !signal.aborted && !isOver()) {
      const from = given;
      given = Math.min(limit, from + sizeOfBatch());
      const made = await batches.make(from, given);
      if (made === null || failure.signal.aborted) return;
      waiting.set(from, made);
      for (let batch = waiting.get(next); batch && next < limit; batch = waiting.get(next)) {
        waiting.delete(next);
        next += batch.totals.runs;
        ticks += batch.totals.ticks;
        isSilent = batch.isSilent === true;
        if (isSilent || (bail && batch.totals.failed > 0)) limit = next;
        count(batch.totals, batch.different);
      }
    }
  };
  const workOrFail = (): Promise<void> =>
    work().catch((error: unknown) => {
      failure.abort(error);
      workers.stop();
      auditors?.stop();
    });
  await Promise.all(Array.from({ length: jobs }, workOrFail));
  failure.signal.throwIfAborted();
  return isSilent ? 'silent' : 'done';
}

/** A batch that was made, and compared if that is wanted. */
interface Made extends Omit<Batch, 'hashes'> {
  readonly different: readonly DifferentRun[];
}

class BatchMaker {
  private readonly options: RunsOptions;
  /** Whether threads work at all. */
  private hasAnswer = false;

  constructor(options: RunsOptions) {
    this.options = options;
  }

  /** Null when it was interrupted. */
  async make(from: number, to: number): Promise<Made | null> {
    const { campaign, workers, bail, signal } = this.options;
    const answered = await workers.ask('batch', { campaign, from, to, bail });
    if (answered.kind === 'answer') {
      this.hasAnswer = true;
      if (answered.answer?.isSilent) return { ...answered.answer, different: [] };
      return answered.answer && this.compared(from, answered.answer);
    }
    if (signal.aborted) return null;
    if (answered.kind === 'lost' && !this.hasAnswer) throw answered.error;
    if (to - from === 1) return { totals: this.lostRun(from, answered), different: [] };
    // One of the runs ended its thread. The halves are made again, apart, until only that run is left.
    const middle = (from + to) >> 1;
    const first = await this.make(from, middle);
    if (first === null || first.isSilent || (bail && first.totals.failed > 0)) return first;
    const second = await this.make(middle, to);
    if (second === null) return null;
    return {
      ...second,
      totals: sumOf(first.totals, second.totals),
      different: [...first.different, ...second.different],
    };
  }

  /** Repeats the runs of a batch on other threads. Of those that differ, the first is reported. */
  private async compared(from: number, { totals, hashes }: Batch): Promise<Made | null> {
    const { campaign, auditors, signal } = this.options;
    if (auditors === null) return { totals, different: [] };
    const to = from + hashes.length;
    const answered = await auditors.ask('repeat', { campaign, from, to, bail: false });
    if (signal.aborted) return null;
    if (answered.kind !== 'answer') {
      const message = `runs ${from} to ${to - 1} do not end when they are repeated`;
      const difference = { message, first: 'all end', second: reasonOf(answered) };
      return { totals, different: [{ index: from, difference }] };
    }
    const seconds = answered.answer ?? [];
    const offset = hashes.findIndex((hash, at) => hash !== seconds[at]);
    if (offset === -1) return { totals, different: [] };
    const hashesThere = [hashes[offset] ?? '', seconds[offset] ?? ''] as const;
    const difference = await this.difference(from + offset, hashesThere);
    return { totals, different: [{ index: from + offset, difference }] };
  }

  /** Where the traces of a run part, if they still do when it is made once more. */
  private async difference(
    index: number,
    [first, second]: readonly [string, string],
  ): Promise<Difference> {
    const { campaign, workers, auditors } = this.options;
    const order = { campaign, index };
    const one = await workers.ask('trace', order);
    const other = await auditors?.ask('trace', order);
    const runs = [one, other].flatMap((each) => (each?.kind === 'answer' && each.answer) || []);
    const [a, b] = runs;
    if (a !== undefined && b !== undefined && a.hash !== b.hash) {
      return describeDifference(a, b);
    }
    const message = `two runs with seed ${specOf(campaign, index).seed} come to different hashes`;
    return { message, first: `hash ${first}`, second: `hash ${second}` };
  }

  /** A run that nothing came back from counts as a failed one. */
  private lostRun(index: number, answered: Lost): Totals {
    const reason = reasonOf(answered);
    const { seed } = specOf(this.options.campaign, index);
    const hash = '-'.repeat(16);
    const bug = bugOf({
      index,
      hash,
      ticket: this.options.ticketOf(index),
      verdict: 'broken',
      property: 'broken',
      level: 'harm',
      message: `the run of seed ${seed} ${reason}`,
      signature: `broken: a run ${reason}`,
      ticks: 0,
      statements: 0,
      plan: null,
    });
    return { ...NOTHING, runs: 1, failed: 1, digest: digestOf(index, hash), bugs: [bug] };
  }
}

type Lost = Exclude<Answered<unknown>, { readonly kind: 'answer' }>;

function reasonOf(answered: Lost): string {
  return answered.kind === 'lost' ? `ends its thread: ${answered.error.message}` : 'hangs';
}
