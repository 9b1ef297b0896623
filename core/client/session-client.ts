// A client whose session the cluster issues (thesis section 6.3). It asks for one before its first
// command, and again after that session has expired. It keeps nothing of a request that has ended.
// `Client` finds the leader and repeats each request.

import { NOBODY, type NodeId, type RequestId } from '../index.ts';
import {
  Client,
  type Ended,
  type Operation,
  type Outcome,
  type Outbox,
  type Patience,
} from './client.ts';
import type { Answer, Ask, Request, SessionAsk } from './protocol.ts';

/** Like `Outbox`, but a request may ask for a session. */
export interface SessionOutbox {
  readonly requests: (Omit<Request, 'ask'> & { readonly ask: Ask | SessionAsk })[];
  readonly ended: Ended[];
}

/** The client number of a request for a session. */
const NO_SESSION = -1;
/** What `Client` sees in place of a `SessionAsk`. Like a read, that can be repeated freely. */
const OPEN: Ask = { kind: 'read', query: '', manner: 'index' };

/** Two ways to time out before the first attempt. */
const QUEUED: Outcome = {
  status: 'error',
  reason: 'timed-out',
  value: 'it was never sent, because its time ran out while it waited for its turn',
};
const WITHOUT_SESSION: Outcome = { status: 'error', reason: 'timed-out', value: '' };

type Queued = Client['queue'][number];

/** One client. It sends one request at a time. Its calls are those of `Client`. */
export class SessionClient {
  private readonly queue: Queued[] = [];
  private lastSequence = 0;
  /** Carries out the first operation of the queue, or first asks for its session. */
  private sender = new Client(NO_SESSION);
  private session = NO_SESSION;
  /** When the cluster last showed that it has the session. Null if there is none. */
  private confirmedAt: number | null = null;
  private readonly nonce: number | undefined;

  /**
   * `random` is like `Math.random`, and must give no two clients the same number. Without it, each repeated
   * request for a session opens another one.
   */
  constructor(random?: () => number) {
    this.nonce = random && Math.floor(random() * Number.MAX_SAFE_INTEGER);
  }

  /** Queues an operation. Returns its sequence number. */
  submit(operation: Operation, now: number): number {
    this.lastSequence += 1;
    this.queue.push({ operation, sequence: this.lastSequence, submittedAt: now });
    return this.lastSequence;
  }

  /** Whether `advance` would do something now. `timeout`: see `Patience`. */
  isDue(now: number, timeout: number): boolean {
    const { sender, queue } = this;
    return sender.outstanding === null ? queue.length > 0 : sender.isDue(now, timeout);
  }

  /**
   * Starts the next operation, repeats an unanswered request, or gives up on it. `nodes` are those
   * it may ask.
   */
  advance(now: number, nodes: readonly NodeId[], patience: Patience, out: SessionOutbox): void {
    if (this.sender.outstanding === null) {
      this.endOverdue(now, patience, out);
      const next = this.queue.at(0);
      if (next === undefined) return;
      // A command in an expired session would end as unknown, so an idle client checks its session.
      const isSure = this.confirmedAt !== null && now - this.confirmedAt <= patience.retry;
      this.prepare(next, !isSure && needsSession(next.operation));
    }
    const own: Outbox = { requests: [], ended: [] };
    this.sender.advance(now, nodes, patience, own);
    if (this.passOn(own, out)) this.advance(now, nodes, patience, out);
  }

  /** Handles a response. Ignores late responses to requests that have ended. */
  receive(
    from: NodeId,
    request: RequestId,
    answer: Answer,
    now: number,
    nodes: readonly NodeId[],
    patience: Patience,
    out: SessionOutbox,
  ): void {
    if (request.client !== this.sender.number) return;
    const own: Outbox = { requests: [], ended: [] };
    this.sender.receive(from, request, answer, now, nodes, patience, own);
    if (this.passOn(own, out)) this.advance(now, nodes, patience, out);
  }

  /**
   * Otherwise, the queue would grow for ever while the cluster is down or too slow. A request that has
   * hardly any time left stays unsent too, because it would only end as unknown.
   */
  private endOverdue(now: number, { timeout, retry }: Patience, out: SessionOutbox): void {
    const latest = timeout - Math.min(retry, timeout / 10);
    const count = this.queue.findIndex(({ submittedAt }) => now - submittedAt < latest);
    for (const { sequence, ...queued } of this.queue.splice(0, count < 0 ? Infinity : count)) {
      const request = { client: this.session, sequence };
      const end = { endedAt: now, answeredBy: NOBODY, outcome: QUEUED, refusal: null };
      out.ended.push({ request, ...queued, ...end });
    }
  }

  private prepare(next: Queued, opens: boolean): void {
    const { likelyLeader } = this.sender;
    this.sender = new Client(opens ? NO_SESSION : this.session);
    this.sender.likelyLeader = likelyLeader;
    this.sender.queue = [opens ? { ...next, operation: { ...next.operation, ask: OPEN } } : next];
  }

  /** Returns whether the sender has ended its request. */
  private passOn({ requests, ended }: Outbox, out: SessionOutbox): boolean {
    for (const request of requests) {
      if (request.ask !== OPEN) out.requests.push(request);
      else out.requests.push({ ...request, ask: this.sessionAsk() });
    }
    const last = ended.at(0);
    if (last === undefined) return false;
    const { operation, outcome, endedAt } = last;
    if (operation.ask === OPEN && outcome.status === 'ok') {
      this.session = Number(outcome.value);
      this.confirmedAt = endedAt;
      return true;
    }
    if ('reason' in outcome && outcome.reason === 'session-expired') this.confirmedAt = null;
    else if (outcome.status === 'ok' && needsSession(operation)) this.confirmedAt = endedAt;
    const isUnsent = operation.ask === OPEN && outcome.status === 'unknown';
    out.ended.push({
      ...last,
      operation: this.queue.shift()?.operation ?? operation,
      outcome: isUnsent ? WITHOUT_SESSION : outcome,
    });
    return true;
  }

  private sessionAsk(): SessionAsk {
    const { session: previous, nonce } = this;
    return {
      kind: 'session',
      ...(previous !== NO_SESSION && { previous }),
      ...(nonce !== undefined && { nonce }),
    };
  }
}

function needsSession({ ask }: Operation): boolean {
  return ask.kind === 'command' || ask.kind === 'change';
}
