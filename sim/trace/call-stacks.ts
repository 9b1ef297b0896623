// Keeps the stack traces that a library reports while it handles an input, so that a violation can point to its
// code. Stacks are not trace events, so events have the same numbers with and without them.

import type { NodeId } from '../../core/index.ts';
import type { NodeStack } from '../common/findings/stack.ts';
import type { TraceKind } from './trace.ts';

/** The maximum number of stacks that a failure reports. */
const STACKS_MAX = 2;

const STACK_OCCASION_BY_EVENT: Partial<Record<TraceKind, NodeStack['at']>> = {
  send: 'send',
  write: 'store',
  sync: 'store',
  apply: 'apply',
};

/** The stacks that a node has reported since its last input. */
interface StacksOfCall {
  readonly tick: number;
  readonly stacks: NodeStack[];
}

export class CallStacks {
  private byNode: (StacksOfCall | undefined)[] = [];
  /** The stacks that led to each unfinished disk write, keyed by the trace event that began the write. */
  private byWrite = new Map<number, readonly NodeStack[]>();
  /** The first violation. Its node may add stacks until its call ends. */
  private firstViolation:
    { node: NodeId; handling: StacksOfCall; at: NodeStack['at'] | undefined } | undefined;

  /** Discards a node's stacks, because it starts to handle a new message, tick or fault. */
  begin(node: NodeId): void {
    if (node >= 0 && node < this.byNode.length) this.byNode[node] = undefined;
  }

  add(stack: NodeStack): void {
    this.handlingOf(stack.node, stack.tick).stacks.push(stack);
  }

  writing(node: NodeId, tick: number, event: number): void {
    const { stacks } = this.handlingOf(node, tick);
    // Keep only the last few stacks: each completed write can start another, so the list could grow without
    // end.
    if (stacks.length > 0) this.byWrite.set(event, stacks.slice(-4 * STACKS_MAX));
  }

  /** Restores the stacks of the call that began a write, since the write's completion continues that call. */
  written(node: NodeId, tick: number, event: number): void {
    this.byNode[node] = { tick, stacks: [...(this.byWrite.get(event) ?? [])] };
    this.byWrite.delete(event);
  }

  /**
   * Records the first violation. `after` is the kind of the node's previous event, which is taken to be the
   * cause.
   */
  violated(node: NodeId, tick: number, after: TraceKind | undefined): void {
    if (node < 0) return;
    this.firstViolation ??= {
      node,
      handling: this.handlingOf(node, tick),
      at: after && STACK_OCCASION_BY_EVENT[after],
    };
  }

  /**
   * The last stacks of the call in which a node violated a rule. Prefers those of the offending send, write or
   * apply.
   */
  ofViolation(node: NodeId | undefined): readonly NodeStack[] {
    if (this.firstViolation === undefined || this.firstViolation.node !== node) return [];
    const { handling, at } = this.firstViolation;
    const ofAct = handling.stacks.filter((stack) => stack.at === at);
    const all = ofAct.length > 0 ? ofAct : handling.stacks;
    const distinct = new Map(all.map((one) => [JSON.stringify([one.at, one.frames]), one]));
    return [...distinct.values()].slice(-STACKS_MAX);
  }

  private handlingOf(node: NodeId, tick: number): StacksOfCall {
    const known = this.byNode[node];
    return known?.tick === tick ? known : (this.byNode[node] = { tick, stacks: [] });
  }

  /** A world is copied only between calls, so only the stacks of unfinished writes are needed. */
  copy(): CallStacks {
    return Object.assign(new CallStacks(), { byWrite: new Map(this.byWrite) });
  }
}
