// A `MessageBus` on the simulated network. Underneath, messages are one-way data, and an answer has
// the id of its request. The bus remembers which caller waits for which answer. It is not a part of
// the world, so in a copied world no caller waits.

import type { Packet } from './common/packet.ts';
import { send } from './send.ts';
import type {
  Message,
  MessageBus,
  MessageId,
  NodeId,
  OnResponse,
  SendError,
} from '../core/index.ts';
import type { World } from './world.ts';

interface PendingBusRequest {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The caller's incarnation. After a restart, the node gets no response to its earlier requests. */
  readonly incarnation: number;
  readonly onResponse: OnResponse;
  readonly deadline: number;
  /** The outcome, once it is known; reported by the next `poll`. */
  outcome: { error: SendError | null; response: Message | null } | null;
}

/**
 * Sends requests through a world's network on behalf of its nodes. Drive the world and call `poll`
 * after each tick: it reports outcomes, which `send` and `cancel` never do.
 *
 * The first answer that arrives goes to the caller instead of the node; further copies reach the
 * node.
 */
export class SimulatedMessageBus implements MessageBus {
  private readonly world: World;
  private readonly timeoutTicks: number;
  private readonly waiting = new Map<MessageId, PendingBusRequest>();

  /** `timeoutTicks`: ticks after which an unanswered request ends as `timed-out`. */
  constructor(world: World, timeoutTicks: number) {
    this.world = world;
    this.timeoutTicks = timeoutTicks;
    world.onArrival = (message) => this.takeArrival(message);
    world.listen({
      diverted: (packet, sending) => sending === 'cut' && this.takeLoss(packet),
      lost: (packet, reason) => reason === 'cut' && this.takeLoss(packet),
      copy: () => null,
    });
  }

  send(from: NodeId, to: NodeId, message: Message, onResponse: OnResponse): MessageId {
    const { world } = this;
    const sent: Message = { ...message, from, to, id: world.nextMessageId() };
    const { incarnation } = world.node(from);
    const deadline = world.now + this.timeoutTicks;
    this.waiting.set(sent.id, { from, to, incarnation, onResponse, deadline, outcome: null });
    world.guarded(() => send(world, sent));
    return sent.id;
  }

  cancel(id: MessageId): void {
    this.settle(id, 'cancelled', null);
  }

  /** Calls `onResponse` for each request that has ended, in the order of sending. */
  poll(): void {
    for (const [id, waiting] of [...this.waiting]) {
      if (
        this.world.node(waiting.from).incarnation !== waiting.incarnation ||
        this.world.node(waiting.from).core === null
      ) {
        // The caller has crashed since it sent the request, so it gets no callback.
        this.waiting.delete(id);
        continue;
      }
      if (waiting.outcome === null && this.world.now >= waiting.deadline) {
        waiting.outcome = { error: 'timed-out', response: null };
      }
      if (waiting.outcome === null) continue;
      this.waiting.delete(id);
      waiting.onResponse(waiting.outcome.error, waiting.outcome.response);
    }
  }

  /**
   * Intercepts the first response to a pending request, for the next `poll`. Returns whether it took the
   * message.
   */
  private takeArrival(message: Message): boolean {
    const waiting = this.waiting.get(message.id);
    if (waiting === undefined || waiting.outcome !== null) return false;
    if (message.from !== waiting.to || message.to !== waiting.from) return false;
    if (this.world.node(waiting.from).incarnation !== waiting.incarnation) return false;
    waiting.outcome = { error: null, response: message };
    return true;
  }

  /** Ends a request as `unreachable`, because a cut link has stopped the request or its response. */
  private takeLoss({ kind, id }: Packet): void {
    if (kind === 'client-request' || kind === 'client-response') return;
    this.settle(id, 'unreachable', null);
  }

  private settle(id: MessageId, error: SendError, response: Message | null): void {
    const waiting = this.waiting.get(id);
    if (waiting !== undefined && waiting.outcome === null) waiting.outcome = { error, response };
  }
}
