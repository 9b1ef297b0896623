// One real node: a host with a file store, a TCP bus and a timer.

import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { Host, type HostSettings, type HostStatus } from '../../../core/host/index.ts';
import { completeOptions, type CoreEvent, type NodeId } from '../../../core/index.ts';
import { inspect, type StoreSettings } from '../../../core/store/index.ts';
import { firstRecordIn } from './backup.ts';
import { type BusSettings, TcpBus } from './bus.ts';
import { checkFolder } from './directory.ts';
import { NodeFiles } from './files.ts';
import { RollCall } from './roll-call.ts';
import { openFileStore } from './store.ts';
import { LINE_MAX } from './wire.ts';

/** Those of a host, a store and a bus. `folder`, `id`, `founders` and `machine` are required. */
export interface NodeSettings
  extends
    Omit<HostSettings, 'store' | 'bus' | 'random' | 'clock'>,
    StoreSettings,
    Omit<BusSettings, 'folder'> {
  /** The milliseconds of a tick, the same on all nodes. An election takes 10 to 20 ticks. Default 50. */
  readonly tickMs?: number;
  /** The file with which each founder of a new cluster begins, in place of `isNew`. Only for its first start. */
  readonly backup?: string | undefined;
}

/** A node that `startNode` has started. */
export interface RunningNode {
  /** The `host:port` that it listens on. */
  readonly address: string;
  readonly status: HostStatus;
  /**
   * Settles when the node has released its port and its folder. It rejects if the state machine or the
   * disk has failed, which ends the process unless you handle it.
   */
  readonly stopped: Promise<void>;
  /** Returns `stopped`. A node can also just be killed. */
  stop(): Promise<void>;
}

/** With one request in flight to a follower, a busy leader sends many entries in each, which saves syncs. */
const OPTIONS = { inflightMax: 1, batchEntriesMax: 512 };

/**
 * Starts a node, or restarts it from its folder. It keeps the process alive until it stops.
 * Errors: rejects if the node must not or cannot start, and says what to do.
 */
export async function startNode(settings: NodeSettings): Promise<RunningNode> {
  const { folder, isNew, addresses, key, listen, log = console.error, ...others } = settings;
  const { tickMs = 50, backup, ...own } = others;
  const { id } = own;
  const options = { ...OPTIONS, ...own.options };
  checkSettings({ ...settings, tickMs, options });
  const bus = new TcpBus({ id, folder, addresses, key, listen, log });
  const first =
    backup === undefined ? undefined : firstRecordIn(backup, { ...own, folder, options });
  checkFolder(folder);
  const { promise: ended, resolve: end } = Promise.withResolvers<{ error: unknown } | undefined>();
  const fail = (error: Error): void => {
    end({ error });
    host.stop();
  };
  const rollCall = new RollCall({ id, folder, addresses, key, log, fail });
  const place = { id, folder: resolve(folder), isNew: first !== undefined || (isNew ?? false) };
  if (place.isNew) {
    // A node that still has its data gets the store's advice.
    inspect(new NodeFiles(), place);
    await rollCall.checkIsNew();
  }
  const store = await openFileStore(place);
  let clock: NodeJS.Timeout | undefined;
  const stopped = ended.then(async (failure) => {
    clearInterval(clock);
    rollCall.close();
    await Promise.all([bus.close(), store.close()]);
    if (failure !== undefined) throw failure.error;
  });
  let host: Host;
  let isRunning = false;
  /** The cluster's id, once the store has an entry of that cluster. */
  let stored: string | null = null;
  /** The error with which the host stops goes to `stopped`, and not to a socket's or a file's callback. */
  const guarded =
    <Inputs extends unknown[]>(call: (...inputs: Inputs) => void) =>
    (...inputs: Inputs): void => {
      try {
        call(...inputs);
      } catch (error) {
        if (host.status.role !== 'stopped') throw error;
      }
    };
  const stop = (): Promise<void> => {
    guarded(() => host.flush())();
    end(undefined);
    host.stop();
    return stopped;
  };
  try {
    if (first !== undefined) await promisify(store.write.bind(store))(first);
    host = new Host({
      ...own,
      options,
      store: {
        read: () => store.read(),
        write(record, done) {
          const cluster = stored ?? host.status.cluster;
          store.write(record, (error) => {
            if (error === undefined || error === null) stored = cluster;
            guarded(done)(error);
          });
        },
      },
      bus: {
        send: (from, to, message, onResponse) =>
          bus.send(from, to, message, (error, response) => {
            const take = (): void => guarded(onResponse)(error, response);
            if (response) rollCall.admit(to, take);
            else take();
          }),
        cancel: (request) => bus.cancel(request),
      },
      random: Math.random,
      clock: () => performance.now() / tickMs,
      onEvent(event) {
        const news = newsOf(event);
        if (news !== undefined) log(`n${id} ${news}`);
        own.onEvent?.(event);
      },
      onWarning(text) {
        log(`n${id} ${text}`);
        own.onWarning?.(text);
      },
      onError(error) {
        if (!isRunning) return;
        if (host.status.role === 'stopped') end({ error });
        else if (own.onError === undefined) log(`n${id} goes on after an error: ${String(error)}`);
        own.onError?.(error);
      },
    });
    // The node replays its log now, so that a changed state machine fails the start.
    host.flush();
    isRunning = true;
    const { term, lastIndex, baseIndex, cluster } = host.status;
    stored = cluster;
    rollCall.isBlank = cluster === null && lastIndex === baseIndex;
    const receive = guarded(host.receive.bind(host));
    const address = await bus.listen({
      receive: (message, respond) => rollCall.admit(message.from, () => receive(message, respond)),
      serve: guarded(host.serve.bind(host)),
      backUp: guarded(host.backUp.bind(host)),
      stepDown: guarded(() => host.stepDown()),
      answerRollCall: (line) => rollCall.answer(line, host.status),
      get status() {
        return host.status;
      },
    });
    const start = `n${id} starts in term ${term} with the log up to entry ${lastIndex}, on ${address}`;
    log([start, ...store.repairs].join('; '));
    let ledTerm = 0;
    const uncompared = new Set<NodeId>();
    let { version } = host.status;
    const tick = (): void => {
      host.tick();
      const { role, term, version: now, incomparable } = host.status;
      // Only the user's function for addresses can fail here, and the bus reports that.
      if (stored !== null) rollCall.join(stored).catch(() => undefined);
      for (const peer of incomparable.filter((one) => !uncompared.has(one))) {
        uncompared.add(peer);
        log(
          `n${id} cannot compare its snapshots with those of n${peer}, and compares only answers`,
        );
      }
      if (now !== version) log(`n${id} uses version ${(version = now)} of its state machine`);
      if (role !== 'leader' || term === ledTerm) return;
      ledTerm = term;
      log(`n${id} leads term ${term}`);
    };
    clock = setInterval(guarded(tick), tickMs);
    return {
      address,
      stopped,
      stop,
      get status() {
        return host.status;
      },
    };
  } catch (error) {
    await Promise.all([bus.close(), store.close()]);
    throw error;
  }
}

/** The host checks the rest. */
function checkSettings(settings: NodeSettings & { tickMs: number }): void {
  const { tickMs, isNew = false, commandSizeMax = 1_000_000, options = {} } = settings;
  if (!Number.isInteger(tickMs) || tickMs < 1)
    throw new RangeError(`tickMs must be a whole number of at least 1 (got ${tickMs})`);
  if (typeof isNew !== 'boolean')
    throw new TypeError(`isNew must be true or false (got ${JSON.stringify(isNew)})`);
  const supplied = ['store', 'bus', 'random', 'clock'].find((name) => name in settings);
  if (supplied !== undefined)
    throw new TypeError(`startNode supplies the ${supplied}. To use your own, create a Host`);
  const { batchSizeMax, batchEntriesMax, snapshotChunkSize } = completeOptions(options);
  // JSON needs up to six characters for one, and an entry has other fields too.
  const longest =
    6 * (commandSizeMax + Math.max(batchSizeMax, snapshotChunkSize)) + 500 * batchEntriesMax;
  if (longest > LINE_MAX) {
    throw new RangeError(
      `a message could have ${longest} characters, and a line can have ${LINE_MAX}. Lower commandSizeMax, or the sizes in options`,
    );
  }
}

function newsOf(event: CoreEvent): string | undefined {
  if (event.kind === 'campaign-started' && !event.pre) return `campaigns in term ${event.term}`;
  if (event.kind === 'snapshot-taken') return `takes a snapshot up to entry ${event.index}`;
  if (event.kind === 'snapshot-installed') return `installs a snapshot up to ${event.index}`;
  return undefined;
}
