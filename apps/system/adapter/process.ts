// An adapter in a process of its own. Calls block until it has answered, because the simulator knows
// no promises. See guard.js for what else comes through the pipes.

import { readlinkSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  AdapterFailure,
  type AnswerTo,
  type Call,
  type Connection,
} from '../../../sim/protocol/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { repetitionNotes } from './debugger.ts';
import { GRACE_MS } from './grace.ts';
import { answerIn, lineOf } from './lines.ts';
import { namedPipes, type Pipes, relayedPipes } from './pipes.ts';
import { crashWordsIn, excerptOf } from './standard-error.ts';

/** The longest answer, in bytes. */
const ANSWER_MAX = 16 * 2 ** 20;
/** Bytes of an answer from which the user is warned. */
const ANSWER_LARGE = 2 ** 20;
const LARGE =
  'an answer of the adapter has more than 1 MB; if it carries a log, lower the log level';
const KILLED = 'a killed adapter’s run is repeated, twice at most. If memory ran out, lower --jobs';
/** Calls that are sent ahead of their answers must fit into a pipe, or both sides could wait for ever. */
const AHEAD_MAX = 4096;
/** Milliseconds between two signs of the guard. */
const INTERVAL_MS = 250;
/** Milliseconds that a program has at least until its first answer, because it must start first. */
const START_MS = 5000;
/**
 * Milliseconds to wait for an answer after SIGTERM. The signal may have been meant only for the
 * supervising process (guard.js), so an adapter that answers goes on.
 */
const TERMINATED_MS = 1000;
/** The signals that only come from outside, with their numbers. */
const KILLS = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGTERM: 15 };
const NEWLINE = 10;
const NUL = 0;
/** How a line of the guard ends. */
const GUARD_END = '\0\n';
/** Where calls become bytes, of which a character takes up to three. */
const SENDING = Buffer.allocUnsafe(3 * AHEAD_MAX);

/** How an adapter ended. */
interface Ending {
  readonly code?: number | null;
  readonly signal?: string | null;
  /** Why it could not be started. */
  readonly error?: string;
  /** The end of what it wrote to standard error. */
  readonly said: string;
  /** Whether it wrote more than that. */
  readonly isCut?: boolean;
}

/** A line of the guard. */
interface Notice extends Partial<Ending> {
  readonly warning?: string;
  readonly interruption?: string;
}

/** What else is kept of a process. */
export interface Taps {
  /** The path of a file to which its standard error is appended. */
  readonly stderrPath?: string | undefined;
  /** Hears calls as they are sent. The bytes are valid only until it returns. */
  readonly onCalls?: ((bytes: Uint8Array, areFirst: boolean) => void) | undefined;
  /** Whether this thread may be bound to a core. Threads and processes that it starts would be, too. */
  readonly sharesCore?: boolean;
  /** Whether a debugger may hold it. Its standard error is shown then. */
  readonly isDebugged?: boolean | undefined;
  /** Hears a sentence for the user. */
  readonly onWarning?: (warning: string) => void;
}

export class AdapterProcess implements Connection {
  received = 0;
  private readonly program: string;
  private readonly silenceMs: number;
  private readonly isStopped: () => boolean;
  private readonly taps: Taps;
  private readonly pipes: Pipes;
  private buffer = Buffer.allocUnsafe(2 ** 16);
  /** Bytes in the buffer: the start of a line. */
  private filled = 0;
  /** Calls that are not sent yet. */
  private unsent = '';
  /** How many calls have no answer yet, including those. */
  private unanswered = 0;
  /** How many of the next answers do not matter. */
  private ignored = 0;
  /** Answers that were read and not returned yet. */
  private lines: string[] = [];
  /** When the call was made that waits for an answer. */
  private since = 0;
  private hasAnswered = false;
  private ending: Ending | null = null;
  /** Whether we have ended it ourselves. */
  private isGivenUp = false;
  /** The signal that the guard has got. */
  private interruption: string | undefined;

  /**
   * Starts a program with its arguments. `silenceMs`: how long it may take for an answer.
   * `isStopped` is asked before each exchange, and while an answer is late.
   */
  constructor(
    command: readonly string[],
    silenceMs: number,
    isStopped: () => boolean = () => false,
    taps: Taps = {},
  ) {
    const [program = ''] = command;
    this.program = program;
    this.silenceMs = silenceMs;
    this.isStopped = isStopped;
    this.taps = taps;
    const file = fileURLToPath(new URL('./guard.js', import.meta.url));
    const intervalMs = Math.min(INTERVAL_MS, silenceMs / 4);
    const guard = [file, String(intervalMs), String(GRACE_MS), taps.stderrPath ?? ''];
    const { isDebugged = false } = taps;
    this.pipes =
      namedPipes([...guard, taps.sharesCore ? thisThread() : '', ...command], isDebugged) ??
      relayedPipes([...guard, '', ...command], isDebugged);
  }

  call<C extends Call>(call: C): AnswerTo<C['call']> {
    return this.callAll([call])[0];
  }

  callAll<C extends Call>(calls: readonly C[]): readonly AnswerTo<C['call']>[] {
    for (const call of calls) this.queue(call);
    this.exchange();
    const { lines } = this;
    this.lines = [];
    const answers: AnswerTo<C['call']>[] = [];
    for (let at = 0; at < calls.length; at++) {
      this.received += lines[at].length;
      answers.push(answerIn(lines[at], calls[at]));
    }
    if (this.unanswered < 0 || (this.filled > 0 && this.hasBegunLine())) {
      throw unclear('the adapter wrote more than one line for one call');
    }
    return answers;
  }

  repeat(calls: readonly Call[]): void {
    const notes = this.taps.isDebugged === true ? repetitionNotes(calls) : undefined;
    if (notes !== undefined) process.stderr.write(notes[0]);
    this.ignored += calls.length;
    for (const call of calls) this.queue(call);
    if (notes === undefined) return;
    this.exchange();
    process.stderr.write(notes[1]);
  }

  end(): string {
    this.pipes.endInput();
    const { said, isCut = false } = this.waitForEnd();
    this.pipes.close();
    return excerptOf(said, isCut);
  }

  /** Whether the buffer holds more than blanks, or the start of a line of the guard. */
  private hasBegunLine(): boolean {
    return /^\s*[^\s\0]/.test(this.buffer.toString('utf8', 0, this.filled));
  }

  private queue(call: Call): void {
    const line = lineOf(call);
    if (this.unsent.length + line.length > AHEAD_MAX) this.exchange();
    this.unsent += line;
    this.unanswered += 1;
  }

  /** Sends the calls that wait, and reads their answers. */
  private exchange(): void {
    if (this.unsent === '') return;
    // A livelock makes thousands of calls within one tick, and none of them is late.
    this.refuseStopped();
    this.send(this.unsent);
    this.unsent = '';
    for (this.read(); this.unanswered > 0; this.read()) {
      if (this.ending !== null) throw this.failure();
      this.refuseSilence();
      if (this.filled < ANSWER_MAX) continue;
      const start = this.buffer.toString('latin1', 0, this.filled);
      this.filled = 0;
      throw oversized(start);
    }
  }

  private send(text: string): void {
    const bytes = text.length > AHEAD_MAX ? Buffer.from(text) : SENDING;
    const length = bytes === SENDING ? SENDING.write(text) : bytes.length;
    this.taps.onCalls?.(bytes.subarray(0, length), !this.hasAnswered);
    this.since = performance.now();
    for (let sent = 0; sent < length;) {
      try {
        sent += this.pipes.write(bytes, sent, length - sent);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw this.failure();
        // The pipe is full.
        this.refuseSilence();
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
      }
    }
  }

  /** Waits for more bytes, and takes the lines that they complete. */
  private read(): void {
    const { filled } = this;
    if (filled === this.buffer.length) this.buffer = Buffer.concat([this.buffer], 2 * filled);
    const count = this.pipes.read(this.buffer, filled, this.buffer.length - filled);
    this.filled += count;
    if (count === 0) this.ending ??= { said: '' };
    this.takeLines(filled);
  }

  /** No line ends within the first `searched` bytes. */
  private takeLines(searched: number): void {
    let end = this.filled;
    while (end > searched && this.buffer[end - 1] !== NEWLINE) end -= 1;
    if (end <= searched) return;
    const text = this.buffer.toString('utf8', 0, end);
    if (text.includes(GUARD_END)) {
      this.takeLinesOfGuard();
      return this.takeLines(0);
    }
    this.cut(0, end);
    for (let from = 0; from < text.length;) {
      const line = text.slice(from, text.indexOf('\n', from));
      from += line.length + 1;
      if (line.trimStart() === '') continue;
      this.hasAnswered = true;
      if (line.length > ANSWER_LARGE) this.taps.onWarning?.(LARGE);
      if (this.ignored > 0) this.ignored -= 1;
      else if (this.unanswered > 0) this.lines.push(line);
      this.unanswered -= 1;
    }
  }

  /** They can be anywhere, even within a character of the adapter. */
  private takeLinesOfGuard(): void {
    for (;;) {
      const end = this.buffer.subarray(0, this.filled).indexOf(GUARD_END);
      if (end < 0) return;
      const begin = this.buffer.subarray(0, end).lastIndexOf(NUL);
      if (begin >= 0 && begin + 1 < end) this.hear(this.buffer.toString('utf8', begin + 1, end));
      if (begin >= 0) this.cut(begin, end + GUARD_END.length);
      else this.cut(end, end + 1);
    }
  }

  private hear(text: string): void {
    const { warning, interruption, said, ...how } = JSON.parse(text) as Notice;
    this.interruption = interruption ?? this.interruption;
    if (warning !== undefined) this.taps.onWarning?.(warning);
    if (said !== undefined) this.ending = { ...how, said };
  }

  private cut(begin: number, end: number): void {
    if (end < this.filled) this.buffer.copyWithin(begin, end, this.filled);
    this.filled -= end - begin;
  }

  private refuseStopped(): void {
    const isInterrupted = this.interruption !== undefined && this.interruption !== 'SIGTERM';
    if (isInterrupted || this.isStopped()) throw stopped();
  }

  private refuseSilence(): void {
    this.refuseStopped();
    const patience = this.hasAnswered ? this.silenceMs : Math.max(this.silenceMs, START_MS);
    const waited = performance.now() - this.since;
    if (this.interruption !== undefined && waited >= TERMINATED_MS) throw stopped();
    if (waited < patience) return;
    const time = counted(patience / 1000, 'second');
    throw new AdapterFailure('silent', `the adapter did not answer within ${time}`);
  }

  /** How the adapter has ended, which it has or is about to. */
  private failure(): AdapterFailure {
    const ending = this.waitForEnd();
    if (this.interruption === 'SIGINT') return stopped();
    const how = howItEnded(this.program, ending);
    const failure = new AdapterFailure('exited', how, crashWordsIn(ending.said));
    failure.isKilled = !this.isGivenUp && wasKilled(ending);
    // Whoever ends it from a debugger wants no new one.
    if (failure.isKilled && this.taps.isDebugged === true) failure.isStopped = true;
    else if (failure.isKilled) this.taps.onWarning?.(`${how}; ${KILLED}`);
    return failure;
  }

  /** Waits until the adapter has ended, and ends it if that takes too long. */
  private waitForEnd(): Ending {
    const since = performance.now();
    while (this.ending === null) {
      const isLate = performance.now() - since >= GRACE_MS || this.filled >= ANSWER_MAX;
      if (isLate) this.pipes.kill();
      this.isGivenUp ||= isLate;
      this.read();
    }
    return this.ending;
  }
}

function howItEnded(program: string, { code, signal, error }: Ending): string {
  if (error === 'ENOENT') return `there is no program ${program}`;
  if (error !== undefined) return `${program} cannot be started: ${error}`;
  if (typeof signal === 'string') return `the adapter was ended by ${signal}`;
  return `the adapter exited with status ${code ?? '?'}`;
}

/** A shell reports a signal as 128 plus its number. With neither status nor signal, the guard was ended too. */
function wasKilled({ code, signal, error }: Ending): boolean {
  if (typeof signal === 'string') return signal in KILLS;
  return typeof code === 'number' ? Object.values(KILLS).includes(code - 128) : error === undefined;
}

/** The number that Linux has for this thread; empty if there is none to be had. */
function thisThread(): string {
  try {
    const [owner, , thread] = readlinkSync('/proc/thread-self').split('/');
    return Number(owner) === process.pid ? thread : '';
  } catch {
    return '';
  }
}

function stopped(): AdapterFailure {
  const failure = new AdapterFailure('exited', 'the adapter was stopped');
  return Object.assign(failure, { isKilled: true, isStopped: true });
}

/** For an answer that begins with this text. What a node only says for people is no fault of its library. */
function oversized(start: string): AdapterFailure {
  const problem = `the adapter’s answer has more than ${ANSWER_MAX / 2 ** 20} MB`;
  let field = '';
  for (const [, key] of start.matchAll(/[{,] ?"(?!name"|value")(\w{1,20})":/g)) field = key;
  if (!['own', 'view', 'log'].includes(field))
    return unclear(`${problem}; if it carries a log, lower the log level`);
  const advice = field === 'log' ? 'lower the log level' : 'report a length or a hash instead';
  const failure = unclear(`${problem}, and passes that limit in \`${field}\`; ${advice}`);
  return Object.assign(failure, { isOfAdapter: true });
}

function unclear(problem: string): AdapterFailure {
  return new AdapterFailure('unclear', problem);
}
