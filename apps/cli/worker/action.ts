// `whitewater worker`: takes jobs from a Redis queue until it is stopped. It serves every fuzz
// session that tests the same Raft implementation as the worker.

import { availableParallelism, hostname } from 'node:os';
import { formatFileChanges } from '../../system/code/checksums.ts';
import { loadEngine } from '../../engine/load.ts';
import type { EngineOptions } from '../../system/runs/engine.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { RedisAddress } from '../../system/queue/address.ts';
import { consumeQueueJobs, type QueueJobResult } from '../../system/queue/consumer.ts';
import { ProcessPool } from '../../system/workers/index.ts';
import { counted, printable } from '../../../sim/view/index.ts';
import { raftIdentityOf, formatRaftIdentity, loadFuzzTarget } from '../shared/fuzzing/subject.ts';
import type { FaultedTestSource } from '../shared/fuzzing/summary.ts';
import { ThreadExecutor } from '../shared/fuzzing/thread-executor.ts';
import {
  type TaskRequest,
  threadPoolOptionsFor,
  workersFromPool,
} from '../shared/session/workers.ts';
import {
  type Job,
  whyJobIsRefused,
  queueNameOf,
  type WorkerResult,
  JOB_FORMAT_VERSION,
} from '../shared/fuzzing/queue/jobs.ts';
import { sharedCodeChecksumOf } from '../shared/fuzzing/queue/same-code.ts';
import { queueTimeoutMsOf, type RawQueueOptions } from '../shared/fuzzing/queue-options.ts';

export interface WorkerCommandOptions extends RawQueueOptions, EngineOptions {
  readonly jobs?: number | undefined;
  readonly json?: boolean | undefined;
}

export async function workerCommand(
  typed: WorkerCommandOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  const { jobs = availableParallelism(), json = false } = typed;
  const address = new RedisAddress(typed.queue ?? true);
  const subject = await loadFuzzTarget(typed, host, { loadEngine });
  const sources = sharedCodeChecksumOf(subject, host.folder);
  const identity = await raftIdentityOf(subject);
  const signal = host.interrupted;
  const card = { name: `${hostname()}/${process.pid}`, jobs, tests: formatRaftIdentity(identity) };
  const note = (text: string): void => host.err.write(`${printable(text)}\n`);
  const say = (text: string, object: object): void =>
    json ? writeJson(host.out, object) : host.out.write(`${printable(text)}\n`);
  await using makers = new ProcessPool<TaskRequest, never>(threadPoolOptionsFor(subject.tested));
  await using checkers = new ProcessPool<TaskRequest, never>(threadPoolOptionsFor(subject.tested));
  const pools = [makers, checkers];
  const stop = (): void => pools.forEach((pool) => pool.stop());
  signal.addEventListener('abort', stop, { once: true });
  const done = { runs: 0, shrunk: 0 };
  const sessions = new Set<string>();

  const resultOf = async (job: Job): Promise<WorkerResult | null> => {
    const { campaign: session, bail, plots } = job;
    const patterns = job.patterns.map((pattern) => ({ ...pattern, path: '', test: '' }));
    const [workers, second] = pools.map((pool) =>
      workersFromPool(pool, { ...subject.tested, patterns }),
    );
    const auditors = session.audit ? second : null;
    const executor = new ThreadExecutor(
      { campaign: session, bail, plots },
      { workers, auditors, jobs, signal, variants: faultedTestsOfJob(job) },
    );
    if ('shrink' in job) {
      const answer = await executor.shrink(job.shrink);
      // Return the job to the queue, so that another worker can finish it.
      if (signal.aborted) return null;
      if (answer.text !== null) done.shrunk += 1;
      return { version: JOB_FORMAT_VERSION, ...answer };
    }
    const summary = await executor.make(job.range);
    done.runs += summary?.totals.runs ?? 0;
    return summary && { version: JOB_FORMAT_VERSION, summary };
  };
  const refuse = (refused: string): QueueJobResult => {
    note(`refused a job: ${refused}`);
    return { refused };
  };
  const work = async (data: unknown): Promise<QueueJobResult> => {
    const refused = whyJobIsRefused(data, identity, sources);
    if (refused !== undefined) return refuse(refused);
    const { profile, seed, tests } = (data as Job).campaign;
    const faults = tests ? 'tests with one more fault' : `profile ${profile}`;
    const line = `works on a fuzz session: ${faults}, seed ${seed}`;
    if (!sessions.has(line)) say(line, { type: 'campaign', profile, seed });
    sessions.add(line);
    const answer = await resultOf(data as Job).catch((error: unknown) => {
      stop();
      throw workerFailureError(error);
    });
    // Each new process of the adapter loads the code that is there by then.
    const change = formatFileChanges(host.codeChanged?.() ?? []);
    if (change !== undefined) return refuse(`${change} since the worker began; start it again`);
    return answer && { answer };
  };
  const onReady = (): void =>
    say(`worker ${card.name} tests ${card.tests}: ${counted(jobs, 'job')}, from ${address.shown}`, {
      ...{ type: 'worker', name: card.name, jobs, queue: address.shown },
      ...{ version: identity.version, tests: identity.name, checksum: identity.checksum },
    });

  const queue = { address, name: queueNameOf(identity), patienceMs: queueTimeoutMsOf(typed), note };
  await consumeQueueJobs({ ...queue, card, signal, onReady }, work);

  const made = `made ${counted(done.runs, 'run')} and shrank ${counted(done.shrunk, 'failure')}`;
  say(made, { type: 'summary', ...done, codeChanged: host.codeChanged?.() });
  return EXIT_STATUS.interrupted;
}

function faultedTestsOfJob(job: Job): FaultedTestSource | undefined {
  if ('shrink' in job) return undefined;
  const { range, variants } = job;
  return variants && { at: (index) => variants[index - range.from] };
}

function workerFailureError(error: unknown): UsageError {
  return new UsageError(
    `this worker cannot make runs any more: ${(error as Error).message}`,
    'its job went back to the queue; check its --adapter and its memory, and start it again',
  );
}
