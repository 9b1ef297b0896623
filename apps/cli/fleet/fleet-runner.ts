// `fuzz --queue`: the workers of a queue make the runs and shrink the plans.

import { UsageError } from '../../system/exit.ts';
import type { ShrinkAnswer } from '../../system/failures/triage.ts';
import type { Dispatcher } from '../../system/queue/dispatcher.ts';
import type { Answered } from '../../system/workers/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { checksumOf } from '../fuzz/progress/progress-file.ts';
import type { Runner } from '../fuzz/runs.ts';
import type { Range, ShrinkOrder, Summary } from '../fuzz/schemas.ts';
import { shrinkAnswerOf, summaryOf, variantsIn, type VariantSource } from '../fuzz/summary.ts';
import { JOB_RUNS_MAX, type JobHead, problemInResult, type Result, type Work } from './jobs.ts';

/** Jobs in Redis: for each job that the workers do at once, at least, and at most. */
const WINDOW = { each: 4, min: 16, max: 4_096 };
/** Ticks of a job, at most, if `--ticks` says how long runs are. */
const JOB_TICKS = 64_000;

type Queue = Pick<Dispatcher, 'ask' | 'withdraw' | 'workers'>;

export class FleetRunner implements Runner {
  private readonly dispatcher: Queue;
  private readonly head: JobHead;
  private readonly instance: string;
  private readonly variants: VariantSource | undefined;
  private readonly underWay = new Set<Promise<unknown>>();
  /** The last of the runs that wait to be made alone. */
  private alone: Promise<unknown> | null = null;
  private isWithdrawn = false;

  /** `instance` begins the id of each job. See `Progress.instance`. */
  constructor(dispatcher: Queue, head: JobHead, instance: string, variants?: VariantSource) {
    this.dispatcher = dispatcher;
    this.head = head;
    this.instance = instance;
    this.variants = variants;
  }

  get width(): number {
    const jobs = [...this.dispatcher.workers.values()].reduce((sum, card) => sum + card.jobs, 0);
    return Math.min(WINDOW.max, Math.max(WINDOW.min, jobs * WINDOW.each));
  }

  get state(): string {
    return counted(this.dispatcher.workers.size, 'worker');
  }

  /**
   * It depends on nothing but the range, so that a command that reattaches asks for the jobs that are there. The first
   * ranges are short for early findings, and the last so that all workers end at about the same time.
   */
  sizeOf({ from, to }: Range): number {
    const { ticks = 1 } = this.head.campaign.overrides;
    return Math.ceil(Math.min(JOB_RUNS_MAX, JOB_TICKS / ticks, 1 + from / 4, (to - from) / 16));
  }

  make(range: Range): Promise<Summary | null> {
    return summaryOf(range, this.head, (part) => this.attempt(part), this.variants);
  }

  async shrink(shrink: ShrinkOrder, index: number): Promise<ShrinkAnswer> {
    const answered = await this.ask(`shrink-${index}-${checksumOf(shrink)}`, { shrink });
    if (answered.kind !== 'answer') return shrinkAnswerOf(answered);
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

  /** A worker that dies takes several jobs with it. So a run is blamed only if it is lost with nothing else under way. */
  private async attempt(range: Range): Promise<Answered<Summary | null>> {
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

  private async askForRuns(kind: string, range: Range): Promise<Answered<Summary | null>> {
    if (this.isWithdrawn) return { kind: 'answer', answer: null };
    const variants = variantsIn(range, this.variants);
    const work = { range, ...(variants && { variants }) };
    const answered = await this.ask(`${kind}-${range.from}-${range.to}`, work);
    if (answered.kind !== 'answer') return answered;
    const { answer } = answered;
    return {
      kind: 'answer',
      answer: answer !== null && 'summary' in answer ? answer.summary : null,
    };
  }

  /** The answer is null if the job was withdrawn. Errors: those of the dispatcher, and for invalid data. */
  private async ask(name: string, work: Work): Promise<Answered<Result | null>> {
    const job = { ...this.head, ...work };
    const outcome = await this.dispatcher.ask(`${this.instance}-${name}`, job);
    if (outcome.kind === 'withdrawn') return { kind: 'answer', answer: null };
    if (outcome.kind === 'stalled') {
      return { kind: 'lost', victim: 'worker', error: new Error('none that took it has answered') };
    }
    if (outcome.kind === 'refused')
      throw foreign(`a worker refused the job ${name}: ${outcome.reason}`);
    const problem = problemInResult(outcome.answer, job);
    if (problem === undefined) return { kind: 'answer', answer: outcome.answer as Result };
    throw foreign(`a worker sent an invalid result for the job ${name}: ${problem}`);
  }
}

function foreign(message: string): UsageError {
  return new UsageError(
    message,
    'give all workers the same build of Whitewater, and let nothing else write to its keys in Redis',
    'then repeat this command, and it continues',
  );
}
