// Asks another node whether it runs, and which release of `Host` it is. The question is a
// read-request, so it passes every bus. A host before 2.0 takes it for one, and answers it too.

import type { Message, Node, NodeId, Output, RequestId } from '../index.ts';

/** The readers of real read-requests have numbers from 0. */
const PROBE: RequestId = { client: -2, sequence: 0 };
/** Sent as the index of a refused read, where an older host has 0. */
const RELEASE = 2;

/** `older`: a host before 2.0. */
type Release = 'current' | 'older';

export class Probes {
  private readonly node: Node;
  private readonly sentAt = new Map<NodeId, number>();
  private readonly answers = new Map<NodeId, { release: Release; at: number }>();
  private ticks = 0;

  constructor(node: Node) {
    this.node = node;
  }

  tick(): void {
    this.ticks += 1;
  }

  /**
   * A peer's recent answer. Without one, sends it a probe. An old answer does not count, because a
   * node can stop, or restart with another release.
   */
  ask(peer: NodeId, out: Output): Release | undefined {
    const { id, options } = this.node;
    const answer = this.answers.get(peer);
    if (answer !== undefined && this.ticks - answer.at < options.electionTimeoutTicksMin)
      return answer.release;
    if (this.ticks - (this.sentAt.get(peer) ?? -Infinity) >= options.heartbeatTicks) {
      this.sentAt.set(peer, this.ticks);
      out.messages.push({ kind: 'read-request', from: id, to: peer, id: 0, request: PROBE });
    }
    return undefined;
  }

  /** Handles a probe or its answer. Returns false for any other message. */
  take(message: Message, out: Output): boolean {
    if (!('request' in message) || message.request.client !== PROBE.client) return false;
    const { from, to, id, request } = message;
    if (message.kind === 'read-request') {
      const answer = { request, ok: false, readIndex: RELEASE };
      out.messages.push({ kind: 'read-response', from: to, to: from, id, ...answer });
    } else {
      const release = !message.ok && message.readIndex >= RELEASE ? 'current' : 'older';
      this.answers.set(from, { release, at: this.ticks });
    }
    return true;
  }
}
