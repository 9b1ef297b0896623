// Connects a fuzz session with its queue, and says which workers come and go.

import { UsageError } from '../../system/exit.ts';
import type { Address } from '../../system/queue/address.ts';
import { Dispatcher } from '../../system/queue/dispatcher.ts';
import { commandName, counted, printable } from '../../../sim/view/index.ts';
import { typedLine } from '../command-line.ts';
import { searchOf } from '../fuzz/options.ts';
import type { Tools } from '../fuzz/run-session.ts';
import {
  codeChecksumOf,
  identityOf,
  identityText,
  portable,
  type Subject,
} from '../fuzz/subject.ts';
import { FleetRunner } from './fleet-runner.ts';
import { portablePatterns, queueOf, VERSION } from './jobs.ts';
import { patienceOf } from '../fuzz/queue-options.ts';

export interface Fleet {
  readonly runner: FleetRunner;
  /** Reports the workers that are there, or how to start one. */
  greet(): void;
  close(): Promise<void>;
}

/** Errors: a `UsageError` if the queue cannot be used. */
export async function attach(
  address: Address,
  instance: string,
  subject: Subject,
  {
    session,
    options,
    host,
    reporter,
    variants,
  }: Pick<Tools, 'session' | 'options' | 'host' | 'reporter' | 'variants'>,
): Promise<Fleet> {
  const { adapter, adapterTimeout, bug, project, builtIn } = options;
  const identity = await identityOf(subject);
  const worker = { queue: address.again, adapter, adapterTimeout, bug, project, builtIn };
  const start = `start one on each machine: ${typedLine(`${commandName()} worker`, worker)}`;
  const note = (text: string): void => host.err.write(`${printable(text)}\n`);
  const dispatcher: Dispatcher = await Dispatcher.open({
    address,
    name: queueOf(identity),
    patienceMs: patienceOf(options),
    note,
    onWorker(change, { name, jobs }) {
      const workers = dispatcher.workers.size;
      reporter.worker?.({ change, name, jobs, workers });
      note(
        `worker ${name} ${change} with ${counted(jobs, 'job')}; ${counted(workers, 'worker')} now`,
      );
    },
    unserved: (time, others) =>
      new UsageError(
        `for ${time}, there was no worker for ${identityText(identity)} at ${address.shown}`,
        start,
        ...new Set(others.map(({ tests }) => `a worker there tests something else: ${tests}`)),
        'to wait longer, add --queue-timeout 600',
      ),
  });
  const patterns = portablePatterns(subject.modules.patterns);
  const head = {
    version: VERSION,
    identity,
    sources: codeChecksumOf(subject),
    ...searchOf(portable(session), options),
    patterns,
  } as const;
  const runner = new FleetRunner(dispatcher, head, instance, variants);
  host.interrupted.addEventListener('abort', () => runner.stop(), { once: true });
  return {
    runner,
    greet() {
      void dispatcher.readWorkers().then(
        () => dispatcher.workers.size === 0 && note(`waiting for a worker; ${start}`),
        // The next look reports what is wrong.
        () => undefined,
      );
    },
    close: () => dispatcher.close(),
  };
}
