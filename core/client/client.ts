// A client. It sends one request at a time, and repeats it under the same number until it gets a
// response or times out. It keeps a guess of the leader and follows redirects. It does no I/O: it
// pushes requests and outcomes into an outbox, and its caller supplies the time. So the same code
// serves simulations and real sockets. Source: paper section 8, thesis chapter 6.

import { type Configuration, NOBODY, type NodeId, type RequestId } from '../index.ts';
import { isDone } from './member-change.ts';
import type { Answer, Ask, Refusal, Request } from './protocol.ts';

/** One operation for a client to carry out. */
export interface Operation {
  readonly ask: Ask;
  /** The node to ask first. Null lets the client choose. */
  readonly to: NodeId | null;
  /** Whether the client follows redirects, and asks another node if it gets no response. */
  readonly redirects: boolean;
  /**
   * Whether the client asks `to` again if it gets no response, and also in `retry`.
   * @internal
   */
  readonly isPinned?: boolean;
}

/** Why a request certainly had no effect. `cas-mismatch`: its condition did not hold. `timed-out`: it was never sent. */
export type ErrorReason =
  Exclude<Refusal['reason'], 'session-expired'> | 'cas-mismatch' | 'timed-out';

type TemporaryReason = (typeof TEMPORARY_REASONS)[number];

/**
 * How a request ended. `unknown`: it may have taken effect, or may still do so. `timed-out`: no
 * response arrived in time. `session-expired`: the nodes no longer know whether it took effect.
 * Any other reason: a node rejected a command without redirects for now, but another copy may be accepted.
 */
export type Outcome =
  | {
      readonly status: 'ok';
      readonly value: string;
      /** See `Answer`; -1 except for stale reads. */
      readonly staleTicks: number;
    }
  | { readonly status: 'error'; readonly reason: ErrorReason; readonly value: string }
  | {
      readonly status: 'unknown';
      readonly reason: 'timed-out' | 'session-expired' | TemporaryReason;
      readonly value: string;
    };

/** A request with its outcome. */
export interface Ended {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly submittedAt: number;
  readonly endedAt: number;
  /** The node whose response ended it. `NOBODY` if it timed out. */
  readonly answeredBy: NodeId;
  readonly outcome: Outcome;
  /** The last refusal that any attempt got. Null if there was none. */
  readonly refusal: Refusal | null;
}

/** A request in progress. */
export interface Outstanding {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly submittedAt: number;
  /** The node that got the current attempt. */
  target: NodeId;
  /**
   * The node that the client last chose by itself. If it has to choose again, it takes the next
   * one, even if refusals led elsewhere in between.
   */
  chosen: NodeId;
  /** When the client tries again. */
  retryAt: number;
  attempts: number;
  /** When it last learned that an attempt was superseded; null before. */
  supersededAt: number | null;
  /** The node that refused last and why, for diagnosis; null before. */
  refused: { readonly by: NodeId; readonly answer: Refusal } | null;
  /** Whether a leader accepted the membership change that this request asks for. */
  accepted: boolean;
}

/** What a client asks its caller to do. The caller handles and empties it after every call. */
export interface Outbox {
  readonly requests: Request[];
  readonly ended: Ended[];
}

/** The client's timeouts, in the unit of `now`. */
export interface Patience {
  /** Until the client gives up, with an unknown outcome. */
  readonly timeout: number;
  /** Without a response, until the client asks another node. */
  readonly retry: number;
  /** Before the client repeats a request to a node that temporarily refused it. */
  readonly pause: number;
  /**
   * Whether an attempt may have changed the members although it was refused.
   * @internal
   */
  readonly doubtsRefusals?: boolean;
  /**
   * Whether a rejection ends a request although an earlier attempt is unanswered. A scenario asks
   * what a node answers, and sees for itself what has taken effect.
   * @internal
   */
  readonly reportsRejections?: boolean;
  /**
   * Whether `change-in-progress` also ends a repeated request, if all earlier attempts were refused.
   * @internal
   */
  readonly expectsOtherChange?: boolean;
  /**
   * Whether the network certainly has not duplicated the request, which only a simulator can know.
   * @internal
   */
  readonly isUncopied?: boolean;
  /**
   * Whether `timeout` leaves out the time that a request waits behind earlier ones. A scenario queues all
   * its requests at once, where a program would wait for each.
   * @internal
   */
  readonly excludesQueue?: boolean;
}

export const TIMED_OUT: Outcome = { status: 'unknown', reason: 'timed-out', value: '' };

const REDIRECTS_MAX = 10;
const ENDED_MAX = 1000;

/** One client. `copy` makes another one that continues in the same way. */
export class Client {
  readonly number: number;
  queue: { operation: Operation; sequence: number; submittedAt: number }[] = [];
  outstanding: Outstanding | null = null;
  /** The latest outcomes, oldest first. */
  ended: Ended[] = [];
  /** The node that sent the last response, or that a refusal named as the leader. */
  likelyLeader: NodeId = NOBODY;
  private readonly endedMax: number;
  private lastSequence = 0;
  /** The highest sequence number that has been sent. */
  private lastStarted = 0;
  /** Redirects that it has followed since it last chose a node by itself. */
  private redirects = 0;
  /** For a change or a transfer: the node of each attempt that was not refused, and `NOBODY` for those before a `retry`. Replaced, never changed. */
  private unrefused: readonly NodeId[] = [];

  /**
   * `number` identifies the client's session. No other client of the cluster may ever use it.
   * `endedMax`: how many outcomes stay in `ended`.
   */
  constructor(number: number, endedMax = ENDED_MAX) {
    this.number = number;
    this.endedMax = endedMax;
  }

  /** The sequence number of the last queued operation. 0 before the first. */
  get newestSequence(): number {
    return this.lastSequence;
  }

  /** Queues an operation. Returns its sequence number. */
  submit(operation: Operation, now: number): number {
    this.lastSequence += 1;
    this.queue.push({ operation, sequence: this.lastSequence, submittedAt: now });
    return this.lastSequence;
  }

  /**
   * Queues the last completed operation again under the same number. Returns the number, or 0 if
   * none has ended.
   */
  retry(now: number): number {
    return this.queueAgain(this.ended.at(-1), now);
  }

  /**
   * Like `retry`, but takes the operation in progress if there is one.
   * @internal
   */
  retryNewest(now: number): number {
    return this.queueAgain(this.outstanding ?? this.ended.at(-1), now);
  }

  private queueAgain(last: Ended | Outstanding | undefined, now: number): number {
    if (last === undefined) return 0;
    const { sequence } = last.request;
    const { ask, redirects, isPinned } = last.operation;
    const operation = isPinned === true ? last.operation : { ask, to: null, redirects };
    this.queue.unshift({ operation, sequence, submittedAt: now });
    return sequence;
  }

  /** The latest outcome of a request. Undefined while it is in progress, or no longer in `ended`. */
  outcomeOf(sequence: number): Ended | undefined {
    return this.ended.findLast((ended) => ended.request.sequence === sequence);
  }

  /** Whether `advance` would do something now. `timeout`: see `Patience`. */
  isDue(now: number, timeout: number): boolean {
    const { outstanding } = this;
    if (outstanding === null) return this.queue.length > 0;
    const { submittedAt, operation, retryAt } = outstanding;
    return now - submittedAt >= timeout || (operation.redirects && now >= retryAt);
  }

  /**
   * Starts the next operation, repeats an unanswered request, or gives up on it. `nodes` are those
   * it may ask.
   */
  advance(now: number, nodes: readonly NodeId[], patience: Patience, out: Outbox): void {
    const { outstanding } = this;
    if (outstanding === null) {
      this.startNext(now, nodes, patience, out);
    } else if (now - outstanding.submittedAt >= patience.timeout) {
      this.end(outstanding, TIMED_OUT, NOBODY, now, out);
      this.startNext(now, nodes, patience, out);
    } else if (outstanding.operation.redirects && now >= outstanding.retryAt) {
      // There was no response, or the node knew no leader, so ask another one.
      if (outstanding.refused === null) this.likelyLeader = NOBODY;
      if (outstanding.operation.isPinned !== true)
        outstanding.chosen = nodeAfter(nodes, outstanding.chosen);
      outstanding.target = outstanding.chosen;
      this.redirects = 0;
      this.send(outstanding, now, patience, out);
    }
  }

  /** Handles a response. Ignores late responses to requests that have ended. */
  receive(
    from: NodeId,
    request: RequestId,
    answer: Answer,
    now: number,
    nodes: readonly NodeId[],
    patience: Patience,
    out: Outbox,
  ): void {
    const { outstanding } = this;
    if (outstanding === null || outstanding.request.sequence !== request.sequence) return;
    if (answer.ok && answer.kind === 'accepted') {
      outstanding.accepted = true;
      this.likelyLeader = from;
      return;
    }
    if (!answer.ok) outstanding.refused = { by: from, answer };
    if (!answer.ok) this.noteRefusal(from);
    const mayHaveActed =
      outstanding.accepted ||
      (patience.doubtsRefusals === true ? outstanding.attempts > 1 : this.unrefused.length > 0);
    // An earlier attempt may have started the change that is in progress.
    const mayBeOurs =
      patience.expectsOtherChange === true
        ? mayHaveActed
        : outstanding.accepted || outstanding.attempts > 1;
    let outcome = outcomeOf(answer, outstanding, mayHaveActed, mayBeOurs);
    if (!answer.ok && outcome !== null && (mayHaveActed || patience.isUncopied !== true))
      outcome = withOtherCopy(answer, outstanding.operation) ?? outcome;
    if (!answer.ok && mayHaveActed && patience.reportsRejections !== true)
      outcome = inDoubt(answer, outcome);
    if (outcome === null) {
      if (!answer.ok) this.follow(outstanding, answer, from, now, patience, out);
      return;
    }
    if (answer.ok) this.likelyLeader = from;
    this.end(outstanding, outcome, from, now, out);
    this.startNext(now, nodes, patience, out);
  }

  copy(): Client {
    const copy = new Client(this.number, this.endedMax);
    copy.queue = this.queue.slice();
    copy.outstanding = this.outstanding === null ? null : copyOf(this.outstanding);
    copy.ended = this.ended.slice();
    copy.likelyLeader = this.likelyLeader;
    copy.lastSequence = this.lastSequence;
    copy.lastStarted = this.lastStarted;
    copy.redirects = this.redirects;
    copy.unrefused = this.unrefused;
    return copy;
  }

  private noteRefusal(from: NodeId): void {
    const at = this.unrefused.indexOf(from);
    if (at >= 0) this.unrefused = this.unrefused.toSpliced(at, 1);
  }

  private startNext(now: number, nodes: readonly NodeId[], patience: Patience, out: Outbox): void {
    const next = this.queue.shift();
    if (next === undefined) return;
    const { operation, sequence } = next;
    const submittedAt = patience.excludesQueue === true ? now : next.submittedAt;
    const guess = this.likelyLeader === NOBODY ? (nodes.at(0) ?? 0) : this.likelyLeader;
    const chosen = operation.to ?? guess;
    const outstanding: Outstanding = {
      request: { client: this.number, sequence },
      operation,
      submittedAt,
      target: chosen,
      chosen,
      retryAt: 0,
      attempts: 0,
      supersededAt: null,
      refused: null,
      accepted: false,
    };
    this.outstanding = outstanding;
    if (this.unrefused.length > 0) this.unrefused = [];
    const isRetry = sequence <= this.lastStarted && operation.ask.kind !== 'read';
    if (isRetry && this.outcomeOf(sequence)?.outcome.status !== 'error') this.unrefused = [NOBODY];
    this.lastStarted = Math.max(this.lastStarted, sequence);
    this.redirects = 0;
    this.send(outstanding, now, patience, out);
  }

  private send(outstanding: Outstanding, now: number, patience: Patience, out: Outbox): void {
    outstanding.attempts += 1;
    outstanding.retryAt = now + patience.retry;
    const { target: to, request, operation } = outstanding;
    if (operation.ask.kind === 'change' || operation.ask.kind === 'transfer')
      this.unrefused = [...this.unrefused, to];
    out.requests.push({ to, request, ask: askOf(operation, patience) });
  }

  /** Follows a refusal: to the leader that it names, or to the same node after a pause. */
  private follow(
    outstanding: Outstanding,
    refusal: Refusal,
    from: NodeId,
    now: number,
    patience: Patience,
    out: Outbox,
  ): void {
    if (refusal.reason === 'superseded') {
      // A new term supersedes many attempts at once. Repeating each would make them pile up.
      if (outstanding.supersededAt === now) return;
      outstanding.supersededAt = now;
    }
    const leader = leaderAfter(refusal, from);
    // Hints can be stale, and lead in a circle.
    const most = leader === from ? 0 : REDIRECTS_MAX;
    if (leader === NOBODY || (refusal.reason === 'not-leader' && ++this.redirects > most)) {
      outstanding.target = from;
      outstanding.retryAt = now + patience.pause;
      return;
    }
    this.likelyLeader = leader;
    outstanding.target = leader;
    this.send(outstanding, now, patience, out);
  }

  private end(
    outstanding: Outstanding,
    outcome: Outcome,
    answeredBy: NodeId,
    now: number,
    out: Outbox,
  ): void {
    const { request, operation, submittedAt } = outstanding;
    this.outstanding = null;
    const refusal = outstanding.refused?.answer ?? null;
    const ended = { request, operation, submittedAt, endedAt: now, answeredBy, outcome, refusal };
    if (this.ended.push(ended) > this.endedMax) this.ended.shift();
    out.ended.push(ended);
  }
}

/** Field by field, because a spread gives the copy another shape, which slows down its readers. */
function copyOf(outstanding: Outstanding): Outstanding {
  const { request, operation, submittedAt, target, chosen, retryAt, attempts } = outstanding;
  const { supersededAt, refused, accepted } = outstanding;
  return {
    request,
    operation,
    submittedAt,
    target,
    chosen,
    retryAt,
    attempts,
    supersededAt,
    refused,
    accepted,
  };
}

/** The network may hold a copy of an attempt, which must not take effect after a rejection. */
function askOf({ ask, redirects }: Operation, { reportsRejections }: Patience): Ask {
  const isVerdict = ask.kind === 'change' && redirects && reportsRejections !== true;
  return isVerdict ? { ...ask, endsIfRejected: true } : ask;
}

function nodeAfter(nodes: readonly NodeId[], node: NodeId): NodeId {
  const ascending = nodes.toSorted((one, other) => one - other);
  return ascending.find((id) => id > node) ?? ascending.at(0) ?? node;
}

/** The node to ask after a refusal. `NOBODY` to wait first. */
function leaderAfter(refusal: Refusal, from: NodeId): NodeId {
  if (refusal.reason === 'not-leader') return refusal.leader;
  return refusal.reason === 'superseded' ? from : NOBODY;
}

/** The outcome that a response gives a request. Null if the client should keep trying. */
function outcomeOf(
  answer: Answer,
  outstanding: Outstanding,
  mayHaveActed: boolean,
  mayBeOurs: boolean,
): Outcome | null {
  if (answer.ok) return outcomeOfSuccess(answer);
  const { operation } = outstanding;
  const { reason } = answer;
  if (reason === 'session-expired') return { status: 'unknown', reason, value: '' };
  if (answer.reason === 'refused' && answer.isFinal === true)
    return { status: 'error', reason, value: answer.why };
  if (answer.reason === 'no-change' && mayHaveActed)
    return outcomeOfRepeat(outstanding, answer.configuration);
  const isTemporary = isTemporaryReason(reason) || (reason === 'change-in-progress' && mayBeOurs);
  if (isTemporary && operation.redirects) return null;
  return { status: 'error', reason, value: '' };
}

/** A temporary rejection of one copy of a command says nothing about another copy. */
function withOtherCopy(refusal: Refusal, { ask }: Operation): Outcome | undefined {
  const { reason } = refusal;
  const isFinal = refusal.reason === 'refused' && refusal.isFinal === true;
  if (ask.kind !== 'command' || isFinal || !isTemporaryReason(reason)) return undefined;
  return { status: 'unknown', reason, value: '' };
}

/**
 * Whether a node's rejection has ended a request, although another copy of it may still take effect.
 * @internal
 */
export function isRejected(outcome: Outcome): boolean {
  return (
    outcome.status === 'error' ||
    (outcome.status === 'unknown' && isTemporaryReason(outcome.reason))
  );
}

/**
 * A rejection speaks only of its own attempt. An earlier one may have promoted the learner that a
 * deposed leader now finds too far behind. So the client goes on, at worst until the outcome is unknown.
 */
function inDoubt(refusal: Refusal, outcome: Outcome | null): Outcome | null {
  if (refusal.reason === 'leads-already') return { status: 'ok', value: '', staleTicks: -1 };
  const isConclusive =
    refusal.reason === 'no-change' || (refusal.reason === 'refused' && refusal.isFinal === true);
  return outcome?.status === 'error' && !isConclusive ? null : outcome;
}

/**
 * A repeated change has nothing to do: either an earlier attempt made it, or it is impossible, like
 * the promotion of a node that is no learner. The leader's configuration shows which. If the server
 * does not send that, and has not accepted an attempt either, such a request times out as unknown.
 */
function outcomeOfRepeat(
  { operation: { ask }, accepted }: Outstanding,
  configuration: Configuration | undefined,
): Outcome | null {
  const done: Outcome = { status: 'ok', value: '', staleTicks: -1 };
  if (ask.kind !== 'change') return null;
  const { kind } = ask.change;
  if (configuration === undefined)
    return accepted || !['promote', 'demote', 'replace'].includes(kind) ? done : null;
  if (isDone(configuration, ask.change)) return done;
  // The node is a learner that the leader has yet to promote.
  if (kind === 'add-then-promote') return null;
  return { status: 'error', reason: 'no-change', value: '' };
}

/** Refusals after which another node, or the same one a little later, may accept the request. */
const TEMPORARY_REASONS = [
  'not-leader',
  'superseded',
  'transfer-in-progress',
  'no-commit-in-term',
  'refused',
] as const;

function isTemporaryReason(reason: string): reason is TemporaryReason {
  return TEMPORARY_REASONS.includes(reason as TemporaryReason);
}

function outcomeOfSuccess(answer: Extract<Answer, { readonly ok: true }>): Outcome {
  switch (answer.kind) {
    case 'applied': {
      const { outcome, value } = answer.result;
      return outcome === 'done'
        ? { status: 'ok', value, staleTicks: -1 }
        : { status: 'error', reason: 'cas-mismatch', value };
    }
    case 'read':
      return { status: 'ok', value: answer.value, staleTicks: answer.staleTicks };
    default:
      return { status: 'ok', value: '', staleTicks: -1 };
  }
}
