// A program with a state machine in Go, as the options of a service: its machine, its workload and its own checks.

import { type CommandOfProgram, ORIGIN_OF_COMMAND } from '../command-checks.ts';
import type { StateMachineFactory } from '../versions.ts';
import { IN_PROGRAM, type Workload } from '../workload.ts';
import { failureText, mistakeOfFailure } from './failures.ts';
import { ProgramMachine } from './machine.ts';
import { Slots } from './slots.ts';
import type { ProgramAbout, ProgramPipe, WireCall, WireReply, WireResult } from './wire.ts';

/** The workload's clock begins in the year 2000, and a tick is a second. */
const WORKLOAD_EPOCH_MS = 946_684_800_000;
const TICK_MS = 1000;
/** How many of a command's random numbers follow the swarm of its run. The kit derives the rest. */
const DRAWS = 6;
const ANSWERS_MAX = 32;

/** What the program says about its machine. Errors: a `ServiceMistake` if it cannot make one. */
export function greetProgram(pipe: ProgramPipe): ProgramAbout | undefined {
  const { about, failure } = new Slots(pipe).once([{ call: 'hello' }]);
  if (failure === undefined) return about;
  if (failure.kind !== 'crashes') throw mistakeOfFailure(failure);
  const message = `the program has ended without an answer, as it does unless a func init calls onraft.Machine's Run: ${failure.message}`;
  throw mistakeOfFailure({ ...failure, kind: 'setup', message });
}

export function programService(pipe: ProgramPipe, about: ProgramAbout) {
  const program = new Program(new Slots(pipe), about);
  const service: StateMachineFactory = Object.assign(() => program.machine(), { program: about });
  const command = program.draw.bind(program);
  const workload: Workload = Object.assign({ command }, { [IN_PROGRAM]: true });
  return {
    service,
    workload,
    invariants: about.invariants.map((name) => ({
      name,
      afterCommand: (applied: CommandOfProgram) => program.complaint(name, applied),
    })),
    sometimes: about.sometimes.map((name) => ({
      name,
      afterCommand: (applied: CommandOfProgram) => program.isReached(name, applied),
    })),
  };
}

class Program {
  private readonly slots: Slots;
  private readonly about: ProgramAbout;
  /** The kinds of calls in which the user's code has asked for earlier commands. */
  private readonly needsHistory = new Set<WireCall['call']>();
  /** The number of each earlier command that the program has got. */
  private sent = new WeakMap<WireResult, number>();
  private lastNumber = 0;
  /** One request checks all invariants of a command. */
  private checked: { readonly origin: object | undefined; readonly reply: WireReply } | undefined;

  constructor(slots: Slots, about: ProgramAbout) {
    this.slots = slots;
    this.about = about;
  }

  machine(): ProgramMachine {
    return new ProgramMachine(this.slots, this.about);
  }

  draw(...[random, client, { now, answers }]: Parameters<Workload['command']>): string {
    const draws = Array.from({ length: DRAWS }, () => Math.floor(random() * 2 ** 32));
    const call = { call: 'draw', client, draws, seed: draws[0] } as const;
    const history = (): WireResult[] =>
      answers.filter(({ outcome }) => outcome !== 'unknown').slice(-ANSWERS_MAX);
    const reply = this.ask({ ...call, now: WORKLOAD_EPOCH_MS + now * TICK_MS }, history);
    if (reply.failure !== undefined) throw mistakeOfFailure(reply.failure);
    return reply.command ?? '';
  }

  complaint(name: string, applied: CommandOfProgram): string | undefined {
    const origin = applied[ORIGIN_OF_COMMAND];
    if (this.checked === undefined || this.checked.origin !== origin)
      this.checked = { origin, reply: this.check('invariants', this.about.invariants, applied) };
    const { findings, failure } = this.checked.reply;
    if (failure?.method !== name) return findings?.[name];
    const at = failure.place === undefined ? '' : `, at ${failure.place.text}`;
    return `the invariant ${failureText(failure)}${at}`;
  }

  isReached(name: string, applied: CommandOfProgram): boolean {
    return this.check('sometimes', [name], applied).findings?.[name] !== undefined;
  }

  private check(
    call: 'invariants' | 'sometimes',
    names: readonly string[],
    applied: CommandOfProgram,
  ): WireReply {
    const origin = applied[ORIGIN_OF_COMMAND];
    if (origin === undefined) throw new Error('a program gets a command without its snapshot');
    const { index, term, command } = origin.entry;
    const entries = [{ index, term, command }];
    // A restored copy with this order of maps has just agreed with the reference.
    const asked = { call, names, data: origin.bytes, entries, order: 1 };
    const reply = this.ask(asked, () => applied.earlier);
    const { failure } = reply;
    if (failure === undefined || (call === 'invariants' && names.includes(failure.method)))
      return reply;
    throw mistakeOfFailure(failure, command);
  }

  private ask(call: WireCall, history: () => readonly WireResult[]): WireReply {
    const { needsHistory, slots } = this;
    const reply = slots.once([
      needsHistory.has(call.call) ? this.withHistory(call, history()) : call,
    ]);
    if (reply.needsHistory !== true) return reply;
    needsHistory.add(call.call);
    this.sent = new WeakMap();
    return this.ask(call, history);
  }

  private withHistory(call: WireCall, results: readonly WireResult[]): WireCall {
    const news: Record<number, WireResult> = {};
    const history = results.map((result) =>
      this.sent.getOrInsertComputed(result, () => {
        news[++this.lastNumber] = result;
        return this.lastNumber;
      }),
    );
    return { ...call, history, news };
  }
}
