// Connects a fuzz session to its queue, and reports the workers that join and leave.

import { UsageError } from '../../system/common/exit.ts';
import type { RedisAddress } from '../../system/queue/address.ts';
import { QueueDispatcher } from '../../system/queue/dispatcher.ts';
import { counted, printable } from '../../../sim/view/index.ts';
import { commandName } from '../../command-line/index.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import { runnerSettingsOf } from '../shared/fuzzing/options.ts';
import type { SessionContext } from '../shared/fuzzing/run-session.ts';
import {
  raftIdentityOf,
  formatRaftIdentity,
  portableSession,
  type FuzzTarget,
} from '../shared/fuzzing/subject.ts';
import { QueueExecutor } from './queue-executor.ts';
import {
  knownBugPatternsForWorkers,
  queueNameOf,
  JOB_FORMAT_VERSION,
} from '../shared/fuzzing/queue/jobs.ts';
import { sharedCodeChecksumOf } from '../shared/fuzzing/queue/same-code.ts';
import { queueTimeoutMsOf } from '../shared/fuzzing/queue-options.ts';

export interface QueueAttachment extends AsyncDisposable {
  readonly executor: QueueExecutor;
  /** Prints which workers serve the queue or, if there are none, how to start a worker. */
  greet(): void;
}

/**
 * Connects a fuzz session to its Redis queue, and returns the executor that sends jobs there. Errors:
 * a `UsageError` if the queue cannot be used.
 */
export async function attachToQueue(
  address: RedisAddress,
  instance: string,
  subject: FuzzTarget,
  {
    session,
    options,
    host,
    reporter,
    variants,
  }: Pick<SessionContext, 'session' | 'options' | 'host' | 'reporter' | 'variants'>,
): Promise<QueueAttachment> {
  const { adapter, adapterTimeout, bug, project, builtIn } = options;
  const sources = sharedCodeChecksumOf(subject, host.folder);
  const identity = await raftIdentityOf(subject);
  const worker = { queue: address.again, adapter, adapterTimeout, bug, project, builtIn };
  const start = `start one on each machine: ${commandLineWithOptions(`${commandName()} worker`, worker)}`;
  const note = (text: string): void => host.err.write(`${printable(text)}\n`);
  const dispatcher: QueueDispatcher = await QueueDispatcher.open({
    address,
    name: queueNameOf(identity),
    patienceMs: queueTimeoutMsOf(options),
    note,
    onWorker(change, { name, jobs }) {
      const workers = dispatcher.workers.size;
      reporter.worker({ change, name, jobs, workers });
      note(
        `worker ${name} ${change} with ${counted(jobs, 'job')}; ${counted(workers, 'worker')} now`,
      );
    },
    unserved: (time, others) =>
      new UsageError(
        `for ${time}, there was no worker for ${formatRaftIdentity(identity)} at ${address.shown}`,
        start,
        ...new Set(others.map(({ tests }) => `a worker there tests something else: ${tests}`)),
        'to wait longer, add --queue-timeout 600',
      ),
  });
  const patterns = knownBugPatternsForWorkers(subject.engine.patterns);
  const head = {
    version: JOB_FORMAT_VERSION,
    identity,
    sources,
    ...runnerSettingsOf(portableSession(session), options),
    patterns,
  } as const;
  const executor = new QueueExecutor(dispatcher, head, instance, variants);
  host.interrupted.addEventListener('abort', () => executor.stop(), { once: true });
  return {
    executor,
    greet() {
      void dispatcher.readWorkers().then(
        () => dispatcher.workers.size === 0 && note(`waiting for a worker; ${start}`),
        // Ignore a failure to list the workers, because the next poll of the queue reports it.
        () => undefined,
      );
    },
    [Symbol.asyncDispose]: () => dispatcher.close(),
  };
}
