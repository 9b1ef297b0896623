// Recognizes messages that only show that a node is alive: heartbeats, and their successful
// responses.

import { isHeartbeat, type TraceEvent } from '../../index.ts';

/** The most heartbeats that are remembered for matching their responses. The oldest are dropped first. */
const REMEMBERED_HEARTBEATS_MAX = 50_000;

/** Recognizes heartbeats and their responses while a trace is read. */
export class HeartbeatFilter {
  private readonly unanswered = new Set<string>();

  /** Whether an event is about a heartbeat or a successful response to one. */
  isFolded(event: TraceEvent): boolean {
    const { message } = event;
    if (message === null) return false;
    if (isHeartbeat(message)) {
      this.unanswered.add(rpcKeyOf(event));
      if (this.unanswered.size > REMEMBERED_HEARTBEATS_MAX) dropFirst(this.unanswered);
      return true;
    }
    const isSuccess = message.kind === 'append-response' && message.success;
    return isSuccess && this.unanswered.has(rpcKeyOf(event));
  }
}

/** A key that a request and its response share: the requester, the responder and the message id. */
function rpcKeyOf({ message }: TraceEvent): string {
  if (message === null) return '';
  const { from, to, id, kind } = message;
  return kind.endsWith('-response') ? `${to} ${from} ${id}` : `${from} ${to} ${id}`;
}

/** Removes the entry that was added first. */
export function dropFirst<Key>(known: Map<Key, unknown> | Set<Key>): void {
  for (const key of known.keys()) {
    known.delete(key);
    return;
  }
}
