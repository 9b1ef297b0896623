// Batches the calls that the look-ahead predicts into one round trip to the adapter.

import type { Adapter } from './adapter.ts';
import type { CallTrigger } from './agenda.ts';
import { checkTicks } from './check-answer.ts';
import type { Connection } from './connection.ts';
import type { AdapterOutput, Call, TickAnswer } from './messages.ts';
import {
  withNodeHandle,
  type NodeInput,
  type NodeCall,
  EMPTY_OUTPUT,
  WRITTEN_CALL,
} from './call-history.ts';
import type { RemoteNode } from './remote-node.ts';
import type { WriteStatistics } from './write-statistics.ts';

/**
 * While a test can intervene between events, guesses fail so often that they pay only for nodes with at most
 * this many calls to replay.
 */
const RISKY_GUESS_HISTORY_MAX = 100;

interface BatchedCall {
  readonly remote: RemoteNode;
  readonly turn: CallTrigger;
  readonly asked: NodeCall;
  readonly habit: WriteStatistics | null;
  /** Whether this is a speculative `written`, which is discarded unless the previous answer has a write. */
  readonly needsWrite: boolean;
}

/**
 * Sends one node the tick that is due now.
 * Errors: throws an `AdapterFailure`.
 */
export function askTick(adapter: Adapter, remote: RemoteNode): void {
  const trip = new RoundTrip(adapter, true);
  trip.addTick(remote);
  trip.send();
}

/**
 * Runs up to `count` ticks of one node ahead of time, until it has output.
 * Errors: throws an `AdapterFailure`.
 */
export function askTicks(adapter: Adapter, remote: RemoteNode, count: number): void {
  if (!adapter.budget.allowsGuesses || remote.recall('tick', 1, null)) return;
  adapter.ask((connection) => {
    const nodes = [remote.wake(connection)];
    const answer = connection.call({ call: 'tick', nodes, count });
    checkTicks(answer, nodes, count);
    for (let tick = 1; tick < answer.ticks; tick++) remote.guess('tick', 1, EMPTY_OUTPUT);
    remote.guess('tick', 1, answer.outputs?.at(0) ?? EMPTY_OUTPUT);
  });
}

/**
 * One batch of predicted calls. Ask `mayGuess` before adding each call, add the calls in their expected
 * order, and then `send` the batch. All ticks must be added in a row, because they become one `tick` call.
 */
export class RoundTrip {
  private readonly adapter: Adapter;
  /** Whether no test can intervene, so that the first predicted call of each node is certain. */
  private readonly isCalm: boolean;
  private readonly batch: BatchedCall[] = [];
  private readonly ticking: RemoteNode[] = [];
  /** How many calls of the batch come before its `tick` call; -1 if it has none. */
  private tickOffset = -1;
  /** The nodes that have at least one guess in this batch. */
  private readonly guessed: RemoteNode[] = [];
  /** The nodes with a call whose answer is not cached, so that none of their later answers is either. */
  private readonly uncached: RemoteNode[] = [];
  /** The nodes that get no further guess in this batch. */
  private readonly closed: RemoteNode[] = [];

  constructor(adapter: Adapter, isCalm: boolean) {
    this.adapter = adapter;
    this.isCalm = isCalm;
  }

  /**
   * Whether one more call may be guessed for a node. Any call after its first depends on an answer that is
   * not known yet, and so reserves credit in the budget.
   */
  mayGuess(remote: RemoteNode, turn: CallTrigger, isInDoubt = false): boolean {
    if (!this.adapter.budget.allowsGuesses || this.closed.includes(remote)) return false;
    const isFirst = !this.guessed.includes(remote);
    const isCertain = isFirst && this.isCalm && !isInDoubt && !this.adapter.budget.isInDebt;
    const isWorthIt =
      this.isCalm || (isFirst && turn === 'tick') || remote.age <= RISKY_GUESS_HISTORY_MAX;
    const isTaken = isWorthIt && !(isFirst && remote.isAhead) && (isCertain || remote.stake());
    if (!isTaken) this.closed.push(remote);
    else if (isFirst) this.guessed.push(remote);
    return isTaken;
  }

  close(remote: RemoteNode): void {
    this.closed.push(remote);
  }

  /**
   * Adds a predicted call to the batch, unless its answer is cached. `habit` will record how many writes
   * follow it.
   */
  add(
    remote: RemoteNode,
    turn: CallTrigger,
    asked: NodeCall,
    habit: WriteStatistics | null = null,
  ): void {
    if (!this.takeFromCache(remote, turn, asked, habit))
      this.batch.push({ remote, turn, asked, habit, needsWrite: false });
  }

  /** Adds up to `count` speculative `written` calls, in case each answer has another write. */
  addWrites(remote: RemoteNode, count: number): void {
    for (let left = count; left > 0; left--) {
      if (!this.uncached.includes(remote) && remote.answerAhead?.write === undefined) return;
      if (this.takeFromCache(remote, 'written', WRITTEN_CALL, null)) continue;
      this.batch.push({
        remote,
        turn: 'written',
        asked: WRITTEN_CALL,
        habit: null,
        needsWrite: true,
      });
    }
  }

  addTick(remote: RemoteNode): void {
    if (this.takeFromCache(remote, 'tick', 1, null)) return;
    this.ticking.push(remote);
    this.tickOffset = this.batch.length;
  }

  /**
   * Sends the batch, unless all its answers were cached.
   * Errors: throws an `AdapterFailure`.
   */
  send(): void {
    if (this.uncached.length > 0) this.adapter.ask((connection) => this.exchange(connection));
  }

  /** Takes a call's answer from the cache. Returns false if the adapter has to be asked. */
  private takeFromCache(
    remote: RemoteNode,
    turn: CallTrigger,
    asked: NodeInput,
    habit: WriteStatistics | null,
  ): boolean {
    if (this.uncached.includes(remote)) return false;
    if (remote.recall(turn, asked, habit)) return true;
    this.uncached.push(remote);
    return false;
  }

  private exchange(connection: Connection): void {
    const { batch, ticking, tickOffset } = this;
    const nodes: number[] = [];
    for (const remote of ticking) nodes.push(remote.wake(connection));
    const count = batch.length + Math.min(ticking.length, 1);
    const calls: Call[] = [];
    for (let at = 0, next = 0; at < count; at++) {
      if (at === tickOffset) calls.push({ call: 'tick', nodes, count: 1 });
      else {
        const { remote, asked } = batch[next++];
        calls.push(withNodeHandle(remote.wake(connection), asked));
      }
    }
    const answers = connection.callAll(calls);
    for (let at = 0, next = 0; at < count; at++) {
      if (at === tickOffset) this.takeTicks(nodes, answers[at] as TickAnswer);
      else takeAnswer(batch[next++], answers[at] as AdapterOutput);
    }
  }

  private takeTicks(nodes: readonly number[], answer: TickAnswer): void {
    checkTicks(answer, nodes, 1);
    const { outputs } = answer;
    for (let at = 0; at < nodes.length; at++) {
      this.ticking[at].guess(
        'tick',
        1,
        outputs?.find(({ node }) => node === nodes[at]) ?? EMPTY_OUTPUT,
      );
    }
  }
}

function takeAnswer(
  { remote, turn, asked, habit, needsWrite }: BatchedCall,
  output: AdapterOutput,
): void {
  if (!needsWrite || remote.answerAhead?.write !== undefined)
    remote.guess(turn, asked, output, habit);
}
