// The calls that a kit has got for one node, and its answers.

import type { Call } from '../messages.ts';
import type { KitOutput } from '../schema/server.ts';
import { ensureSameAnswer } from './replays.ts';

export type KitCall = Exclude<Call, Call<'hello' | 'tick'>>;
/** A call for one node, or one tick of its clock. */
export type KitInput = KitCall | 'tick';

export interface Exchange {
  readonly input: KitInput;
  /** Undefined for a tick without output. */
  readonly output: KitOutput | undefined;
}

/** A transcript keeps the files in its answers only until their files have this many characters in total. */
const FILE_CHARS_MAX = 2_000_000;

/**
 * A server's translator has state, so a replay must give it each answer again. Nodes are deterministic, so
 * those answers can come from the transcript of the node that is replayed. Nobody then waits for the kit, whose
 * answers are compared later.
 */
export class Transcript {
  readonly inputs: KitInput[] = [];
  private readonly outputs: (KitOutput | undefined)[] = [];
  /** How many of the first `outputs` still have their files, and so can be recalled. */
  private wholeCount = 0;
  private fileChars = 0;
  /** The transcript of the node that this one repeats, as long as their inputs are the same. */
  private original: Transcript | undefined;

  constructor(original?: Transcript) {
    this.original = original;
  }

  /**
   * Records an exchange that the original has not supplied. After another input than the original's, the two
   * nodes have diverged for good.
   * Errors: throws an `AdapterFailure` if the original has answered the same input differently.
   */
  add({ input, output }: Exchange): void {
    const at = this.inputs.length;
    const asked = this.original?.inputs.at(at);
    if (asked === undefined || !isSameInput(asked, input)) this.original = undefined;
    this.original?.ensureAnswer(at, output);
    this.push(input, output);
  }

  /** Errors: throws an `AdapterFailure` unless the input at an index has got this answer. */
  ensureAnswer(at: number, output: KitOutput | undefined): void {
    if (output === this.outputs[at]) return;
    const [start] = this.inputs;
    const input = this.inputs[at];
    const id = start !== 'tick' && start.call === 'start' ? start.id : undefined;
    const name = input === 'tick' ? input : input.call;
    ensureSameAnswer({ id, number: at + 1, name }, this.outputs[at], output);
  }

  /** Copies the original's next exchange, if it has this input. */
  recall(input: KitInput): Exchange | undefined {
    const { original } = this;
    const at = this.inputs.length;
    if (original === undefined || at >= original.wholeCount) return undefined;
    if (!isSameInput(original.inputs[at], input)) return undefined;
    const output = original.outputs[at];
    this.push(input, output);
    return { input, output };
  }

  /** Copies the original's next `count` ticks, if at most the last has output. Returns that last one. */
  recallTicks(count: number): Exchange | undefined {
    const { original } = this;
    const last = this.inputs.length + count - 1;
    if (original === undefined || last >= original.wholeCount) return undefined;
    for (let at = this.inputs.length; at <= last; at++) {
      if (original.inputs[at] !== 'tick' || (at < last && original.outputs[at] !== undefined))
        return undefined;
    }
    while (this.inputs.length < last) this.push('tick', undefined);
    return this.recall('tick');
  }

  private push(input: KitInput, output: KitOutput | undefined): void {
    this.inputs.push(input);
    if (this.fileChars > FILE_CHARS_MAX) {
      this.outputs.push(output && withoutFiles(output));
      return;
    }
    this.wholeCount = this.outputs.push(output);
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

function withoutFiles({ write, killStates: _, ...rest }: KitOutput): KitOutput {
  return write === undefined ? rest : { ...rest, write: {} };
}
