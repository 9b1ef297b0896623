// The connection to an adapter's process. Calls block until the adapter has answered, because the
// simulator is synchronous. The adapter's output also carries the status lines of the process that
// supervises it: see guard.js.

import { readlinkSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  AdapterFailure,
  type AnswerTo,
  type Call,
  type Connection,
  forEachOutput,
} from '../../../sim/protocol/index.ts';
import { counted, printable } from '../../../sim/view/index.ts';
import { debuggerReplayNotes } from './debugger.ts';
import { CHILD_EXIT_GRACE_MS } from './grace.ts';
import { parseAnswerWithCache, serializeCall } from './lines.ts';
import {
  startAdapterGuardOnNamedPipes,
  type AdapterPipes,
  startAdapterGuardOnRelayedPipes,
} from './pipes.ts';
import { crashMessageIn, stderrExcerptOf } from './standard-error.ts';

/** The size limit of one answer from the adapter, in bytes. */
const ANSWER_BYTES_MAX = 16 * 2 ** 20;
/** The size of an answer, in bytes, above which the user is warned. */
const ANSWER_WARNING_BYTES = 2 ** 20;
const LARGE_ANSWER_WARNING =
  'an answer of the adapter has more than 1 MB; if it carries a log, lower the log level';
const KILLED_ADAPTER_HINT =
  'a killed adapter’s run is repeated, twice at most. If memory ran out, lower --jobs';
/**
 * The most characters of calls in one batch. A batch must fit into the pipe, or both processes
 * could block on their writes for ever.
 */
const CALL_BATCH_CHARS_MAX = 4096;
/** Milliseconds between two status lines of the process that supervises the adapter (guard.js). */
const GUARD_LINE_INTERVAL_MS = 250;
/** The shortest timeout for the first answer, in milliseconds: the program must start first. */
const FIRST_ANSWER_TIMEOUT_MIN_MS = 5000;
/**
 * Milliseconds to wait for an answer after SIGTERM. The signal may have been meant only for the
 * supervising process (guard.js), so an adapter that answers goes on.
 */
const TIMEOUT_AFTER_SIGTERM_MS = 1000;
/** The signals, with their numbers, that mean that the adapter was killed and did not crash. */
const EXTERNAL_SIGNALS = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGTERM: 15 };
const NEWLINE_BYTE = 10;
const NUL_BYTE = 0;
/** The suffix that marks a line of the supervising process (guard.js) in the adapter's output. */
const GUARD_LINE_SUFFIX = '\0\n';
/** A reusable buffer for encoding calls. One character takes up to three bytes. */
const SEND_BUFFER = Buffer.allocUnsafe(3 * CALL_BATCH_CHARS_MAX);

/** How an adapter ended. */
interface AdapterExit {
  readonly code?: number | null;
  readonly signal?: string | null;
  /** Why the adapter could not be started. */
  readonly error?: string;
  /** The end of the adapter's standard error. */
  readonly said: string;
  /** Whether the start of the adapter's standard error was dropped to keep `said` short. */
  readonly isCut?: boolean;
}

/** The content of a status line from the process that supervises the adapter (guard.js). */
interface GuardStatusLine extends Partial<AdapterExit> {
  readonly warning?: string;
  readonly interruption?: string;
}

/** Optional listeners, logs and settings for an adapter's process. */
export interface AdapterProcessOptions {
  /** The folder in which the adapter starts. Default: the current one. */
  readonly cwd?: string | undefined;
  /** Whether the kit of a server is told to turn power cuts off. */
  readonly withoutPowerCuts?: boolean | undefined;
  /** The path of a file to which the adapter's standard error is appended. */
  readonly stderrPath?: string | undefined;
  /**
   * Called with the encoded calls as they are sent to the adapter. The buffer is reused, so the
   * callback must copy any bytes that it keeps.
   */
  readonly onCalls?: ((bytes: Uint8Array, areFirst: boolean) => void) | undefined;
  /**
   * Whether this thread may be pinned to one CPU core with the adapter, which speeds up calls.
   * Threads and processes that this thread starts would inherit the pinning.
   */
  readonly sharesCore?: boolean;
  /** Whether a debugger may pause the adapter. Its standard error is then shown. */
  readonly isDebugged?: boolean | undefined;
  /** Called with each warning for the user. */
  readonly onWarning?: (warning: string) => void;
}

export class AdapterProcess implements Connection {
  received = 0;
  private readonly program: string;
  private readonly silenceMs: number;
  private readonly isStopped: () => boolean;
  private readonly processOptions: AdapterProcessOptions;
  private readonly pipes: AdapterPipes;
  private buffer = Buffer.allocUnsafe(2 ** 16);
  /** How many bytes of the buffer are in use. They are the start of an incomplete line. */
  private filled = 0;
  /** Calls that are not sent yet. */
  private unsent = '';
  /** How many calls have no answer yet, including the unsent calls. */
  private unanswered = 0;
  /** For each replayed call whose answer is not handled yet: what takes that answer, if anything. */
  private replayed: (((line: string) => void) | undefined)[] = [];
  /** Answers that were read and not returned yet. */
  private lines: string[] = [];
  /** When the pending calls were sent, by `performance.now()`. */
  private since = 0;
  private hasAnswered = false;
  private ending: AdapterExit | null = null;
  /** Whether we killed the adapter ourselves. */
  private isGivenUp = false;
  /** The last signal that the supervising process (guard.js) has received and reported. */
  private interruption: string | undefined;

  /**
   * Starts a program with its arguments. `silenceMs` is the timeout for an answer. `isStopped` is
   * polled before each exchange, and while an answer is late.
   */
  constructor(
    command: readonly string[],
    silenceMs: number,
    isStopped: () => boolean = () => false,
    processOptions: AdapterProcessOptions = {},
  ) {
    const [program = ''] = command;
    this.program = program;
    this.silenceMs = silenceMs;
    this.isStopped = isStopped;
    this.processOptions = processOptions;
    const file = fileURLToPath(new URL('./guard.js', import.meta.url));
    const intervalMs = Math.min(GUARD_LINE_INTERVAL_MS, silenceMs / 4);
    const guard = [
      file,
      String(intervalMs),
      String(CHILD_EXIT_GRACE_MS),
      processOptions.stderrPath ?? '',
      processOptions.cwd ?? '.',
      processOptions.withoutPowerCuts === true ? 'off' : '',
    ];
    const { isDebugged = false } = processOptions;
    this.pipes =
      startAdapterGuardOnNamedPipes(
        [...guard, processOptions.sharesCore ? currentThreadId() : '', ...command],
        isDebugged,
      ) ?? startAdapterGuardOnRelayedPipes([...guard, '', ...command], isDebugged);
  }

  call<C extends Call>(call: C): AnswerTo<C['call']> {
    return this.callAll([call])[0];
  }

  callAll<C extends Call>(calls: readonly C[]): readonly AnswerTo<C['call']>[] {
    for (const call of calls) this.queue(serializeCall(call));
    this.exchange();
    const { lines } = this;
    this.lines = [];
    const answers: AnswerTo<C['call']>[] = [];
    for (let at = 0; at < calls.length; at++) {
      this.received += lines[at].length;
      answers.push(parseAnswerWithCache(lines[at], calls[at]));
      forEachOutput(answers[at], this.warnIfSlow);
    }
    if (this.unanswered < 0 || (this.filled > 0 && this.hasBegunLine())) {
      throw malformedAnswerFailure('the adapter wrote more than one line for one call');
    }
    return answers;
  }

  /** Sends a line, and returns the answer as it is. That is for a program with another protocol. */
  callWithLine(line: string): string {
    this.queue(`${line}\n`);
    this.exchange();
    return this.lines.splice(0)[0];
  }

  repeat(calls: readonly Call[], take?: Parameters<Connection['repeat']>[1]): void {
    const notes = this.processOptions.isDebugged === true ? debuggerReplayNotes(calls) : undefined;
    if (notes !== undefined) process.stderr.write(notes[0]);
    calls.forEach((call, at) => {
      this.queue(serializeCall(call));
      this.replayed.push(take && ((line) => take(parseAnswerWithCache(line, call), at)));
    });
    if (notes === undefined) return;
    this.exchange();
    process.stderr.write(notes[1]);
  }

  end(): string {
    this.pipes.endInput();
    const { said, isCut = false } = this.waitForEnd();
    this.pipes.close();
    return stderrExcerptOf(said, isCut);
  }

  private readonly warnIfSlow = ({ slow }: { readonly slow?: string }): void => {
    if (slow !== undefined)
      this.processOptions.onWarning?.(`the server is slow to simulate: ${printable(slow)}`);
  };

  /**
   * Whether the buffer holds the start of an answer. White space and the status lines of guard.js
   * do not count.
   */
  private hasBegunLine(): boolean {
    return /^\s*[^\s\0]/.test(this.buffer.toString('utf8', 0, this.filled));
  }

  private queue(line: string): void {
    if (this.unsent.length + line.length > CALL_BATCH_CHARS_MAX) this.exchange();
    this.unsent += line;
    this.unanswered += 1;
  }

  /** Sends the queued calls, and reads their answers. */
  private exchange(): void {
    if (this.unsent === '') return;
    // Check for a request to stop before each batch, and not only when an answer is late: a
    // livelock makes thousands of quick calls in one tick.
    this.throwIfStopped();
    this.send(this.unsent);
    this.unsent = '';
    for (this.read(); this.unanswered > 0; this.read()) {
      if (this.ending !== null) throw this.failure();
      this.throwIfTimedOut();
      if (this.filled < ANSWER_BYTES_MAX) continue;
      const start = this.buffer.toString('latin1', 0, this.filled);
      this.filled = 0;
      throw oversizedAnswerFailure(start);
    }
    const { replayed } = this;
    if (replayed.length === 0) return;
    this.replayed = [];
    this.lines.splice(0, replayed.length).forEach((line, at) => replayed[at]?.(line));
  }

  private send(text: string): void {
    const bytes = text.length > CALL_BATCH_CHARS_MAX ? Buffer.from(text) : SEND_BUFFER;
    const length = bytes === SEND_BUFFER ? SEND_BUFFER.write(text) : bytes.length;
    this.processOptions.onCalls?.(bytes.subarray(0, length), !this.hasAnswered);
    this.since = performance.now();
    for (let sent = 0; sent < length;) {
      try {
        sent += this.pipes.write(bytes, sent, length - sent);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw this.failure();
        // The pipe to the adapter is full, so wait a millisecond and write again.
        this.throwIfTimedOut();
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
      }
    }
  }

  /** Blocks until the adapter has written more, and moves complete lines out of the buffer. */
  private read(): void {
    const { filled } = this;
    if (filled === this.buffer.length) this.buffer = Buffer.concat([this.buffer], 2 * filled);
    const count = this.pipes.read(this.buffer, filled, this.buffer.length - filled);
    this.filled += count;
    if (count === 0) this.ending ??= { said: '' };
    this.takeLines(filled);
  }

  /** Moves complete lines out of the buffer. Its first `searched` bytes hold no newline. */
  private takeLines(searched: number): void {
    let end = this.filled;
    while (end > searched && this.buffer[end - 1] !== NEWLINE_BYTE) end -= 1;
    if (end <= searched) return;
    const text = this.buffer.toString('utf8', 0, end);
    if (text.includes(GUARD_LINE_SUFFIX)) {
      this.takeLinesOfGuard();
      return this.takeLines(0);
    }
    this.cut(0, end);
    for (let from = 0; from < text.length;) {
      const line = text.slice(from, text.indexOf('\n', from));
      from += line.length + 1;
      if (line.trimStart() === '') continue;
      this.hasAnswered = true;
      // A large answer gets a warning that suggests a lower log level. Skip the warning if the
      // answer has a server's files, which would not shrink.
      if (line.length > ANSWER_WARNING_BYTES && !/"(?:killStates|digest)":/.test(line))
        this.processOptions.onWarning?.(LARGE_ANSWER_WARNING);
      if (this.unanswered > 0) this.lines.push(line);
      this.unanswered -= 1;
    }
  }

  /**
   * Handles and removes the status lines of the supervising process (guard.js). They can be
   * anywhere in the adapter's output, even inside a multi-byte character.
   */
  private takeLinesOfGuard(): void {
    for (;;) {
      const end = this.buffer.subarray(0, this.filled).indexOf(GUARD_LINE_SUFFIX);
      if (end < 0) return;
      const begin = this.buffer.subarray(0, end).lastIndexOf(NUL_BYTE);
      if (begin >= 0 && begin + 1 < end)
        this.handleGuardLine(this.buffer.toString('utf8', begin + 1, end));
      if (begin >= 0) this.cut(begin, end + GUARD_LINE_SUFFIX.length);
      else this.cut(end, end + 1);
    }
  }

  private handleGuardLine(text: string): void {
    const { warning, interruption, said, ...how } = JSON.parse(text) as GuardStatusLine;
    this.interruption = interruption ?? this.interruption;
    if (warning !== undefined) this.processOptions.onWarning?.(warning);
    if (said !== undefined) this.ending = { ...how, said };
  }

  private cut(begin: number, end: number): void {
    if (end < this.filled) this.buffer.copyWithin(begin, end, this.filled);
    this.filled -= end - begin;
  }

  private throwIfStopped(): void {
    const isInterrupted = this.interruption !== undefined && this.interruption !== 'SIGTERM';
    if (isInterrupted || this.isStopped()) throw adapterStoppedFailure();
  }

  private throwIfTimedOut(): void {
    this.throwIfStopped();
    const patience = this.hasAnswered
      ? this.silenceMs
      : Math.max(this.silenceMs, FIRST_ANSWER_TIMEOUT_MIN_MS);
    const waited = performance.now() - this.since;
    if (this.interruption !== undefined && waited >= TIMEOUT_AFTER_SIGTERM_MS)
      throw adapterStoppedFailure();
    if (waited < patience) return;
    const time = counted(patience / 1000, 'second');
    throw new AdapterFailure('silent', `the adapter did not answer within ${time}`);
  }

  /** Waits for an adapter that has ended or is about to end, and describes how it ended. */
  private failure(): AdapterFailure {
    const ending = this.waitForEnd();
    if (this.interruption === 'SIGINT') return adapterStoppedFailure();
    const how = describeAdapterExit(this.program, ending);
    const failure = new AdapterFailure('exited', how, crashMessageIn(ending.said));
    failure.isKilled = !this.isGivenUp && wasKilledFromOutside(ending);
    // A user who kills the adapter from a debugger does not want it restarted.
    if (failure.isKilled && this.processOptions.isDebugged === true) failure.isStopped = true;
    else if (failure.isKilled) this.processOptions.onWarning?.(`${how}; ${KILLED_ADAPTER_HINT}`);
    return failure;
  }

  /** Waits until the adapter has ended, and kills it if that takes too long. */
  private waitForEnd(): AdapterExit {
    const since = performance.now();
    while (this.ending === null) {
      const isLate =
        performance.now() - since >= CHILD_EXIT_GRACE_MS || this.filled >= ANSWER_BYTES_MAX;
      if (isLate) this.pipes.kill();
      this.isGivenUp ||= isLate;
      this.read();
    }
    return this.ending;
  }
}

function describeAdapterExit(program: string, { code, signal, error }: AdapterExit): string {
  if (error === 'ENOENT') return `there is no program ${program}`;
  if (error !== undefined) return `${program} cannot be started: ${error}`;
  if (typeof signal === 'string') return `the adapter was ended by ${signal}`;
  return `the adapter exited with status ${code ?? '?'}`;
}

/**
 * Whether a signal from outside ended the adapter. A shell reports a signal as 128 plus its number.
 * If there is neither a status nor a signal, the supervising process (guard.js) was killed too.
 */
function wasKilledFromOutside({ code, signal, error }: AdapterExit): boolean {
  if (typeof signal === 'string') return signal in EXTERNAL_SIGNALS;
  return typeof code === 'number'
    ? Object.values(EXTERNAL_SIGNALS).includes(code - 128)
    : error === undefined;
}

/** This thread's id on Linux, or an empty string if it is not available. */
function currentThreadId(): string {
  try {
    const [owner, , thread] = readlinkSync('/proc/thread-self').split('/');
    return Number(owner) === process.pid ? thread : '';
  } catch {
    return '';
  }
}

function adapterStoppedFailure(): AdapterFailure {
  const failure = new AdapterFailure('exited', 'the adapter was stopped');
  return Object.assign(failure, { isKilled: true, isStopped: true });
}

/**
 * The failure for an answer that is too large and begins with `start`. If the excess is in a field
 * that is only for display, the adapter is blamed and not its library.
 */
function oversizedAnswerFailure(start: string): AdapterFailure {
  const problem = `the adapter’s answer has more than ${ANSWER_BYTES_MAX / 2 ** 20} MB`;
  let field = '';
  for (const [, key] of start.matchAll(/[{,] ?"(?!name"|value")(\w{1,20})":/g)) field = key;
  if (!['own', 'view', 'log'].includes(field))
    return malformedAnswerFailure(`${problem}; if it carries a log, lower the log level`);
  const advice = field === 'log' ? 'lower the log level' : 'report a length or a hash instead';
  const failure = malformedAnswerFailure(
    `${problem}, and passes that limit in \`${field}\`; ${advice}`,
  );
  return Object.assign(failure, { isOfAdapter: true });
}

function malformedAnswerFailure(problem: string): AdapterFailure {
  return new AdapterFailure('unclear', problem);
}
