// Client sessions. They let every request take effect once, however often it is in the log. The
// table is part of the replicated state: applying entries fills it, and snapshots contain it, so
// every node makes the same decisions. A session starts with a client's first request. When the
// table is full, the session that was not used for the longest time is forgotten, as counted by the
// log and not by a clock. A forgotten session is refused for ever, because we can no longer tell
// which of its requests took effect. Source: thesis section 6.3.

import type { RequestId } from './types.ts';

/** What to do with a request that is about to be applied. */
export type SessionCheck =
  | { readonly kind: 'fresh' }
  /** It was already applied, with this response. */
  | { readonly kind: 'duplicate'; readonly response: string }
  /** Its session was forgotten, or the session has applied a later request. */
  | { readonly kind: 'expired' };

interface Session {
  /** The last applied request and its response. A client has one request in progress at a time. */
  sequence: number;
  response: string;
}

const FRESH: SessionCheck = { kind: 'fresh' };
const EXPIRED: SessionCheck = { kind: 'expired' };

/** The client sessions of one state machine. */
export class SessionTable {
  /** The largest number of sessions. The same on all nodes of a cluster. */
  readonly capacity: number;
  /** By client. The least recently used one comes first. */
  private sessions = new Map<number, Session>();
  private forgotten = new Set<number>();
  /** The most recently used client. Undefined if unknown, because any number can be a client. */
  private newest: number | undefined = undefined;
  private newestSession: Session | undefined = undefined;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  /** Checks a request before it is applied. Sequence 0 means no session, and is always fresh. */
  check({ client, sequence }: RequestId): SessionCheck {
    if (sequence === 0) return FRESH;
    const session = client === this.newest ? this.newestSession : this.sessions.get(client);
    if (session === undefined) return this.forgotten.has(client) ? EXPIRED : FRESH;
    if (sequence > session.sequence) return FRESH;
    return sequence === session.sequence
      ? { kind: 'duplicate', response: session.response }
      : EXPIRED;
  }

  /** Stores a response. Returns the client whose session was forgotten to make room, or -1. */
  record({ client, sequence }: RequestId, response: string): number {
    if (sequence === 0) return -1;
    const session = client === this.newest ? this.newestSession : this.sessions.get(client);
    if (session === undefined) {
      this.newestSession = { sequence, response };
      this.sessions.set(client, this.newestSession);
      this.newest = client;
      return this.forgetOldest();
    }
    session.sequence = sequence;
    session.response = response;
    if (client !== this.newest) {
      // Delete and insert it again, because a map keeps the order of insertion.
      this.sessions.delete(client);
      this.sessions.set(client, session);
      this.newest = client;
      this.newestSession = session;
    }
    return -1;
  }

  /** All sessions in the order of use, then all forgotten ones. Equal tables give equal lists. */
  entries(): readonly (readonly [client: number, sequence: number, response: string])[] {
    const live = [...this.sessions].map(
      ([client, { sequence, response }]) => [client, sequence, response] as const,
    );
    const gone = [...this.forgotten].map((client) => [client, 0, ''] as const);
    return [...live, ...gone];
  }

  /** The inverse of `entries`. */
  static of(
    capacity: number,
    entries: readonly (readonly [client: number, sequence: number, response: string])[],
  ): SessionTable {
    const table = new SessionTable(capacity);
    for (const [client, sequence, response] of entries) {
      if (sequence === 0) table.forgotten.add(client);
      else table.sessions.set(client, { sequence, response });
    }
    return table;
  }

  copy(): SessionTable {
    return SessionTable.of(this.capacity, this.entries());
  }

  private forgetOldest(): number {
    if (this.sessions.size <= this.capacity) return -1;
    const [oldest] = this.sessions.keys();
    this.sessions.delete(oldest);
    this.forgotten.add(oldest);
    return oldest;
  }
}
