// Makes runs and shrinks failures on this machine's threads: for a whole fuzz session, for a shard,
// or for a queue.

import { SILENT_RUNS_MAX } from '../../../system/execute.ts';
import type { ShrinkAnswer } from '../../../system/failures/triage.ts';
import type { Answered } from '../../../system/workers/index.ts';
import type { RunDivergence } from '../../report/reporter.ts';
import { describeDifference } from '../../run/determinism.ts';
import type { RunRange, RunnerSettings, ShrinkOrder, RangeSummary, Totals } from '../schemas.ts';
import { specOf } from '../session.ts';
import type { RangeRunner } from '../runs.ts';
import {
  lostRunText,
  shrinkAnswerOf,
  summaryOf,
  variantsIn,
  type VariantSource,
} from '../summary.ts';
import type { Batch, BatchOrder } from './tasks.ts';
import type { Workers } from './workers.ts';

/**
 * The most runs, and roughly the most ticks, in a range that is sent to a thread. Runs are sent in
 * ranges, because each message to a thread costs as much as a few runs.
 */
const RANGE_RUNS = 32;
const RANGE_TICKS = 20_000;

export interface Threads {
  readonly workers: Workers;
  /** With `--check-determinism`: separate threads that repeat every run. */
  readonly auditors: Workers | null;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** For `fuzz FILE`: gives each run's test with its added fault. */
  readonly variants?: VariantSource | undefined;
}

export class ThreadRunner implements RangeRunner {
  private readonly search: RunnerSettings;
  private readonly threads: Threads;
  private isStopped = false;

  constructor(search: RunnerSettings, threads: Threads) {
    this.search = search;
    this.threads = threads;
  }

  get width(): number {
    return this.threads.jobs;
  }

  sizeOf({ from, to }: RunRange, { runs, ticks }: Totals): number {
    const usual = runs === 0 ? RANGE_RUNS : Math.ceil((RANGE_TICKS * runs) / ticks);
    // The first ranges are short so that a bug is announced early, and the last so that all threads
    // end at about the same time. Even the first range is long enough to give up on an adapter that
    // never answers.
    const early = SILENT_RUNS_MAX + (runs >> 2);
    const late = Math.ceil((to - from) / (this.width * 4));
    return Math.min(RANGE_RUNS, usual, early, late);
  }

  /** Makes a range of runs on a thread. Rejects if a thread fails even on an empty range. */
  make(range: RunRange): Promise<RangeSummary | null> {
    return summaryOf(range, this.search, (part) => this.attempt(part), this.threads.variants);
  }

  async shrink(order: ShrinkOrder): Promise<ShrinkAnswer> {
    return shrinkAnswerOf(await this.threads.workers.ask('shrink', order));
  }

  stop(): void {
    this.isStopped = true;
    this.threads.workers.stop();
    this.threads.auditors?.stop();
  }

  private get isOver(): boolean {
    return this.isStopped || this.threads.signal.aborted;
  }

  private orderFor(range: RunRange): BatchOrder {
    return { ...this.search, ...range, variants: variantsIn(range, this.threads.variants) };
  }

  private async attempt(range: RunRange): Promise<Answered<RangeSummary | null>> {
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
  private async compared(from: number, batch: Batch): Promise<RangeSummary | null> {
    const { totals, hashes, isSilent } = batch;
    const { auditors } = this.threads;
    if (isSilent) return { totals, different: [], isSilent };
    if (auditors === null) return { totals, different: [] };
    const to = from + hashes.length;
    const answered = await auditors.ask('repeat', this.orderFor({ from, to }));
    if (this.isOver) return null;
    if (answered.kind !== 'answer') {
      const message = `runs ${from} to ${to - 1} do not end when they are repeated`;
      const difference = { message, first: 'all end', second: lostRunText(answered) };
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
    const one = await this.threads.workers.ask('trace', order);
    const other = await this.threads.auditors?.ask('trace', order);
    const runs = [one, other].flatMap((each) => (each?.kind === 'answer' && each.answer) || []);
    const [a, b] = runs;
    if (a !== undefined && b !== undefined && a.hash !== b.hash) {
      return describeDifference(a, b);
    }
    const which = order.variant
      ? `of ${order.variant.origin}`
      : `with seed ${specOf(session, index).seed}`;
    const message = `two runs ${which} come to different hashes`;
    return { message, first: `hash ${first}`, second: `hash ${second}` };
  }
}
