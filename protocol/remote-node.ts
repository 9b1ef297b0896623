// One node that an adapter runs: what it was asked, and what it said that was not handed out yet.

import type { Message, NodeId, RequestId } from '../core/index.ts';
import { isSameRequest } from '../sim/index.ts';
import type { Adapter } from './adapter.ts';
import type { Connection } from './connection.ts';
import type { AdapterOutput, Call } from './messages.ts';

/** A call that is for one node, without the number of the node. */
export type NodeCall = { [C in Call as C['call']]: Omit<C, 'node'> }[Exclude<
  Call['call'],
  'hello' | 'tick'
>];

/** Something that a node was asked: a call, or a number of ticks. */
export type Asked = NodeCall | number;

/** What the world comes to: a message, the request of a client, the end of a write, or a tick. */
export type Turn = Message | RequestId | 'written' | 'tick';

/** What a node did ahead of its turn. `output`: undefined if nothing came of it. */
interface Guess {
  readonly turn: Turn;
  readonly asked: Asked;
  readonly output: AdapterOutput | undefined;
}

/** A call with the number of its node. Most are steps, for which a spread would be too slow. */
export function addressed(node: number, asked: NodeCall): Call<NodeCall['call']> {
  return asked.call === 'step' ? { node, call: 'step', body: asked.body } : { node, ...asked };
}

/** A read gets a new name if the attempt before it has ended, which a guess cannot foresee. */
function readNameOf(asked: Asked | undefined): string | undefined {
  return typeof asked === 'object' && asked.call === 'read' ? asked.request : undefined;
}

export class RemoteNode {
  /** Names the node in calls. The adapter may not have it, or it may have gone on as another copy. */
  number = 0;
  /** What became of snapshots that it sent. The node learns it with its next tick. */
  deliveries: { readonly to: NodeId; readonly arrived: boolean }[] = [];
  /** Reads that it has not confirmed yet, by name. Those that are only expected have not begun. */
  reads = new Map<string, { readonly request: RequestId; readonly hasBegun: boolean }>();
  private readonly adapter: Adapter;
  /** Names this node since its last start. No other one of the cluster ever has the same name. */
  private readonly name: string;
  /** How many names reads have got. */
  private readCount = 0;
  /** What it wants done and was not handed out yet. */
  private outputs: AdapterOutput[] = [];
  /** What is expected to come next, and what the node has answered to it. */
  private guesses: Guess[] = [];
  /** Everything else since the start, so that a copy can be brought to the same state. */
  private past: Asked[] = [];
  /** Whether a copy has the same `past`. */
  private isShared = false;
  /** Whether nothing came of the last tick, so that the next one can be repeated together with it. */
  private isQuiet = false;

  constructor(adapter: Adapter, name: string) {
    this.adapter = adapter;
    this.name = name;
  }

  /** Another node in the same state. The adapter gets it once both are needed. */
  copy(): RemoteNode {
    this.goBack();
    this.isShared = true;
    return Object.assign(new RemoteNode(this.adapter, this.name), this, {
      deliveries: this.deliveries.slice(),
      reads: new Map(this.reads),
      outputs: this.outputs.slice(),
      guesses: [],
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
    if (!this.isShared) this.adapter.stop(this.number);
  }

  /** Makes a call. The answer is also among those to be handed out. */
  ask(call: NodeCall): AdapterOutput {
    this.goBack();
    const output = this.adapter.ask((connection) =>
      connection.call(addressed(this.wake(connection), call)),
    );
    this.note(call, output);
    return output;
  }

  /** Takes note of what the node has answered to something that is expected to come next. */
  guess(guess: Guess): void {
    this.guesses.push(guess);
  }

  /** Whether the node has taken the next tick already. */
  get isAheadOfClock(): boolean {
    return this.guesses.at(-1)?.turn === 'tick';
  }

  /** The world has come to something. Returns the answer if the node has given it already. */
  reach(turn: Turn, call?: NodeCall): AdapterOutput | undefined {
    const { guesses } = this;
    const [next] = guesses;
    if (next?.turn !== turn || readNameOf(next.asked) !== readNameOf(call)) {
      this.goBack();
      return undefined;
    }
    const { asked, output } = next;
    guesses.shift();
    this.note(asked, output);
    // The end of a write was expected in case there would be one.
    while (guesses.at(0)?.turn === 'written' && output?.write === undefined) guesses.shift();
    return output ?? {};
  }

  /** Hands out what the node wants done. */
  take(): readonly AdapterOutput[] {
    return this.outputs.splice(0);
  }

  /**
   * Gets the node ready for a call, and returns its number. If the adapter does not have it, because it
   * was replaced or because a copy has gone on, the node starts and is asked the same as before.
   */
  wake(connection: Connection): number {
    const { nodes } = this.adapter;
    const isThere = nodes.get(this.number) === this.past;
    if (this.isShared) {
      this.past = this.past.slice();
      this.isShared = false;
    }
    if (!isThere) this.number = this.adapter.nextNumber();
    const node = this.number;
    nodes.set(node, this.past);
    if (isThere) return node;
    const asked = [...this.past, ...this.guesses.map((guess) => guess.asked)];
    connection.repeat(
      asked.map((one) =>
        typeof one === 'number'
          ? { call: 'tick', nodes: [node], count: one }
          : addressed(node, one),
      ),
    );
    return node;
  }

  /** Returns to the state before all guesses, because something else comes next. */
  private goBack(): void {
    if (this.guesses.length === 0) return;
    this.guesses = [];
    this.stop();
    this.number = 0;
  }

  private note(asked: Asked, output: AdapterOutput | undefined): void {
    const { past, isQuiet } = this;
    const last = past.at(-1);
    if (typeof asked === 'number' && isQuiet && typeof last === 'number') {
      past[past.length - 1] = last + asked;
    } else {
      past.push(asked);
    }
    this.isQuiet = typeof asked === 'number' && output === undefined;
    if (output !== undefined) this.outputs.push(output);
  }
}
