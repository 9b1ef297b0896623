// The stacks of a library while it handles one input, so that a violation leads to its code. They are no
// events, so a trace has the same numbers with and without them.

import type { NodeId } from '../../core/index.ts';
import type { NodeStack } from '../common/findings/stack.ts';
import type { TraceKind } from './trace.ts';

/** The most stacks of a failure. */
const STACKS_MAX = 2;

const OCCASIONS: Partial<Record<TraceKind, NodeStack['at']>> = {
  send: 'send',
  write: 'store',
  sync: 'store',
  apply: 'apply',
};

/** What a node has done since its last input. */
interface Handling {
  readonly tick: number;
  readonly stacks: NodeStack[];
}

export class CallStacks {
  private byNode: (Handling | undefined)[] = [];
  /** By the event that began a write which is not durable yet. */
  private byWrite = new Map<number, readonly NodeStack[]>();
  /** The first violation. Its node may add stacks until its call ends. */
  private breach: { node: NodeId; handling: Handling; at: NodeStack['at'] | undefined } | undefined;

  /** A node gets a message, a tick or an order. */
  begin(node: NodeId): void {
    if (node >= 0 && node < this.byNode.length) this.byNode[node] = undefined;
  }

  add(stack: NodeStack): void {
    this.handlingOf(stack.node, stack.tick).stacks.push(stack);
  }

  writing(node: NodeId, tick: number, event: number): void {
    const { stacks } = this.handlingOf(node, tick);
    // A node can go from write to write for ever.
    if (stacks.length > 0) this.byWrite.set(event, stacks.slice(-4 * STACKS_MAX));
  }

  /** The end of a write continues the call that began it. */
  written(node: NodeId, tick: number, event: number): void {
    this.byNode[node] = { tick, stacks: [...(this.byWrite.get(event) ?? [])] };
    this.byWrite.delete(event);
  }

  /** `after`: the kind of the node's event just before. */
  violated(node: NodeId, tick: number, after: TraceKind | undefined): void {
    if (node < 0) return;
    this.breach ??= { node, handling: this.handlingOf(node, tick), at: after && OCCASIONS[after] };
  }

  /** The last stacks of the call in which a node broke a rule: those of the act that broke it, if there are any. */
  ofViolation(node: NodeId | undefined): readonly NodeStack[] {
    if (this.breach === undefined || this.breach.node !== node) return [];
    const { handling, at } = this.breach;
    const ofAct = handling.stacks.filter((stack) => stack.at === at);
    const all = ofAct.length > 0 ? ofAct : handling.stacks;
    const distinct = new Map(all.map((one) => [JSON.stringify([one.at, one.frames]), one]));
    return [...distinct.values()].slice(-STACKS_MAX);
  }

  private handlingOf(node: NodeId, tick: number): Handling {
    const known = this.byNode[node];
    return known?.tick === tick ? known : (this.byNode[node] = { tick, stacks: [] });
  }

  /** A copy begins between two calls. */
  copy(): CallStacks {
    return Object.assign(new CallStacks(), { byWrite: new Map(this.byWrite) });
  }
}
