// The calls that a kit has got for one node, and its answers.

import type { Call } from '../messages.ts';
import type { KitOutput } from '../schema/server.ts';

export type KitCall = Exclude<Call, Call<'hello' | 'tick'>>;
/** A call for one node, or one tick of its clock. */
export type KitInput = KitCall | 'tick';

export interface Exchange {
  readonly input: KitInput;
  /** Undefined for a tick without output. */
  readonly output: KitOutput | undefined;
}

/** A transcript keeps answers only until their files have this many characters in total. */
const FILE_CHARS_MAX = 2_000_000;

/**
 * A server's translator has state, so a replay must give it each answer again. Nodes are deterministic, so
 * those answers can come from the transcript of the node that is replayed. Nobody then waits for the kit.
 */
export class Transcript {
  readonly inputs: KitInput[] = [];
  /** The answers to the first inputs. */
  private readonly outputs: (KitOutput | undefined)[] = [];
  private fileChars = 0;
  /** The transcript of the node that this one repeats, as long as their inputs are the same. */
  private original: Transcript | undefined;

  constructor(original?: Transcript) {
    this.original = original;
  }

  /** Records an exchange that the original has not supplied. The two nodes have then diverged for good. */
  add({ input, output }: Exchange): void {
    this.original = undefined;
    this.push(input, output);
  }

  /** Copies the original's next exchange, if it has this input. */
  recall(input: KitInput): Exchange | undefined {
    const { original } = this;
    const at = this.inputs.length;
    if (original === undefined || at >= original.outputs.length) return undefined;
    if (!isSameInput(original.inputs[at], input)) return undefined;
    const output = original.outputs[at];
    this.push(input, output);
    return { input, output };
  }

  /** Copies the original's next `count` ticks, if at most the last has output. Returns that last one. */
  recallTicks(count: number): Exchange | undefined {
    const { original } = this;
    const last = this.inputs.length + count - 1;
    if (original === undefined || last >= original.outputs.length) return undefined;
    for (let at = this.inputs.length; at <= last; at++) {
      if (original.inputs[at] !== 'tick' || (at < last && original.outputs[at] !== undefined))
        return undefined;
    }
    while (this.inputs.length < last) this.push('tick', undefined);
    return this.recall('tick');
  }

  private push(input: KitInput, output: KitOutput | undefined): void {
    this.inputs.push(input);
    if (this.fileChars > FILE_CHARS_MAX) return;
    this.outputs.push(output);
    if (output !== undefined) this.fileChars += fileCharsOf(output);
  }
}

/** Whether two inputs differ at most in the node's handle. */
export function isSameInput(one: KitInput, other: KitInput): boolean {
  if (one === 'tick' || other === 'tick') return one === other;
  if (one.call !== other.call) return false;
  if (one.call === 'written') return true;
  if (one.call === 'step' && other.call === 'step' && one.body === other.body) return true;
  return JSON.stringify({ ...one, node: 0 }) === JSON.stringify({ ...other, node: 0 });
}

function fileCharsOf({ write, killStates }: KitOutput): number {
  let chars = (write?.state?.length ?? 0) + (write?.partialState?.length ?? 0);
  if (killStates !== undefined) for (const { state } of killStates) chars += state.length;
  return chars;
}
