// Sends a kit the calls that the translators of its nodes are about to make, in one round trip.

import { checkTicks } from '../check-answer.ts';
import type { GuessBudget } from '../guess-budget.ts';
import type { Call, TickAnswer } from '../messages.ts';
import type { KitOutput } from '../schema/server.ts';
import type { KitCall, KitInput } from './transcript.ts';
import type { TwinRequest } from './twins.ts';
import type { ServerProcess, ViewedNode } from './viewed-node.ts';

/** The calls for one node that are in a batch. */
class Share {
  readonly node: ViewedNode;
  requests = 0;
  private isEmpty = true;
  private isClosed = false;
  private isStaked = false;

  constructor(node: ViewedNode) {
    this.node = node;
  }

  /**
   * Whether the node's next input joins the batch; undefined stands for one that is not known. The first is
   * certain, and a needless `written` does no harm. Any other may come too early, and so must reserve the
   * cost of a rebuild.
   */
  admits(input: KitInput | undefined, budget: GuessBudget): boolean {
    this.isClosed ||= input === undefined;
    if (this.isClosed) return false;
    const isSafe = this.isEmpty || (typeof input === 'object' && input.call === 'written');
    this.isEmpty = false;
    if (isSafe) return true;
    this.isStaked ||= budget.stake(this.node.kit.transcript.inputs.length);
    this.isClosed = !this.isStaked;
    return this.isStaked;
  }
}

/** A call of a batch, and the nodes that it is for. */
interface BatchedCall {
  readonly call: KitCall | Call<'tick'>;
  readonly nodes: readonly ViewedNode[];
}

/**
 * Leaves the answers with the nodes, and starts the twins that these answers need, in a second round trip.
 * Returns the nodes that need `endBatch` once `calls` are made.
 */
export function sendAhead(
  { kit, twins, rebuilds: { budget } }: ServerProcess,
  nodes: ReadonlyMap<number, ViewedNode>,
  calls: readonly Call[],
): ViewedNode[] {
  const batch = batchFor(calls, nodes, budget);
  if (batch.length === 0) return [];
  const wanted: TwinRequest[] = [];
  const served: ViewedNode[] = [];
  const leave = (node: ViewedNode, input: KitInput, output: KitOutput | undefined): void => {
    node.kit.addAhead({ input, output });
    if (output !== undefined) node.addTwinRequests(output, wanted);
    if (input !== 'tick') budget.earn();
    if (!served.includes(node)) served.push(node);
  };
  kit.callAll(batch.map(({ call }) => call)).forEach((answer, at) => {
    const { call, nodes: receivers } = batch[at];
    if (call.call !== 'tick') return leave(receivers[0], call, answer as KitOutput);
    checkTicks(answer as TickAnswer, call.nodes, 1);
    for (const node of receivers) {
      const output = (answer as TickAnswer).outputs?.find((one) => one.node === node.kit.handle);
      leave(node, 'tick', output);
    }
  });
  twins.prepare(wanted);
  return served;
}

function batchFor(
  calls: readonly Call[],
  nodes: ReadonlyMap<number, ViewedNode>,
  budget: GuessBudget,
): BatchedCall[] {
  const shares = new Map<number, Share>();
  const shareOf = (handle: number): Share | undefined => {
    const node = nodes.get(handle);
    return node && shares.getOrInsertComputed(handle, () => new Share(node));
  };
  const batch: BatchedCall[] = [];
  for (const call of calls) {
    if (call.call === 'tick') {
      const ticking: ViewedNode[] = [];
      for (const share of call.nodes.map(shareOf))
        if (share?.admits(call.count === 1 ? 'tick' : undefined, budget)) ticking.push(share.node);
      const handles = ticking.map(({ kit }) => kit.handle);
      if (ticking.length > 0)
        batch.push({ call: { call: 'tick', nodes: handles, count: 1 }, nodes: ticking });
    } else if (call.call !== 'hello') {
      const share = shareOf(call.node);
      const input = share?.node.predict(call, share.requests);
      if (!share?.admits(input, budget) || input === undefined) continue;
      if (call.call === 'propose') share.requests += 1;
      batch.push({ call: share.node.kit.addressed(input), nodes: [share.node] });
    }
  }
  budget.release();
  return batch;
}
