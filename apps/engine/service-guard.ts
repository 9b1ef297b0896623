// A service runs in the command's own threads. This keeps it from the command's output and exit status.

import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { createRequire, setSourceMapsSupport } from 'node:module';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { locateOwnFunctions, type OwnCall, wrapOwnCalls } from '../../sim/index.ts';
import { ServiceCrash, UsageError } from '../system/common/exit.ts';
import { yieldToEventLoop } from '../system/common/host.ts';
import { handleUncaught, OWN_PROCESS } from '../system/common/own-process.ts';
import type { ThreadHeartbeat } from '../system/workers/index.ts';
import { describeCall, hasSeenHang, isDebugged, limitedCall, withinTime } from './call-limit.ts';
import { placeOfError, placeOfFunction } from './places.ts';

const LOADING_SECONDS_MAX = 30;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
/** With a listener for one of these, the service would decide how the process ends. */
const ENDING_EVENTS = [...SIGNALS, 'exit', 'beforeExit', 'uncaughtException', 'unhandledRejection'];

/** What has started the code that is running, also through timers and promises. */
const origins = new AsyncLocalStorage<OwnCall | 'module'>();

/** The task of a worker thread. A search makes too many runs to show what the service prints. */
let task: { readonly heartbeat: ThreadHeartbeat; readonly isSearch: boolean } | undefined;

let uncaught: { readonly error: unknown } | undefined;

/** Does a worker thread's task. Errors: also what the service has thrown outside of its calls. */
export async function doServiceTask(
  work: () => Promise<unknown>,
  heartbeat: ThreadHeartbeat,
  isSearch: boolean,
): Promise<unknown> {
  task = { heartbeat, isSearch };
  if (OWN_PROCESS.abort === undefined) handleUncaught((error) => (uncaught ??= { error }));
  try {
    const answer = await work();
    await yieldToEventLoop();
    if (uncaught !== undefined) throw uncaught.error;
    return answer;
  } catch (error) {
    throw error instanceof UsageError ? error.forOtherThread() : error;
  }
}

/** Loads a service's module into a process of the command, and guards all later calls of its code. */
export async function importGuarded(path: string): Promise<unknown> {
  if (OWN_PROCESS.blame === undefined) guardProcess();
  using _ = keptListeners();
  // Without a listener, Ctrl-C also ends a module that is busy.
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  const tooLong = `it has not finished loading after ${LOADING_SECONDS_MAX} seconds`;
  try {
    // Unlike `import`, `require` runs the module at once, so it can be cut off.
    const load = () => createRequire(path)(path) as unknown;
    const loaded = origins.run('module', withinTime, LOADING_SECONDS_MAX * 1000, load);
    if (loaded === undefined) throw new Error(tooLong);
    return loaded.value;
  } catch (error) {
    if ((error as NodeJS.ErrnoException | null)?.code !== 'ERR_REQUIRE_ASYNC_MODULE') throw error;
  }
  const url = pathToFileURL(path).href;
  const waiting = new AbortController();
  const { signal } = waiting;
  const fail = (reason: string) => () => Promise.reject(new Error(reason));
  try {
    return await Promise.race([
      origins.run('module', async () => (await import(url)) as unknown),
      once(process, 'beforeExit', { signal }).then(fail('a top-level `await` waits for ever')),
      setTimeout(LOADING_SECONDS_MAX * 1000, null, { signal, ref: false }).then(fail(tooLong)),
    ]);
  } finally {
    waiting.abort();
  }
}

/** On disposal, the process has the same listeners for its end as now. */
function keptListeners(): Disposable {
  const emitter: NodeJS.EventEmitter = process;
  const kept = ENDING_EVENTS.map((name) => ({ name, listeners: emitter.rawListeners(name) }));
  return {
    [Symbol.dispose]() {
      for (const { name, listeners } of kept) {
        emitter.removeAllListeners(name);
        for (const listener of listeners) emitter.on(name, listener as () => void);
      }
    },
  };
}

function guardProcess(): void {
  setSourceMapsSupport(true);
  locateOwnFunctions(placeOfFunction);
  OWN_PROCESS.blame = blame;
  OWN_PROCESS.stdout = process.stdout;
  const { stderr } = process;
  Object.defineProperty(process, 'stdout', { get: () => stderr });
  const write = stderr.write.bind(stderr);
  const isMuted = (): boolean =>
    task?.isSearch ?? (OWN_PROCESS.isShrinking === true && origins.getStore() !== undefined);
  stderr.write = (chunk: string, ...rest: never[]) => write(isMuted() ? '' : chunk, ...rest);
  const exit = process.exit.bind(process);
  process.exit = function refuseExit(status) {
    if (origins.getStore() === undefined) return exit(status);
    const error = new Error(`a service must not call process.exit(${status ?? ''})`);
    Error.captureStackTrace(error, refuseExit);
    throw error;
  };
  wrapOwnCalls((call, run) =>
    origins.getStore() === undefined ? origins.run(call, () => guardedCall(call, run)) : run(),
  );
}

/**
 * The limit costs more than most calls do. So a worker thread only shows its pool when it is in a
 * call. If it stays there, the pool ends the thread, and repeats the task with the limit.
 */
function guardedCall<Result>(call: OwnCall, run: () => Result): Result {
  if (task === undefined || isDebugged()) return limitedCall(call, run, false);
  const { heartbeat, isSearch } = task;
  if (hasSeenHang()) heartbeat.limitCalls();
  heartbeat.enterOrLeaveCall();
  try {
    return heartbeat.limitsCalls ? limitedCall(call, run, isSearch) : run();
  } finally {
    heartbeat.enterOrLeaveCall();
  }
}

function blame(error: unknown): unknown {
  const origin = origins.getStore();
  if (origin === undefined) return error;
  const place = placeOfError(error);
  const reason = error instanceof Error ? error.message : String(error);
  const what = origin === 'module' ? 'while its module was loading' : `in ${describeCall(origin)}`;
  return new ServiceCrash(
    `${place === undefined ? '' : `${place}: `}nothing handles the service’s error: ${reason}`,
    `the service started that promise or timer ${what}`,
    'such an error ends a real node, so catch it there',
  );
}
