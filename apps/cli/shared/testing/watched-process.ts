// `--watch` tests a service in a new process each time. Node cannot unload a module, so in one
// process, the code and the timers of the service's earlier versions would live on.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { EXIT_STATUS, type ExitStatus } from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { setCommandNameAsInvoked } from '../arguments/commander.ts';
import type { RunOptions } from '../common/run-options.ts';
import type { TestName } from '../suite/last-failures.ts';
import { interruptibleCommandHost } from './watch.ts';

interface WatchedOrder {
  readonly paths: readonly string[];
  readonly options: RunOptions;
  /** The tests that failed last time. */
  readonly failures: readonly TestName[];
}

interface WatchedAnswer {
  /** The files that `use` lines read. */
  readonly used: readonly string[];
  readonly failures: readonly TestName[];
}

/** Runs the tests once. The process writes its report, or its error, to this one's output. */
export async function runInNewProcess(
  order: WatchedOrder,
  { script = process.argv[1], folder, out, interrupted }: CommandHost,
): Promise<WatchedAnswer> {
  const words = ['watched-run', ...(out.colours === 0 ? ['--no-color'] : [])];
  const child = fork(script, words, { cwd: folder, serialization: 'advanced' });
  let answer: WatchedAnswer = { used: [], failures: order.failures };
  child.on('message', (message: WatchedAnswer) => (answer = message));
  child.send(order, () => undefined);
  const stop = (): void => void (child.connected && child.disconnect());
  interrupted.addEventListener('abort', stop);
  await once(child, 'exit');
  interrupted.removeEventListener('abort', stop);
  return answer;
}

/** The other side of `runInNewProcess`. An error ends the process with its message. */
export async function serveWatcher(
  host: CommandHost,
  run: (order: WatchedOrder, host: CommandHost) => Promise<WatchedAnswer>,
): Promise<ExitStatus> {
  const outdated = new AbortController();
  process.once('disconnect', () => outdated.abort());
  const [order] = (await once(process, 'message')) as [WatchedOrder];
  process.channel?.unref();
  await setCommandNameAsInvoked(host);
  const answer = await run(order, interruptibleCommandHost(outdated.signal, order.options, host));
  await new Promise((sent) => process.send?.(answer, sent));
  return EXIT_STATUS.ok;
}
