// Calls that nodes get ahead of their turn, all in one go.

import type { Adapter } from './adapter.ts';
import type { Turn } from './agenda.ts';
import { AdapterFailure, type Connection } from './connection.ts';
import type { AdapterOutput, Call, TickAnswer } from './messages.ts';
import { addressed, type Asked, type NodeCall, NOTHING, WRITTEN } from './past.ts';
import type { RemoteNode } from './remote-node.ts';
import type { WriteHabit } from './write-habits.ts';

/** If a test can step in, packets are lost so often that guesses pay only for nodes with so short a past. */
const RESTLESS_AGE_MAX = 100;

interface Question {
  readonly remote: RemoteNode;
  readonly turn: Turn;
  readonly asked: NodeCall;
  readonly habit: WriteHabit | null;
  /** Whether it counts only if the answer before it has a write. Otherwise it changes nothing. */
  readonly needsWrite: boolean;
}

/** Lets one node take the tick that the world has come to. Errors: throws an `AdapterFailure`. */
export function askTick(adapter: Adapter, remote: RemoteNode): void {
  const trip = new RoundTrip(adapter, true);
  trip.addTick(remote);
  trip.make();
}

/** Lets one node take ticks until it has output, ahead of their turn. Errors: throws an `AdapterFailure`. */
export function askTicks(adapter: Adapter, remote: RemoteNode, count: number): void {
  if (!adapter.budget.allowsGuesses || remote.recall('tick', 1, null)) return;
  adapter.ask((connection) => {
    const nodes = [remote.wake(connection)];
    const answer = connection.call({ call: 'tick', nodes, count });
    checkTicks(answer, nodes, count);
    for (let tick = 1; tick < answer.ticks; tick++) remote.guess('tick', 1, NOTHING);
    remote.guess('tick', 1, answer.outputs?.at(0) ?? NOTHING);
  });
}

/** Add what it `takes` in the expected order, with all ticks in a row, and then `make` it. */
export class RoundTrip {
  private readonly adapter: Adapter;
  /** Whether the first thing that is expected of each node is certain. */
  private readonly isCalm: boolean;
  private readonly questions: Question[] = [];
  private readonly ticking: RemoteNode[] = [];
  /** How many questions come before the tick. */
  private tickOffset = -1;
  /** Nodes of which something was taken. */
  private readonly begun: RemoteNode[] = [];
  /** Nodes with an answer that is not remembered, so that none after it is either. */
  private readonly open: RemoteNode[] = [];
  /** Nodes of which nothing more is taken. */
  private readonly closed: RemoteNode[] = [];

  constructor(adapter: Adapter, isCalm: boolean) {
    this.adapter = adapter;
    this.isCalm = isCalm;
  }

  /** Whether one more thing may be guessed for a node. Any but the first depends on an answer. */
  takes(remote: RemoteNode, turn: Turn, isInDoubt = false): boolean {
    if (!this.adapter.budget.allowsGuesses || this.closed.includes(remote)) return false;
    const isFirst = !this.begun.includes(remote);
    const isCertain = isFirst && this.isCalm && !isInDoubt && !this.adapter.budget.isInDebt;
    const isWorthIt = this.isCalm || (isFirst && turn === 'tick') || remote.age <= RESTLESS_AGE_MAX;
    const isTaken = isWorthIt && !(isFirst && remote.isAhead) && (isCertain || remote.stake());
    if (!isTaken) this.closed.push(remote);
    else if (isFirst) this.begun.push(remote);
    return isTaken;
  }

  close(remote: RemoteNode): void {
    this.closed.push(remote);
  }

  /** `habit` learns how many writes follow. */
  add(remote: RemoteNode, turn: Turn, asked: NodeCall, habit: WriteHabit | null = null): void {
    if (!this.recalls(remote, turn, asked, habit))
      this.questions.push({ remote, turn, asked, habit, needsWrite: false });
  }

  /** Adds the ends of so many writes, in case each call leads to another. */
  addWrites(remote: RemoteNode, count: number): void {
    for (let left = count; left > 0; left--) {
      if (!this.open.includes(remote) && remote.answerAhead?.write === undefined) return;
      if (this.recalls(remote, 'written', WRITTEN, null)) continue;
      this.questions.push({
        remote,
        turn: 'written',
        asked: WRITTEN,
        habit: null,
        needsWrite: true,
      });
    }
  }

  addTick(remote: RemoteNode): void {
    if (this.recalls(remote, 'tick', 1, null)) return;
    this.ticking.push(remote);
    this.tickOffset = this.questions.length;
  }

  /** Errors: throws an `AdapterFailure`. */
  make(): void {
    if (this.open.length > 0) this.adapter.ask((connection) => this.exchange(connection));
  }

  /** Takes the answer from memory, if it is there. */
  private recalls(remote: RemoteNode, turn: Turn, asked: Asked, habit: WriteHabit | null): boolean {
    if (this.open.includes(remote)) return false;
    if (remote.recall(turn, asked, habit)) return true;
    this.open.push(remote);
    return false;
  }

  private exchange(connection: Connection): void {
    const { questions, ticking, tickOffset } = this;
    const nodes: number[] = [];
    for (const remote of ticking) nodes.push(remote.wake(connection));
    const count = questions.length + Math.min(ticking.length, 1);
    const calls: Call[] = [];
    for (let at = 0, next = 0; at < count; at++) {
      if (at === tickOffset) calls.push({ call: 'tick', nodes, count: 1 });
      else {
        const { remote, asked } = questions[next++];
        calls.push(addressed(remote.wake(connection), asked));
      }
    }
    const answers = connection.callAll(calls);
    for (let at = 0, next = 0; at < count; at++) {
      if (at === tickOffset) this.takeTicks(nodes, answers[at] as TickAnswer);
      else takeAnswer(questions[next++], answers[at] as AdapterOutput);
    }
  }

  private takeTicks(nodes: readonly number[], answer: TickAnswer): void {
    checkTicks(answer, nodes, 1);
    const { outputs } = answer;
    for (let at = 0; at < nodes.length; at++) {
      this.ticking[at].guess('tick', 1, outputs?.find(({ node }) => node === nodes[at]) ?? NOTHING);
    }
  }
}

function checkTicks({ ticks, outputs }: TickAnswer, nodes: readonly number[], count: number): void {
  const stranger = outputs?.find(({ node }) => !nodes.includes(node));
  if (stranger !== undefined) {
    const message = `the adapter answered \`tick\` for node ${stranger.node}, which was not asked`;
    throw new AdapterFailure('unclear', message);
  }
  if (ticks < 1 || ticks > count) {
    const asked = count === 1 ? '1' : `1 to ${count}`;
    throw new AdapterFailure('unclear', `the adapter made ${ticks} ticks instead of ${asked}`);
  }
}

function takeAnswer(
  { remote, turn, asked, habit, needsWrite }: Question,
  output: AdapterOutput,
): void {
  if (!needsWrite || remote.answerAhead?.write !== undefined)
    remote.guess(turn, asked, output, habit);
}
