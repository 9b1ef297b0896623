// One node in the kit's process. Its translator makes one call after the other, but need not wait for each.

import type { Connection } from '../connection.ts';
import { GuessBudget } from '../guess-budget.ts';
import type { Call, TickAnswer } from '../messages.ts';
import type { KitOutput } from '../schema/server.ts';
import {
  type Exchange,
  isSameInput,
  type KitCall,
  type KitInput,
  type Transcript,
} from './transcript.ts';

/** Rebuilt nodes get the handles after this one, which lies between those of other nodes and of twins. */
const REBUILT_HANDLE_BASE = 500_000_000;

/** What the rebuilds in one process of an adapter share. */
export class Rebuilds {
  readonly budget = new GuessBudget();
  private handle = REBUILT_HANDLE_BASE;

  newHandle(): number {
    this.handle += 1;
    return this.handle;
  }
}

/**
 * An answer comes from a batch that was sent ahead, from the transcript of a replay's original, or else from
 * a round trip. A batch is a guess, because the translator adds calls of its own:
 *
 * 1. The batch has two messages for the node, and the kit executes both.
 * 2. The first has led to a sync that takes no time, so the translator calls `written` next.
 * 3. The kit's node has had the second message too early. It is rebuilt from its transcript.
 */
export class KitNode {
  private readonly kit: Connection;
  private readonly rebuilds: Rebuilds;
  /** The kit's name for the node. A rebuild changes it. */
  handle: number;
  readonly transcript: Transcript;
  /** What the kit has executed, and the translator has not asked for yet. */
  private ahead: Exchange[] = [];

  constructor(kit: Connection, handle: number, rebuilds: Rebuilds, transcript: Transcript) {
    this.kit = kit;
    this.handle = handle;
    this.rebuilds = rebuilds;
    this.transcript = transcript;
  }

  call(call: KitCall): KitOutput {
    const early = this.takeAhead(call);
    if (early !== undefined) return early.output ?? {};
    const known = this.transcript.recall(call);
    if (known !== undefined) {
      this.repeat(this.addressed(call), this.transcript.inputs.length - 1);
      return known.output ?? {};
    }
    const output = this.kit.call(this.addressed(call));
    this.transcript.add({ input: call, output });
    return output;
  }

  /** The last of the next `count` ticks, if the others have no output. Undefined if the kit must be asked. */
  knownTicks(count: number): Exchange | undefined {
    const early = this.takeAhead('tick');
    if (early !== undefined) return early;
    const known = this.transcript.recallTicks(count);
    if (known !== undefined)
      this.repeat(
        { call: 'tick', nodes: [this.handle], count },
        this.transcript.inputs.length - count,
      );
    return known;
  }

  /** Records ticks that the kit has executed, and the output of the last. */
  addTicks(count: number, output: KitOutput | undefined): void {
    for (let left = count; left > 0; left--)
      this.transcript.add(left > 1 || output === undefined ? IDLE_TICK : { input: 'tick', output });
  }

  /** The call as the kit must get it. */
  addressed(call: KitCall): KitCall {
    return call.node === this.handle ? call : { ...call, node: this.handle };
  }

  addAhead(exchange: Exchange): void {
    this.ahead.push(exchange);
  }

  /** Undoes what the kit has executed in vain. */
  endBatch(): void {
    this.takeAhead(undefined);
  }

  private takeAhead(input: KitInput | undefined): Exchange | undefined {
    for (let next; (next = this.ahead.shift());) {
      if (input !== undefined && isSameInput(next.input, input)) {
        this.transcript.add(next);
        return next;
      }
      if (!isNeedless(next)) this.rebuild();
    }
    return undefined;
  }

  private rebuild(): void {
    const { inputs } = this.transcript;
    this.ahead = [];
    this.rebuilds.budget.pay(inputs.length);
    this.kit.repeat([{ call: 'stop', node: this.handle }]);
    this.handle = this.rebuilds.newHandle();
    const tick: Call = { call: 'tick', nodes: [this.handle], count: 1 };
    inputs.forEach((one, at) => this.repeat(one === 'tick' ? tick : this.addressed(one), at));
  }

  /** Repeats the input at an index of the transcript, or the ticks from there on, and compares the answers. */
  private repeat(call: Call, at: number): void {
    this.kit.repeat([call], (answer) => {
      if (call.call !== 'tick') return this.transcript.ensureAnswer(at, answer as KitOutput);
      const { ticks, outputs } = answer as TickAnswer;
      this.transcript.ensureAnswer(at + ticks - 1, outputs?.at(0));
    });
  }
}

const IDLE_TICK: Exchange = { input: 'tick', output: undefined };

/** Whether it is a `written` without a write, which changes nothing. */
function isNeedless({ input, output = {} }: Exchange): boolean {
  return input !== 'tick' && input.call === 'written' && Object.keys(output).length === 0;
}
