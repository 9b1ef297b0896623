// The proxy of one node in an adapter: its call history, and the answers that the world has not processed
// yet.

import type { NodeId, RequestId } from '../../core/index.ts';
import { isSameRequest } from '../index.ts';
import type { Adapter } from './adapter.ts';
import { PredictedEvents, type CallTrigger } from './agenda.ts';
import type { Connection } from './connection.ts';
import type { AdapterOutput } from './messages.ts';
import {
  withNodeHandle,
  type NodeInput,
  callsBetween,
  isHistoryPrefix,
  type NodeCall,
  EMPTY_OUTPUT,
  type CallHistory,
  EMPTY_CALL_HISTORY,
  WRITTEN_CALL,
} from './call-history.ts';
import { Transcript } from './server/transcript.ts';
import type { WriteStatistics } from './write-statistics.ts';

/** The most calls that one guess adds to a call history: the call itself, and the confirmations of its writes. */
const CALLS_PER_GUESS = 6;

/** A call that the look-ahead has made early, with its answer. It counts only if its event really comes next. */
interface SpeculativeCall {
  readonly turn: CallTrigger;
  readonly past: CallHistory;
  readonly output: AdapterOutput;
  readonly habit: WriteStatistics | null;
  next: SpeculativeCall | null;
}

/**
 * A node in the adapter's process, and the calls that it has had. Copies of a `RemoteNode` share it, and the
 * first that needs it becomes its owner.
 */
interface NodeInAdapter {
  readonly number: number;
  past: CallHistory;
  owner: RemoteNode | null;
  readonly transcript?: Transcript;
}

/**
 * The name of a read, if the input is one. A guess may have the wrong name, because a read gets a new one if
 * its previous attempt has ended meanwhile.
 */
function readNameOf(asked: NodeInput | undefined): string | undefined {
  return typeof asked === 'object' && asked.call === 'read' ? asked.request : undefined;
}

/**
 * A node's state is its call history, `past`. The node in the adapter's process is only a cache of that state,
 * which `wake` rebuilds when necessary. Guesses continue `past` in order, and their answers stay out of `outputs`
 * until `reach` confirms them, so a wrong guess cannot change a run. For example:
 *
 * 1. The look-ahead predicts an AppendEntries and then a tick, and the adapter executes both.
 * 2. The AppendEntries is delivered. `reach` returns its answer without a round trip.
 * 3. The test makes the node campaign, so the guessed tick is discarded.
 * 4. The adapter's node has had one tick too many. `wake` starts a new one, and replays `past` to it.
 */
export class RemoteNode {
  /** Whether each snapshot that the node sent has arrived. The node is told with its next tick. */
  deliveries: { readonly to: NodeId; readonly arrived: boolean }[] = [];
  /**
   * The node's unconfirmed reads, by name. `hasBegun` is false for a read that the look-ahead has only
   * predicted.
   */
  reads = new Map<string, { readonly request: RequestId; readonly hasBegun: boolean }>();
  readonly agenda = new PredictedEvents();
  /** Whether the node was started with `verbose`, and so reports its log lines. */
  isVerbose = false;
  private readonly adapter: Adapter;
  /** The node's id and incarnation. As a prefix, it makes the names of reads unique in the cluster. */
  private readonly name: string;
  /** How many names this node has given to reads. */
  private readCount = 0;
  /** The answers that are not yet written into the mirror and the world's output. */
  private outputs: AdapterOutput[] = [];
  /** The head of the linked list of calls that were made ahead of time. */
  private firstGuess: SpeculativeCall | null = null;
  private lastGuess: SpeculativeCall | null = null;
  /** The replays that the budget has reserved in case one of this node's guesses is wrong. */
  private staked = 0;
  /** The statistics in which to record how many writes follow the last call. */
  private habit: WriteStatistics | null = null;
  private writesInRow = 0;
  /** The calls that have really happened, without the guesses. */
  private past: CallHistory;
  /**
   * The node in the adapter's process. It may be gone, be behind this history, or have diverged; `wake`
   * repairs that.
   */
  private instance: NodeInAdapter = { number: 0, past: EMPTY_CALL_HISTORY, owner: null };

  constructor(adapter: Adapter, name: string, past: CallHistory) {
    this.adapter = adapter;
    this.name = name;
    this.past = past;
  }

  /** Returns a copy in the same state. The adapter gets a second node only once the two diverge. */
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

  /** Marks a request's read as begun, and returns its name. */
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

  /** Makes a call, or finds its answer in the cache. The answer is returned, and also queued for `take`. */
  ask(call: NodeCall): AdapterOutput {
    this.endGuesses();
    if (call !== WRITTEN_CALL) this.habit = null;
    const known = this.past.find(call);
    if (known !== undefined) return this.advance(known, known.answer);
    const output = this.adapter.ask((connection) =>
      connection.call(withNodeHandle(this.wake(connection), call)),
    );
    this.adapter.budget.earn();
    this.instance.past = this.past.add(call, output);
    return this.advance(this.instance.past, output);
  }

  /** Reserves the replays that a wrong guess would cost. Returns false if the budget does not cover them. */
  stake(): boolean {
    const more = CALLS_PER_GUESS + (this.staked > 0 ? 0 : this.age + CALLS_PER_GUESS);
    if (!this.adapter.budget.stake(more)) return false;
    this.staked += more;
    return true;
  }

  /** Records the answer to a call that was made ahead of time. */
  guess(
    turn: CallTrigger,
    asked: NodeInput,
    output: AdapterOutput,
    habit: WriteStatistics | null = null,
  ): void {
    if (turn !== 'tick') this.adapter.budget.earn();
    this.instance.past = this.expected.add(asked, output);
    this.addGuess({ turn, past: this.instance.past, output, habit, next: null });
  }

  /** Like `guess`, but takes the answer from the cache. Returns false if it is not cached. */
  recall(turn: CallTrigger, asked: NodeInput, habit: WriteStatistics | null): boolean {
    const past = this.expected.find(asked);
    if (past !== undefined) this.addGuess({ turn, past, output: past.answer, habit, next: null });
    return past !== undefined;
  }

  /** How many calls a replay of this node from its start would take. */
  get age(): number {
    return this.past.length;
  }

  get isAhead(): boolean {
    return this.firstGuess !== null;
  }

  /** The answer to the last call that was made ahead of time; undefined if no guess is open. */
  get answerAhead(): AdapterOutput | undefined {
    return this.lastGuess?.output;
  }

  /**
   * Called when an event really happens. If it is the next guess, returns that answer. Otherwise discards all
   * guesses.
   */
  reach(turn: CallTrigger | undefined, call?: NodeCall): AdapterOutput | undefined {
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

  /** The answers that `take` has not returned yet, oldest first. */
  get waiting(): readonly AdapterOutput[] {
    return this.outputs;
  }

  /** Removes and returns the oldest unprocessed answer. */
  take(): AdapterOutput | undefined {
    return this.outputs.shift();
  }

  /**
   * Brings the node in the adapter up to date by replaying the calls that it has missed, and returns its
   * handle. The replay begins with a new node if the process was replaced, or if a copy or a wrong guess has
   * made the old one diverge.
   */
  wake(connection: Connection): number {
    const { adapter, expected } = this;
    const { number: node, past, owner } = this.instance;
    let hasGoneWrong = false;
    if (!adapter.nodes.has(node) || !isHistoryPrefix(past, expected)) {
      hasGoneWrong = owner === this && adapter.nodes.delete(node);
      if (hasGoneWrong) connection.repeat([{ call: 'stop', node }]);
      const number = adapter.addNode();
      const transcript = new Transcript(this.instance.transcript);
      connection.record?.(number, transcript);
      this.instance = { number, past: EMPTY_CALL_HISTORY, owner: this, transcript };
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

  /** The call history including all open guesses. */
  private get expected(): CallHistory {
    return this.lastGuess?.past ?? this.past;
  }

  private addGuess(guess: SpeculativeCall): void {
    if (this.lastGuess === null) this.firstGuess = guess;
    else this.lastGuess.next = guess;
    this.lastGuess = guess;
  }

  /** Discards the open guesses, and frees their reserved replays. */
  private endGuesses(): void {
    this.adapter.budget.release(this.staked);
    this.staked = 0;
    this.firstGuess = null;
    this.lastGuess = null;
  }

  private advance(past: CallHistory, output: AdapterOutput): AdapterOutput {
    this.past = past;
    if (output.write !== undefined && this.habit !== null)
      this.habit.most = Math.max(this.habit.most, ++this.writesInRow);
    if (output !== EMPTY_OUTPUT) this.outputs.push(output);
    return output;
  }
}
