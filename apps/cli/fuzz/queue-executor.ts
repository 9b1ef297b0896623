// `fuzz --queue`: hands a fuzz session's runs and its shrinking to workers, through a Redis queue.

import { UsageError } from '../../system/common/exit.ts';
import type { ShrinkReply } from '../../bugs/failures/triage.ts';
import type { QueueDispatcher } from '../../system/queue/dispatcher.ts';
import type { TaskOutcome } from '../../system/workers/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { jsonChecksumOf } from '../shared/fuzzing/progress/progress-file.ts';
import type { RangeExecutor } from '../shared/fuzzing/runs.ts';
import type { RunRange, ShrinkTaskRequest, RunRangeSummary } from '../shared/session/schemas.ts';
import {
  shrinkResultFromWorker,
  runRangeIsolatingCrashes,
  faultedTestsInRange,
  type FaultedTestSource,
} from '../shared/fuzzing/summary.ts';
import {
  JOB_RUNS_MAX,
  type SharedJobFields,
  whyJobResultIsInvalid,
  type WorkerResult,
  type JobWork,
} from '../shared/fuzzing/queue/jobs.ts';

/**
 * How many jobs to keep in Redis: `each` for every job that the workers can run at once, but at
 * least `min` and at most `max`.
 */
const JOBS_IN_FLIGHT = { each: 4, min: 16, max: 4_096 };
/** The most ticks in one job, if `--ticks` says how long runs are. */
const JOB_TICKS_MAX = 64_000;

type JobDispatcher = Pick<QueueDispatcher, 'ask' | 'withdraw' | 'workers'>;

export class QueueExecutor implements RangeExecutor {
  private readonly dispatcher: JobDispatcher;
  private readonly head: SharedJobFields;
  private readonly instance: string;
  private readonly variants: FaultedTestSource | undefined;
  private readonly underWay = new Set<Promise<unknown>>();
  /**
   * Settles when the last waiting retry ends. A run whose worker died is retried with no other job
   * under way, so each retry waits for the previous retry.
   */
  private alone: Promise<unknown> | null = null;
  private isWithdrawn = false;

  /** `instance` is the fuzz session's random id, with which each job's id begins. */
  constructor(
    dispatcher: JobDispatcher,
    head: SharedJobFields,
    instance: string,
    variants?: FaultedTestSource,
  ) {
    this.dispatcher = dispatcher;
    this.head = head;
    this.instance = instance;
    this.variants = variants;
  }

  get width(): number {
    const jobs = [...this.dispatcher.workers.values()].reduce((sum, card) => sum + card.jobs, 0);
    return Math.min(JOBS_IN_FLIGHT.max, Math.max(JOBS_IN_FLIGHT.min, jobs * JOBS_IN_FLIGHT.each));
  }

  get state(): string {
    return counted(this.dispatcher.workers.size, 'worker');
  }

  /**
   * How many of the remaining runs go into the next job. The number depends only on the range, so
   * that a resumed command asks for the same jobs that are already in Redis. The first jobs are
   * short to find bugs early, and the last so that all workers end at about the same time.
   */
  sizeOf({ from, to }: RunRange): number {
    const { ticks = 1 } = this.head.campaign.overrides;
    return Math.ceil(Math.min(JOB_RUNS_MAX, JOB_TICKS_MAX / ticks, 1 + from / 4, (to - from) / 16));
  }

  make(range: RunRange): Promise<RunRangeSummary | null> {
    return runRangeIsolatingCrashes(range, this.head, (part) => this.attempt(part), this.variants);
  }

  async shrink(shrink: ShrinkTaskRequest, index: number): Promise<ShrinkReply> {
    const answered = await this.ask(`shrink-${index}-${jsonChecksumOf(shrink)}`, { shrink });
    if (answered.kind !== 'answer') return shrinkResultFromWorker(answered);
    const { answer } = answered;
    return answer !== null && 'text' in answer ? answer : { text: null };
  }

  withdraw(): void {
    this.isWithdrawn = true;
    this.dispatcher.withdraw();
  }

  stop(): void {
    this.withdraw();
  }

  /**
   * Sends a range of runs to the queue. A worker that dies loses several jobs at once, so a run is
   * blamed for the death only if its retry, with no other job under way, is lost too.
   */
  private async attempt(range: RunRange): Promise<TaskOutcome<RunRangeSummary | null>> {
    while (this.alone !== null) await this.alone;
    const first = this.askForRuns('runs', range);
    this.underWay.add(first);
    const answered = await first.finally(() => this.underWay.delete(first));
    if (answered.kind === 'answer' || range.to - range.from > 1) return answered;
    const second = Promise.allSettled([Promise.resolve(this.alone), ...this.underWay]).then(() =>
      this.askForRuns('alone', range),
    );
    const turn: Promise<unknown> = Promise.allSettled([second]).then(() => {
      if (this.alone === turn) this.alone = null;
    });
    this.alone = turn;
    return second;
  }

  private async askForRuns(
    kind: string,
    range: RunRange,
  ): Promise<TaskOutcome<RunRangeSummary | null>> {
    if (this.isWithdrawn) return { kind: 'answer', answer: null };
    const variants = faultedTestsInRange(range, this.variants);
    const work = { range, ...(variants && { variants }) };
    const answered = await this.ask(`${kind}-${range.from}-${range.to}`, work);
    if (answered.kind !== 'answer') return answered;
    const { answer } = answered;
    return {
      kind: 'answer',
      answer: answer !== null && 'summary' in answer ? answer.summary : null,
    };
  }

  /**
   * Sends a job to the queue, and returns its validated result, or a null answer if the job was
   * withdrawn. Errors: a `UsageError` if the queue fails, a worker refuses the job, or the result
   * is invalid.
   */
  private async ask(name: string, work: JobWork): Promise<TaskOutcome<WorkerResult | null>> {
    const job = { ...this.head, ...work };
    const outcome = await this.dispatcher.ask(`${this.instance}-${name}`, job);
    if (outcome.kind === 'withdrawn') return { kind: 'answer', answer: null };
    if (outcome.kind === 'stalled') {
      return { kind: 'lost', victim: 'worker', error: new Error('none that took it has answered') };
    }
    if (outcome.kind === 'refused')
      throw invalidQueueDataError(`a worker refused the job ${name}: ${outcome.reason}`);
    const problem = whyJobResultIsInvalid(outcome.answer, job);
    if (problem === undefined) return { kind: 'answer', answer: outcome.answer as WorkerResult };
    throw invalidQueueDataError(`a worker sent an invalid result for the job ${name}: ${problem}`);
  }
}

function invalidQueueDataError(message: string): UsageError {
  return new UsageError(
    message,
    'give all workers the same code and the same build of Whitewater, and let nothing else write to its keys in Redis',
    'then repeat this command, and it continues',
  );
}
