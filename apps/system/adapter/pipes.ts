// The guard of an adapter, and the two pipes to the adapter. Reading blocks, because the simulator knows
// no promises. Named pipes do that fastest, but only those of Linux report their end to every reader, and
// they need the program mkfifo. Everywhere else, a thread reads ordinary pipes for us.

import { spawn, spawnSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';

/** Milliseconds without a sign of the guard, after which the thread that relays them must be gone. */
const RELAY_SILENCE_MS = 60_000;
/** Bytes that the relay may be ahead of the reader. */
const UNREAD_MAX = 2 ** 20;
/** The cells that relay.js shares with the reader. */
const [POSTED, UNREAD] = [0, 1];

export interface Pipes {
  /** Returns how many bytes it took. Errors: EAGAIN if the pipe is full, others if it is closed. */
  write(bytes: Uint8Array, from: number, length: number): number;
  /** Waits for bytes, and returns their number. 0 means that no more will come. */
  read(into: Uint8Array, at: number, length: number): number;
  /** Ends the adapter's standard input. */
  endInput(): void;
  /** Makes the guard end the adapter, and report that. */
  kill(): void;
  close(): void;
}

/** Starts guard.js on named pipes. Null if this system has none that will do. */
export function namedPipes(guardWords: readonly string[], isDebugged: boolean): Pipes | null {
  if (process.platform !== 'linux') return null;
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
  try {
    const [input, output] = [join(folder, 'in'), join(folder, 'out')];
    if (spawnSync('mkfifo', [input, output], { stdio: 'ignore' }).status !== 0) return null;
    const [stdin, to] = openPipe(input, constants.O_NONBLOCK);
    const [from, stdout] = openPipe(output);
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
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * The environment of guard.js, the process that supervises the adapter. The adapter inherits it, so
 * that its kit can turn off a watchdog under a debugger.
 */
function guardEnvironment(isDebugged: boolean): NodeJS.ProcessEnv {
  // Node reads extra certificates as it starts, which can triple the time for that. Only the adapter may need them.
  const { NODE_EXTRA_CA_CERTS, ...rest } = process.env;
  const WHITEWATER_DEBUGGER = isDebugged ? '1' : undefined;
  const all = { ...rest, WHITEWATER_ADAPTER_CERTS: NODE_EXTRA_CA_CERTS, WHITEWATER_DEBUGGER };
  // A thread would get the text "undefined".
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
}

/** Both ends of a named pipe: the one to read from, and the one to write to. */
function openPipe(path: string, flags = 0): [number, number] {
  // Either end waits for the other, so a third one, which is both, comes first.
  const both = openSync(path, constants.O_RDWR);
  const ends: [number, number] = [
    openSync(path, constants.O_RDONLY),
    openSync(path, constants.O_WRONLY | flags),
  ];
  closeSync(both);
  return ends;
}

/** Starts guard.js from a thread, which is relay.js. */
export function relayedPipes(guardWords: readonly string[], isDebugged: boolean): Pipes {
  const cells = new Int32Array(new SharedArrayBuffer(8));
  const { port1: port, port2: theirs } = new MessageChannel();
  new Worker(new URL('./relay.js', import.meta.url), {
    workerData: { guardWords, cells, port: theirs, unreadMax: UNREAD_MAX },
    env: guardEnvironment(isDebugged),
    transferList: [theirs],
    execArgv: [],
  }).unref();

  /** Null after the last piece. */
  let rest: Uint8Array | null = new Uint8Array();
  const nextPiece = (): Uint8Array | null => {
    for (;;) {
      const posted = Atomics.load(cells, POSTED);
      const piece = receiveMessageOnPort(port)?.message as Uint8Array | null | undefined;
      if (piece === null) return null;
      if (piece !== undefined) {
        if (Atomics.sub(cells, UNREAD, piece.length) > UNREAD_MAX) port.postMessage('resume');
        return piece;
      }
      if (Atomics.wait(cells, POSTED, posted, RELAY_SILENCE_MS) === 'timed-out') return null;
    }
  };
  return {
    write(bytes, from, length) {
      // A view would be sent with all of its buffer.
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
