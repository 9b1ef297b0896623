// The `CommandHost` for the real process: its streams, signals and terminal.

import { once } from 'node:events';
import { statSync } from 'node:fs';
import type { WriteStream } from 'node:tty';
import { EXIT_STATUS, describeSystemError } from '../system/common/exit.ts';
import { decodeFileText } from '../system/files/read.ts';
import type {
  ColourLevel,
  CommandHost,
  CommandOutput,
  FileDecoder,
  FileReadResult,
} from '../system/common/host.ts';
import { defuseCiCommands } from '../system/common/inert.ts';
import { OWN_PROCESS } from '../system/common/own-process.ts';

/** Options that are needed before the command line is parsed. */
interface ProcessHostOptions {
  readonly colours: boolean;
  /** Whether `--debugger` was given, so that the adapter may be stopped at a breakpoint. */
  readonly isDebugged?: boolean;
}

/** Connects a `CommandHost` with this process: signals, closed pipes, terminal. */
export function createProcessHost(options: ProcessHostOptions): CommandHost {
  const interruption = new AbortController();
  listenForSignals(interruption, options.isDebugged === true);
  for (const stream of [process.stdout, process.stderr])
    interruptOnWriteError(stream, interruption);
  return {
    folder: process.cwd(),
    workspace: process.env.GITHUB_ACTIONS === 'true' ? process.env.GITHUB_WORKSPACE : undefined,
    summaryBytes: githubStepSummaryBytes,
    startedMs: performance.timeOrigin,
    out: outputForStream(process.stdout, options.colours, interruption.signal),
    err: outputForStream(process.stderr, options.colours, interruption.signal),
    interrupted: interruption.signal,
    now: () => performance.now(),
    confirm: (question) => askYesOrNo(question, interruption.signal),
    readInput: readStandardInput,
  };
}

async function askYesOrNo(question: string, signal: AbortSignal): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false;
  const { createInterface } = await import('node:readline');
  process.stderr.write(`${question} [y/N] `);
  // `terminal: false` leaves line editing to the terminal, so that Ctrl-C stays a signal.
  const lines = createInterface({ input: process.stdin, terminal: false, signal });
  const answer = await new Promise<string>((resolve) => {
    lines.once('line', resolve).once('close', () => resolve(''));
  });
  lines.close();
  return /^y(es)?$/i.test(answer.trim());
}

function githubStepSummaryBytes(): number {
  try {
    return statSync(process.env.GITHUB_STEP_SUMMARY ?? '').size;
  } catch {
    return 0;
  }
}

/**
 * Handles Ctrl-C and other termination signals. The first signal asks the command to stop in an
 * orderly way, and the second exits at once.
 */
function listenForSignals(interruption: AbortController, isDebugged: boolean): void {
  // With `--debugger`, this process blocks while the adapter is at a breakpoint, so no signal
  // handler could run. SIGTERM and SIGHUP therefore keep their default, and kill this process; the
  // adapter's watchdog process then ends the adapter. Ctrl-C also reaches the watchdog, which ends
  // the wait.
  for (const signal of isDebugged ? ['SIGINT'] : ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, () => {
      if (interruption.signal.aborted) process.exit(EXIT_STATUS.interrupted);
      interruption.abort();
    });
  }
}

/**
 * If a write to `stream` fails, interrupts the command instead of crashing, so that a report file
 * is still completed. A closed pipe, as in `whitewater … | head`, prints no error. The exit status
 * set here overrides the command's.
 */
function interruptOnWriteError(stream: NodeJS.WriteStream, interruption: AbortController): void {
  let isLost = false;
  stream.on('error', (error: NodeJS.ErrnoException) => {
    // Every later write fails too, so handle only the first error.
    if (isLost) return;
    isLost = true;
    interruption.abort();
    const isClosed = error.code === 'EPIPE';
    OWN_PROCESS.status = isClosed ? EXIT_STATUS.interrupted : EXIT_STATUS.usage;
    process.exitCode = OWN_PROCESS.status;
    if (isClosed || stream === process.stderr) return;
    process.stderr.write(
      `whitewater: cannot write the output: ${describeSystemError(error, 'write')}\n`,
    );
  });
}

function outputForStream(
  stream: WriteStream,
  wanted: boolean,
  interrupted: AbortSignal,
): CommandOutput {
  return {
    write: (text) => void stream.write(defuseCiCommands(text)),
    writeCommand: (text) => void stream.write(text),
    ready: () => waitForDrain(stream, interrupted),
    // isTTY is undefined on a pipe, whatever its type says.
    terminal: Boolean(stream.isTTY),
    get columns() {
      return stream.isTTY && stream.columns > 0 ? stream.columns : 80;
    },
    colours: wanted ? colourLevel(stream, process.env) : 0,
  };
}

/**
 * Waits until the stream has drained, so that a slow reader cannot make buffered output fill the
 * memory.
 */
async function waitForDrain(stream: WriteStream, signal: AbortSignal): Promise<void> {
  if (!stream.writableNeedDrain || signal.aborted) return;
  // `once` rejects if the command is interrupted, which also ends the wait.
  await once(stream, 'drain', { signal }).catch(() => undefined);
}

/**
 * The colour level of a stream. FORCE_COLOR decides if it is set, then a non-empty NO_COLOR, then
 * the terminal's colour depth. Source: no-color.org, force-color.org.
 */
export function colourLevel(
  stream: { readonly isTTY?: boolean; getColorDepth?: (env: object) => number },
  environment: NodeJS.ProcessEnv,
): ColourLevel {
  const { FORCE_COLOR: forced, NO_COLOR: refused, TERM: terminal } = environment;
  if (forced !== undefined) return parseForceColor(forced);
  if (refused !== undefined && refused !== '') return 0;
  if (stream.isTTY !== true || terminal === 'dumb') return 0;
  const depth = stream.getColorDepth?.(environment) ?? 4;
  if (depth >= 24) return 3;
  if (depth >= 8) return 2;
  return depth >= 4 ? 1 : 0;
}

function parseForceColor(text: string): ColourLevel {
  if (text === '0' || text === 'false') return 0;
  if (text === '2') return 2;
  return text === '3' ? 3 : 1;
}

async function readStandardInput(
  bytesMax: number,
  decode: FileDecoder = decodeFileText,
): Promise<FileReadResult> {
  const pieces: Uint8Array[] = [];
  let size = 0;
  for await (const piece of process.stdin) {
    pieces.push(piece as Uint8Array);
    size += (piece as Uint8Array).length;
    if (size > bytesMax)
      return { ok: false, problem: 'standard input has more than 10 MB', isTooLarge: true };
  }
  return decode(Buffer.concat(pieces), 'standard input');
}
