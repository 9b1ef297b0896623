// Calls that nodes get ahead of their turn, all in one go.

import type { Adapter } from './adapter.ts';
import { AdapterFailure, type Connection } from './connection.ts';
import type { AdapterOutput, Call, TickAnswer } from './messages.ts';
import { addressed, type NodeCall, NOTHING, WRITTEN } from './past.ts';
import type { RemoteNode, Turn } from './remote-node.ts';

interface Question {
  readonly remote: RemoteNode;
  readonly turn: Turn;
  readonly asked: NodeCall;
  /** Whether it counts only if the answer before it has a write. Otherwise it changes nothing. */
  readonly needsWrite: boolean;
}

/** Add what is expected in its order, with all ticks in a row, and then `make` it. */
export class RoundTrip {
  private readonly questions: Question[] = [];
  private readonly ticking: RemoteNode[] = [];
  /** How many questions come before the tick. */
  private tickOffset = -1;
  /** Nodes with an answer that is not remembered, so that none after it is either. */
  private readonly open: RemoteNode[] = [];

  add(remote: RemoteNode, turn: Turn, asked: NodeCall, needsWrite = false): void {
    if (!this.open.includes(remote)) {
      if (needsWrite && remote.answerAhead?.write === undefined) return;
      if (remote.recall(turn, asked)) return;
      this.open.push(remote);
    }
    this.questions.push({ remote, turn, asked, needsWrite });
  }

  /** Adds the ends of so many writes, in case each call leads to another. */
  addWrites(remote: RemoteNode, count: number): void {
    for (let left = count; left > 0; left--) this.add(remote, 'written', WRITTEN, true);
  }

  addTick(remote: RemoteNode): void {
    if (!this.open.includes(remote)) {
      if (remote.recall('tick', 1)) return;
      this.open.push(remote);
    }
    this.ticking.push(remote);
    this.tickOffset = this.questions.length;
  }

  /** Errors: throws an `AdapterFailure`. */
  make(adapter: Adapter): void {
    if (this.open.length > 0) adapter.ask((connection) => this.exchange(connection));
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

  private takeTicks(nodes: readonly number[], { ticks, outputs }: TickAnswer): void {
    const stranger = outputs?.find(({ node }) => !nodes.includes(node));
    if (stranger !== undefined) {
      const message = `the adapter answered \`tick\` for node ${stranger.node}, which was not asked`;
      throw new AdapterFailure('unclear', message);
    }
    if (ticks !== 1) {
      throw new AdapterFailure('unclear', `the adapter made ${ticks} ticks instead of 1`);
    }
    for (let at = 0; at < nodes.length; at++) {
      this.ticking[at].guess('tick', 1, outputs?.find(({ node }) => node === nodes[at]) ?? NOTHING);
    }
  }
}

function takeAnswer({ remote, turn, asked, needsWrite }: Question, output: AdapterOutput): void {
  if (!needsWrite || remote.answerAhead?.write !== undefined) remote.guess(turn, asked, output);
}
