// What a node was asked since its start. The same calls give the same answers, so a past stands for a
// state: repeating it copies a node, and an answer after it need not be asked for twice.

import type { AdapterOutput, Call } from './messages.ts';

/** A call that is for one node, without the number of the node. */
export type NodeCall = { [C in Call as C['call']]: Omit<C, 'node'> }[Exclude<
  Call['call'],
  'hello' | 'tick'
>];

/** Something that a node was asked: a call, or a number of ticks. */
export type Asked = NodeCall | number;

/** The answer of a node that wants nothing. */
export const NOTHING: AdapterOutput = {};
export const WRITTEN: NodeCall = { call: 'written' };

/** The last thing that a node was asked, after all that came `before`. Copies share it. */
export class Past {
  readonly before: Past | null;
  readonly asked: Asked;
  /** Null if there was one, but it is not kept. */
  readonly answer: AdapterOutput | null;
  /** The most calls that it takes to repeat it. */
  readonly length: number;

  constructor(before: Past | null, asked: Asked, answer: AdapterOutput | null) {
    this.before = before;
    this.asked = asked;
    this.answer = answer;
    this.length = before === null ? 0 : before.length + 1;
  }

  /** The past after one more call or tick, if its answer is known. */
  find(_asked: Asked): KnownPast | undefined {
    return undefined;
  }

  /** The past after one more call or tick, which got this answer. */
  add(asked: Asked, answer: AdapterOutput): Past {
    const kept = answer === NOTHING ? answer : null;
    return typeof asked === 'number' && typeof this.asked === 'number' && this.answer === NOTHING
      ? new Past(this.before, this.asked + asked, kept)
      : new Past(this, asked, kept);
  }
}

/** The past of a node that has not started. */
export const UNBORN = new Past(null, 0, null);

/** About what a known past takes, besides its key and the text of its answer. */
const KNOWN_BYTES = 200;

/** A past in a tree of all that nodes have answered. */
export class KnownPast extends Past {
  declare readonly answer: AdapterOutput;
  /** The estimated size of the whole tree, without the text of its answers. */
  readonly tree: { bytes: number };
  private readonly key: string;
  /** What has followed it. Most have only one sequel. */
  private first: KnownPast | undefined;
  private others: Map<string, KnownPast> | undefined;

  /** Without arguments, the root of a new tree. */
  constructor(before: KnownPast | null = null, asked: Asked = 0, answer = NOTHING) {
    super(before, asked, answer);
    this.key = keyOf(asked);
    this.tree = before?.tree ?? { bytes: 0 };
    this.tree.bytes += KNOWN_BYTES + 2 * this.key.length;
  }

  override find(asked: Asked): KnownPast | undefined {
    if (this.first === undefined) return undefined;
    const key = keyOf(asked);
    return this.first.key === key ? this.first : this.others?.get(key);
  }

  override add(asked: Asked, answer: AdapterOutput): KnownPast {
    const next = new KnownPast(this, asked, answer);
    if (this.first === undefined) this.first = next;
    else (this.others ??= new Map()).set(next.key, next);
    return next;
  }
}

/** A body is its own key, unless it begins like the other keys. */
function keyOf(asked: Asked): string {
  if (typeof asked === 'number') return '{tick';
  if (asked === WRITTEN) return '{written';
  const body = asked.call === 'step' ? asked.body : undefined;
  return typeof body === 'string' && !body.startsWith('{') ? body : JSON.stringify(asked);
}

/** Whether a node gets from one past to another by more calls. */
export function leadsTo(from: Past, to: Past): boolean {
  let past: Past | null = to;
  while (past !== null && past !== from) past = past.before;
  return past === from;
}

/** Those calls, for the node with this number. */
export function callsBetween(from: Past, to: Past, node: number): readonly Call[] {
  const calls: Call[] = [];
  const nodes = [node];
  for (let past = to; past !== from && past.before !== null; past = past.before) {
    const { asked, answer } = past;
    const next = calls.at(-1);
    if (typeof asked !== 'number') calls.push(addressed(node, asked));
    // An adapter stops after a tick in which a node wants something.
    else if (answer === NOTHING && next?.call === 'tick') next.count += asked;
    else calls.push({ call: 'tick', nodes, count: asked });
  }
  return calls.reverse();
}

/** A call with the number of its node. For the frequent ones, a spread would be too slow. */
export function addressed(node: number, asked: NodeCall): Call<NodeCall['call']> {
  if (asked.call === 'step') return { node, call: 'step', body: asked.body };
  return asked === WRITTEN ? { node, call: 'written' } : { node, ...asked };
}
