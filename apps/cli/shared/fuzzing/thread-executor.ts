// Makes runs and shrinks failures on this machine's threads: for a whole fuzz session, for a shard,
// or for a queue.

import { CONSECUTIVE_TIMEOUTS_MAX } from '../../../system/runs/execute.ts';
import type { ShrinkReply } from '../../../bugs/failures/triage.ts';
import type { TaskOutcome } from '../../../system/workers/index.ts';
import type { RunDivergence } from '../report/reporter.ts';
import { describeRunDivergence } from '../session/determinism.ts';
import type {
  RunRange,
  RunnerSettings,
  ShrinkTaskRequest,
  RunRangeSummary,
  FuzzTotals,
} from '../session/schemas.ts';
import { runSpecAt } from '../session/run-ids.ts';
import type { RangeExecutor } from './runs.ts';
import {
  crashOrHangText,
  shrinkResultFromWorker,
  runRangeIsolatingCrashes,
  faultedTestsInRange,
  type FaultedTestSource,
} from './summary.ts';
import { onceOn } from '../session/once.ts';
import { type RunBatchResult, type RunBatchRequest, runOrderOf } from '../session/batch.ts';
import type { Workers } from '../session/workers.ts';

/**
 * The most runs, and roughly the most ticks, in a range that is sent to a thread. Runs are sent in
 * ranges, because each message to a thread costs as much as a few runs.
 */
const RUNS_PER_RANGE_MAX = 32;
const TICKS_PER_RANGE_MAX = 20_000;

export interface ThreadRunnerOptions {
  readonly workers: Workers;
  /** With `--check-determinism`: separate threads that repeat every run. */
  readonly auditors: Workers | null;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** For `fuzz FILE`: gives each run's test with its added fault. */
  readonly variants?: FaultedTestSource | undefined;
}

export class ThreadExecutor implements RangeExecutor {
  private readonly search: RunnerSettings;
  private readonly threads: ThreadRunnerOptions;
  private isStopped = false;

  constructor(search: RunnerSettings, threads: ThreadRunnerOptions) {
    this.search = search;
    this.threads = threads;
  }

  get width(): number {
    return this.threads.jobs;
  }

  sizeOf({ from, to }: RunRange, { runs, ticks }: FuzzTotals): number {
    const usual = runs === 0 ? RUNS_PER_RANGE_MAX : Math.ceil((TICKS_PER_RANGE_MAX * runs) / ticks);
    // The first ranges are short so that a bug is announced early, and the last so that all threads
    // end at about the same time. Even the first range is long enough to give up on an adapter that
    // never answers.
    const early = CONSECUTIVE_TIMEOUTS_MAX + (runs >> 2);
    const late = Math.ceil((to - from) / (this.width * 4));
    return Math.min(RUNS_PER_RANGE_MAX, usual, early, late);
  }

  /** Makes a range of runs on a thread. Rejects if a thread fails even on an empty range. */
  make(range: RunRange): Promise<RunRangeSummary | null> {
    return runRangeIsolatingCrashes(
      range,
      this.search,
      (part) => this.attempt(part),
      this.threads.variants,
    );
  }

  async shrink(order: ShrinkTaskRequest): Promise<ShrinkReply> {
    return shrinkResultFromWorker(await this.threads.workers.ask('shrink', order));
  }

  stop(): void {
    this.isStopped = true;
    this.threads.workers.stop();
    this.threads.auditors?.stop();
  }

  private get isOver(): boolean {
    return this.isStopped || this.threads.signal.aborted;
  }

  private orderFor(range: RunRange): RunBatchRequest {
    return {
      ...this.search,
      ...range,
      variants: faultedTestsInRange(range, this.threads.variants),
    };
  }

  private async attempt(range: RunRange): Promise<TaskOutcome<RunRangeSummary | null>> {
    const { workers } = this.threads;
    const answered = await workers.ask('batch', this.orderFor(range));
    if (answered.kind === 'answer') {
      const batch = answered.answer;
      return { kind: 'answer', answer: batch && (await this.compared(range.from, batch)) };
    }
    if (this.isOver) return { kind: 'answer', answer: null };
    if (answered.kind === 'stuck') return answered;
    // If a thread also fails on an empty range, no run is to blame.
    const idle = await workers.ask('batch', { ...this.search, from: 0, to: 0 });
    if (idle.kind === 'lost') throw idle.error;
    return answered;
  }

  /** Repeats a batch's runs on other threads, and reports the first run whose hash differs. */
  private async compared(from: number, batch: RunBatchResult): Promise<RunRangeSummary | null> {
    const { totals, hashes, isSilent } = batch;
    const { auditors } = this.threads;
    if (isSilent) return { totals, different: [], isSilent };
    if (auditors === null) return { totals, different: [] };
    const to = from + hashes.length;
    const answered = await auditors.ask('repeat', this.orderFor({ from, to }));
    if (this.isOver) return null;
    if (answered.kind !== 'answer') {
      const message = `runs ${from} to ${to - 1} do not end when they are repeated`;
      const difference = { message, first: 'all end', second: crashOrHangText(answered) };
      return { totals, different: [{ index: from, difference }] };
    }
    const seconds = answered.answer ?? [];
    const offset = hashes.findIndex((hash, at) => hash !== seconds[at]);
    if (offset === -1) return { totals, different: [] };
    const hashesThere = [hashes[offset] ?? '', seconds[offset] ?? ''] as const;
    const difference = await this.difference(from + offset, hashesThere);
    return { totals, different: [{ index: from + offset, difference }] };
  }

  /**
   * Repeats a nondeterministic run twice with traces, and finds where the traces diverge, if they
   * do.
   */
  private async difference(
    index: number,
    [first, second]: readonly [string, string],
  ): Promise<RunDivergence> {
    const { campaign: session } = this.search;
    const order = { session, index, variant: this.threads.variants?.at(index) };
    const { workers, auditors } = this.threads;
    const traced = { run: runOrderOf(order), options: { coverage: session.coverage, trace: true } };
    const one = await onceOn(workers, traced);
    const other = auditors && (await onceOn(auditors, traced));
    if (one && other && one.result.hash !== other.result.hash)
      return describeRunDivergence(one.result, other.result);
    const which = order.variant
      ? `of ${order.variant.origin}`
      : `with seed ${runSpecAt(session, index).seed}`;
    const message = `two runs ${which} come to different hashes`;
    return { message, first: `hash ${first}`, second: `hash ${second}` };
  }
}
