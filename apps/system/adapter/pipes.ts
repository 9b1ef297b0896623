// Starts the process that supervises an adapter (guard.js), with the two pipes to the adapter.
// Reads block, because the simulator is synchronous. Named pipes are the fastest way to block, but
// they need the program mkfifo, and only on Linux do they report end of file to every reader.
// Everywhere else, a relay thread (relay.js) reads ordinary pipes for us.

import { spawn, spawnSync } from 'node:child_process';
import {
  closeSync,
  constants,
  mkdtempDisposableSync,
  openSync,
  readSync,
  writeSync,
} from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';

/**
 * The relay thread counts as dead after this many milliseconds without output. The adapter's
 * supervisor (guard.js) writes a status line several times a second.
 */
const RELAY_TIMEOUT_MS = 60_000;
/**
 * The relay thread (relay.js) pauses once it has read this many bytes of the adapter's output that
 * the simulator has not taken yet.
 */
const RELAY_UNREAD_BYTES_MAX = 2 ** 20;
/** Offsets in the array shared with relay.js: the counts of posted messages and unread bytes. */
const [POSTED_COUNT_INDEX, UNREAD_BYTES_INDEX] = [0, 1];

export interface AdapterPipes {
  /**
   * Writes to the adapter's input, and returns the count of bytes written. Errors: EAGAIN if the
   * pipe is full, and other codes if it is closed.
   */
  write(bytes: Uint8Array, from: number, length: number): number;
  /** Blocks until the adapter has output, and returns the count of bytes read: 0 at the end. */
  read(into: Uint8Array, at: number, length: number): number;
  /** Ends the adapter's standard input. */
  endInput(): void;
  /** Makes the supervising process (guard.js) kill the adapter and report how it ended. */
  kill(): void;
  close(): void;
}

/** Starts guard.js on named pipes. Returns null if this system has no suitable named pipes. */
export function startAdapterGuardOnNamedPipes(
  guardWords: readonly string[],
  isDebugged: boolean,
): AdapterPipes | null {
  if (process.platform !== 'linux') return null;
  using folder = mkdtempDisposableSync(join(tmpdir(), 'whitewater-'));
  const [input, output] = [join(folder.path, 'in'), join(folder.path, 'out')];
  if (spawnSync('mkfifo', [input, output], { stdio: 'ignore' }).status !== 0) return null;
  const [stdin, to] = openNamedPipe(input, constants.O_NONBLOCK);
  const [from, stdout] = openNamedPipe(output);
  const guard = spawn(process.execPath, guardWords, {
    stdio: ['pipe', stdout, isDebugged ? 'inherit' : 'ignore', stdin],
    env: guardEnvironment(isDebugged),
  });
  guard.unref();
  (guard.stdin as Socket).unref();
  closeSync(stdin);
  closeSync(stdout);
  return {
    write: (bytes, at, length) => writeSync(to, bytes, at, length),
    read: (into, at, length) => readSync(from, into, at, length, null),
    endInput: () => closeSync(to),
    kill: () => guard.kill('SIGUSR2'),
    close: () => closeSync(from),
  };
}

/**
 * The environment of guard.js, the process that supervises the adapter. The adapter inherits
 * WHITEWATER_DEBUGGER, so that its kit can turn off its watchdog timer under a debugger.
 */
function guardEnvironment(isDebugged: boolean): NodeJS.ProcessEnv {
  // Rename NODE_EXTRA_CA_CERTS, because reading the certificates can triple Node's startup time.
  // Only the adapter may need them.
  const { NODE_EXTRA_CA_CERTS, ...rest } = process.env;
  const WHITEWATER_DEBUGGER = isDebugged ? '1' : undefined;
  const all = { ...rest, WHITEWATER_ADAPTER_CERTS: NODE_EXTRA_CA_CERTS, WHITEWATER_DEBUGGER };
  // A worker thread would get an undefined value as the text "undefined".
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
}

/** Both ends of a named pipe: the one to read from, and the one to write to. */
function openNamedPipe(path: string, flags = 0): [number, number] {
  // Opening one end blocks until the other is open, so first open the pipe for both directions.
  const both = openSync(path, constants.O_RDWR);
  const ends: [number, number] = [
    openSync(path, constants.O_RDONLY),
    openSync(path, constants.O_WRONLY | flags),
  ];
  closeSync(both);
  return ends;
}

/** Starts guard.js on ordinary pipes, from a thread that runs relay.js. */
export function startAdapterGuardOnRelayedPipes(
  guardWords: readonly string[],
  isDebugged: boolean,
): AdapterPipes {
  const cells = new Int32Array(new SharedArrayBuffer(8));
  const { port1: port, port2: theirs } = new MessageChannel();
  new Worker(new URL('./relay.js', import.meta.url), {
    workerData: { guardWords, cells, port: theirs, unreadMax: RELAY_UNREAD_BYTES_MAX },
    env: guardEnvironment(isDebugged),
    transferList: [theirs],
    execArgv: [],
  }).unref();

  /** The unread part of the current piece of output. Null after the last piece. */
  let rest: Uint8Array | null = new Uint8Array();
  const nextPiece = (): Uint8Array | null => {
    for (;;) {
      const posted = Atomics.load(cells, POSTED_COUNT_INDEX);
      const piece = receiveMessageOnPort(port)?.message as Uint8Array | null | undefined;
      if (piece === null) return null;
      if (piece !== undefined) {
        if (Atomics.sub(cells, UNREAD_BYTES_INDEX, piece.length) > RELAY_UNREAD_BYTES_MAX)
          port.postMessage('resume');
        return piece;
      }
      if (Atomics.wait(cells, POSTED_COUNT_INDEX, posted, RELAY_TIMEOUT_MS) === 'timed-out')
        return null;
    }
  };
  return {
    write(bytes, from, length) {
      // Copy the bytes, because posting a view would send its whole buffer.
      port.postMessage(new Uint8Array(bytes.subarray(from, from + length)));
      return length;
    },
    read(into, at, length) {
      if (rest?.length === 0) rest = nextPiece();
      if (rest === null) return 0;
      const taken = rest.subarray(0, length);
      into.set(taken, at);
      rest = rest.subarray(length);
      return taken.length;
    },
    endInput: () => port.postMessage('end'),
    kill: () => port.postMessage('kill'),
    close: () => port.close(),
  };
}
