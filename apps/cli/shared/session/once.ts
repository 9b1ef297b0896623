// The task that makes a run once, without a second run to confirm a failure.

import type { Recording, RunOptions, TestResult } from '../../../../dsl/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';
import { advanceToEnd } from './finish.ts';
import { type RunOrder, type StartedRun, startRun } from './run-order.ts';
import type { Workers } from './workers.ts';

/** The options of a run that are plain data. They win over those of the thread's runner. */
export type PlainRunOptions = Pick<
  RunOptions,
  'seed' | 'edition' | 'trace' | 'coverage' | 'known' | 'waive' | 'plan' | 'record' | 'staysInModel'
>;

export interface OnceOrder {
  readonly run: RunOrder;
  readonly options: PlainRunOptions;
}

/** A run that has ended. With the option `record`, it has its recording, or else its scenario. */
export interface MadeRun {
  readonly result: TestResult;
  readonly recording?: Recording | undefined;
  readonly plan?: string | undefined;
}

/** Makes a run on the next free worker. Undefined if that worker was stopped, or has failed. */
export async function onceOn(workers: Workers, order: OnceOrder): Promise<MadeRun | undefined> {
  const answered = await workers.ask('once', order);
  return answered.kind === 'answer' ? (answered.answer ?? undefined) : undefined;
}

export function onceTask(
  engine: Engine,
  { run, options }: OnceOrder,
  heartbeat: ThreadHeartbeat,
): MadeRun | null {
  const started = startRun(engine, run, options);
  return advanceToEnd(started.run, heartbeat) ? madeRunOf(started, options) : null;
}

export function madeRunOf(ended: StartedRun, { record }: PlainRunOptions): MadeRun {
  const result = ended.result();
  return record ? { result, recording: ended.recording?.(), plan: ended.planText?.() } : { result };
}
