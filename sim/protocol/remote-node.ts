// One node that an adapter runs: what it was asked, and what it said that was not handed out yet.

import type { NodeId, RequestId } from '../../core/index.ts';
import { isSameRequest } from '../index.ts';
import type { Adapter } from './adapter.ts';
import { Agenda, type Turn } from './agenda.ts';
import type { Connection } from './connection.ts';
import type { AdapterOutput } from './messages.ts';
import {
  addressed,
  type Asked,
  callsBetween,
  leadsTo,
  type NodeCall,
  NOTHING,
  type Past,
  UNBORN,
  WRITTEN,
} from './past.ts';
import type { WriteHabit } from './write-habits.ts';

/** What one guess adds to a past at most: its call, and the ends of its writes. */
const CALLS_PER_GUESS = 6;

/** What a node did ahead of its turn. */
interface Guess {
  readonly turn: Turn;
  readonly past: Past;
  readonly output: AdapterOutput;
  readonly habit: WriteHabit | null;
  next: Guess | null;
}

/** A node in the adapter. Copies share it, and the first that needs it takes it over. */
interface Instance {
  readonly number: number;
  past: Past;
  owner: RemoteNode | null;
}

/** A read gets a new name if the attempt before it has ended, which a guess cannot foresee. */
function readNameOf(asked: Asked | undefined): string | undefined {
  return typeof asked === 'object' && asked.call === 'read' ? asked.request : undefined;
}

export class RemoteNode {
  /** What became of snapshots that it sent. The node learns it with its next tick. */
  deliveries: { readonly to: NodeId; readonly arrived: boolean }[] = [];
  /** Reads that it has not confirmed yet, by name. Those that are only expected have not begun. */
  reads = new Map<string, { readonly request: RequestId; readonly hasBegun: boolean }>();
  readonly agenda = new Agenda();
  /** Whether it was asked to report its log. */
  isVerbose = false;
  private readonly adapter: Adapter;
  /** Names this node since its last start. No other one of the cluster ever has the same name. */
  private readonly name: string;
  /** How many names reads have got. */
  private readCount = 0;
  /** What it wants done and was not handed out yet. */
  private outputs: AdapterOutput[] = [];
  /** What is expected to come next, and what the node has answered to it. */
  private firstGuess: Guess | null = null;
  private lastGuess: Guess | null = null;
  /** The repeats that the budget has set aside in case one of these is wrong. */
  private staked = 0;
  /** It learns from the writes that have followed the last call. */
  private habit: WriteHabit | null = null;
  private writesInRow = 0;
  /** Everything before the guesses. */
  private past: Past;
  /** The adapter may have lost it, and it may be behind, or have gone another way. */
  private instance: Instance = { number: 0, past: UNBORN, owner: null };

  constructor(adapter: Adapter, name: string, past: Past) {
    this.adapter = adapter;
    this.name = name;
    this.past = past;
  }

  /** Another node in the same state. The adapter gets it once both are needed. */
  copy(): RemoteNode {
    this.agenda.reach(undefined);
    this.endGuesses();
    if (this.instance.owner === this) this.instance.owner = null;
    return Object.assign(new RemoteNode(this.adapter, this.name, this.past), {
      isVerbose: this.isVerbose,
      deliveries: this.deliveries.slice(),
      reads: new Map(this.reads),
      readCount: this.readCount,
      outputs: this.outputs.slice(),
      instance: this.instance,
    });
  }

  /**
   * A name for the read of a request. Libraries expect a new one for each read, even if its client
   * has asked before. Only a read that is not confirmed yet is asked for again by the same name.
   */
  nameOfRead(request: RequestId): string {
    for (const [name, read] of this.reads) if (isSameRequest(read.request, request)) return name;
    this.readCount += 1;
    const name = `${this.name}.${this.readCount}`;
    this.reads.set(name, { request, hasBegun: false });
    return name;
  }

  /** The same for a read that begins now. */
  beginRead(request: RequestId): string {
    const name = this.nameOfRead(request);
    this.reads.set(name, { request, hasBegun: true });
    return name;
  }

  /** Forgets a read. Returns its request, unless it had ended before. */
  endRead(name: string): RequestId | undefined {
    const request = this.reads.get(name)?.request;
    this.reads.delete(name);
    return request;
  }

  stop(): void {
    this.endGuesses();
    if (this.instance.owner === this) this.adapter.stop(this.instance.number);
  }

  /** Makes a call. The answer is also among those to be handed out. */
  ask(call: NodeCall): AdapterOutput {
    this.endGuesses();
    if (call !== WRITTEN) this.habit = null;
    const known = this.past.find(call);
    if (known !== undefined) return this.advance(known, known.answer);
    const output = this.adapter.ask((connection) =>
      connection.call(addressed(this.wake(connection), call)),
    );
    this.adapter.budget.earn();
    this.instance.past = this.past.add(call, output);
    return this.advance(this.instance.past, output);
  }

  /** Sets aside what a wrong guess would cost. Returns false if the budget does not have that. */
  stake(): boolean {
    const more = CALLS_PER_GUESS + (this.staked > 0 ? 0 : this.age + CALLS_PER_GUESS);
    if (!this.adapter.budget.stake(more)) return false;
    this.staked += more;
    return true;
  }

  /** Takes note of what the node has just answered to something that is expected to come next. */
  guess(turn: Turn, asked: Asked, output: AdapterOutput, habit: WriteHabit | null = null): void {
    if (turn !== 'tick') this.adapter.budget.earn();
    this.instance.past = this.expected.add(asked, output);
    this.addGuess({ turn, past: this.instance.past, output, habit, next: null });
  }

  /** The same with an answer that is remembered. Returns whether there is one. */
  recall(turn: Turn, asked: Asked, habit: WriteHabit | null): boolean {
    const past = this.expected.find(asked);
    if (past !== undefined) this.addGuess({ turn, past, output: past.answer, habit, next: null });
    return past !== undefined;
  }

  /** How many calls it would repeat if it had to start again. */
  get age(): number {
    return this.past.length;
  }

  get isAhead(): boolean {
    return this.firstGuess !== null;
  }

  /** The last answer that the node gave ahead of its turn; undefined unless it is ahead. */
  get answerAhead(): AdapterOutput | undefined {
    return this.lastGuess?.output;
  }

  /** The world has come to something. Returns the answer if the node has given it already. */
  reach(turn: Turn | undefined, call?: NodeCall): AdapterOutput | undefined {
    this.agenda.reach(turn);
    const guess = this.firstGuess;
    if (
      guess === null ||
      guess.turn !== turn ||
      readNameOf(guess.past.asked) !== readNameOf(call)
    ) {
      this.endGuesses();
      return undefined;
    }
    this.firstGuess = guess.next;
    if (guess.next === null) this.endGuesses();
    if (turn !== 'written') {
      this.habit = guess.habit;
      this.writesInRow = 0;
      if (guess.habit !== null) guess.habit.seen += 1;
    }
    return this.advance(guess.past, guess.output);
  }

  /** The answers that were not handed out yet, oldest first. */
  get waiting(): readonly AdapterOutput[] {
    return this.outputs;
  }

  /** Hands out the next thing that the node wants done. */
  take(): AdapterOutput | undefined {
    return this.outputs.shift();
  }

  /**
   * Gets the node ready for a call, and returns its number. The adapter is asked what it has missed. If
   * it was replaced, or a copy or a wrong guess has gone on, the node starts again for that.
   */
  wake(connection: Connection): number {
    const { adapter, expected } = this;
    const { number: node, past, owner } = this.instance;
    let hasGoneWrong = false;
    if (!adapter.nodes.has(node) || !leadsTo(past, expected)) {
      hasGoneWrong = owner === this && adapter.nodes.delete(node);
      if (hasGoneWrong) connection.repeat([{ call: 'stop', node }]);
      this.instance = { number: adapter.addNode(), past: UNBORN, owner: this };
    }
    const { instance } = this;
    if (instance.past !== expected) {
      const calls = callsBetween(instance.past, expected, instance.number);
      if (hasGoneWrong) adapter.budget.pay(calls.filter(({ call }) => call !== 'tick').length);
      connection.repeat(calls);
      instance.past = expected;
    }
    instance.owner = this;
    return instance.number;
  }

  /** Its past once all guesses have come true. */
  private get expected(): Past {
    return this.lastGuess?.past ?? this.past;
  }

  private addGuess(guess: Guess): void {
    if (this.lastGuess === null) this.firstGuess = guess;
    else this.lastGuess.next = guess;
    this.lastGuess = guess;
  }

  /** Returns to the state before all guesses that have not come true. */
  private endGuesses(): void {
    this.adapter.budget.release(this.staked);
    this.staked = 0;
    this.firstGuess = null;
    this.lastGuess = null;
  }

  private advance(past: Past, output: AdapterOutput): AdapterOutput {
    this.past = past;
    if (output.write !== undefined && this.habit !== null)
      this.habit.most = Math.max(this.habit.most, ++this.writesInRow);
    if (output !== NOTHING) this.outputs.push(output);
    return output;
  }
}
