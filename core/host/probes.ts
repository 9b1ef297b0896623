// Asks another node whether it runs, and where its log ends. The question is a read-request, so it passes every bus.

import type { LogIndex, Message, Node, NodeId, Output, RequestId } from '../index.ts';

/** The readers of real read-requests have numbers from 0. A probe's sequence is an index that the peer must have. */
const PROBER = -2;

/** A member whose log ends at `lastIndex`, although it had acknowledged `acknowledged`, which is committed. */
export interface Loss {
  readonly peer: NodeId;
  readonly acknowledged: LogIndex;
  readonly lastIndex: LogIndex;
}

export class Probes {
  private readonly node: Node;
  private readonly sentAt = new Map<NodeId, number>();
  private ticks = 0;

  constructor(node: Node) {
    this.node = node;
  }

  tick(): void {
    this.ticks += 1;
  }

  /** Sends at most one probe in each heartbeat's time. */
  ask(peer: NodeId, out: Output): void {
    const pause = this.ticks - (this.sentAt.get(peer) ?? -Infinity);
    if (pause >= this.node.options.heartbeatTicks) this.askNow(peer, out);
  }

  askNow(peer: NodeId, out: Output, acknowledged: LogIndex = 0): void {
    const { id } = this.node;
    this.sentAt.set(peer, this.ticks);
    const request = { client: PROBER, sequence: acknowledged };
    out.messages.push({ kind: 'read-request', from: id, to: peer, id: 0, request });
  }

  /**
   * Probes a follower whose rejection says that it lacks what it has acknowledged. The rejection alone proves
   * nothing, because it may be older than the acknowledgement. The answer to the probe is newer.
   */
  checkRejection(message: Message, out: Output): void {
    const { role, commitIndex, currentTerm } = this.node;
    if (message.kind !== 'append-response' || message.success || role.kind !== 'leader') return;
    // A later leader may remove an entry that is not committed.
    const kept = Math.min(role.matchIndex[message.from] ?? 0, commitIndex);
    // Each one gets its probe, because the core answers it at once, and the two would go on until a probe arrives.
    if (message.term === currentTerm && message.hintIndex < kept)
      this.askNow(message.from, out, kept);
  }

  /** Answers a request as a probe. That also shows a node of another cluster whom it has reached. */
  answer({ from, to, id }: Message, out: Output, request: RequestId = NO_CLAIM): void {
    const { lastIndex: readIndex } = this.node.log;
    out.messages.push({
      kind: 'read-response',
      from: to,
      to: from,
      id,
      request,
      ok: false,
      readIndex,
    });
  }

  /** Handles a probe or its answer, and returns the loss that an answer shows. False for any other message. */
  take(message: Message, out: Output): Loss | boolean {
    if (!('request' in message) || !isProbe(message)) return false;
    const { from: peer, request } = message;
    if (message.kind === 'read-request') this.answer(message, out, request);
    else if (message.readIndex < request.sequence)
      return { peer, acknowledged: request.sequence, lastIndex: message.readIndex };
    return true;
  }
}

/** Whether a message is a probe, or its answer. */
export function isProbe(message: Message): boolean {
  return 'request' in message && message.request.client === PROBER;
}

const NO_CLAIM: RequestId = { client: PROBER, sequence: 0 };
