// A client of a `Host`, as a program that uses the client library. A test names each request by its client and
// a count, as in c1.3. On the network it has the id that the library gives it, which depends on the session,
// and begins again when the program restarts.

import {
  type Answer,
  Client,
  type Outbox,
  type Outstanding,
  type Patience,
  type Request,
  SessionClient,
  type SessionOutbox,
  TIMED_OUT,
} from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';
import type { SentRequest } from '../common/packet.ts';

export type Library = Client | SessionClient;

export class HostClient extends Client {
  /** The last attempt. Null until the request in progress has had one. */
  sent: SentRequest | null = null;
  private library: Library;
  /** The library, or the client that repeats a request for `retry`. */
  private sender: Library;
  /** The program restarts after this many requests; 0 for never. */
  private readonly lifetime: number;
  /** The counts of the newest request that has begun, and of the first one since the last restart. */
  private begun = 0;
  private firstOfLife = 0;
  private commands: Sent | null = null;

  constructor(number: number, library: Library, lifetime: number) {
    super(number, Infinity);
    this.library = this.sender = library;
    this.lifetime = lifetime;
  }

  override isDue(now: number, timeout: number): boolean {
    return this.outstanding === null ? this.queue.length > 0 : this.sender.isDue(now, timeout);
  }

  override advance(now: number, nodes: readonly NodeId[], patience: Patience, out: Outbox): void {
    if (this.outstanding === null && !this.beginNext(now, patience)) return;
    const own: Outbox = { requests: [], ended: [] };
    this.sender.advance(now, nodes, asShipped(patience), own);
    if (this.passOn(own, out)) this.advance(now, nodes, patience, out);
  }

  /** `request` is the id on the network. */
  override receive(
    from: NodeId,
    request: RequestId,
    answer: Answer,
    now: number,
    nodes: readonly NodeId[],
    patience: Patience,
    out: Outbox,
  ): void {
    if (this.outstanding === null) return;
    if (!answer.ok) this.outstanding.refused = { by: from, answer };
    const own: Outbox = { requests: [], ended: [] };
    this.sender.receive(from, request, answer, now, nodes, asShipped(patience), own);
    if (this.passOn(own, out)) this.advance(now, nodes, patience, out);
  }

  /** Whether a response to this request reaches the program. One that has restarted has other connections. */
  hears({ sequence }: RequestId): boolean {
    return sequence >= this.firstOfLife;
  }

  override copy(): HostClient {
    const library = copyOf(this.library);
    const sender = this.sender === this.library ? library : copyOf(this.sender);
    const copy = new HostClient(this.number, library, this.lifetime);
    return Object.assign(copy, this, super.copy(), { library, sender });
  }

  private beginNext(now: number, { excludesQueue }: Patience): boolean {
    const next = this.queue.shift();
    if (next === undefined) return false;
    const { operation, sequence } = next;
    const submittedAt = excludesQueue === true ? now : next.submittedAt;
    this.outstanding = outstandingOf({ client: this.number, sequence }, { ...next, submittedAt });
    this.sent = null;
    const earlier = this.find((one) => one.count === sequence);
    if (earlier !== undefined) {
      this.sender = new Client(earlier.id.client);
      this.sender.queue.push({ operation, sequence: earlier.id.sequence, submittedAt });
      return true;
    }
    if (sequence > this.begun && this.begun > 0 && this.begun % this.lifetime === 0) {
      this.library = this.library instanceof Client ? new Client(this.number) : new SessionClient();
      this.firstOfLife = sequence;
    }
    this.begun = Math.max(this.begun, sequence);
    const library = (this.sender = this.library);
    let id = library.submit(operation, submittedAt);
    // The same command under the same id is the same request, whatever the program means by it.
    while (library instanceof Client && this.hasSent(id, operation.ask)) {
      library.queue.pop();
      id = library.submit(operation, submittedAt);
    }
    return true;
  }

  private hasSent(sequence: number, ask: Request['ask']): boolean {
    if (this.firstOfLife === 0 || ask.kind !== 'command') return false;
    const isSame = ({ id, command }: Sent) => id.sequence === sequence && command === ask.command;
    return this.find(isSame) !== undefined;
  }

  private find(fits: (sent: Sent) => boolean): Sent | undefined {
    for (let one = this.commands; one !== null; one = one.earlier) if (fits(one)) return one;
    return undefined;
  }

  /** Gives what the library has done the test's names. Returns whether the request has ended. */
  private passOn({ requests, ended }: SessionOutbox, out: Outbox): boolean {
    const { outstanding } = this;
    if (outstanding === null) return false;
    const { request, operation } = outstanding;
    for (const { to, request: id, ask } of requests) {
      const sent = (this.sent = { request: id, ask });
      const { commands: earlier } = this;
      if (ask.kind === 'command' && (earlier?.count !== request.sequence || earlier.id !== id))
        this.commands = { count: request.sequence, id, command: ask.command, earlier };
      outstanding.attempts += 1;
      outstanding.target = to;
      const named: SimulatedRequest = { to, request, ask: operation.ask, sent };
      out.requests.push(named);
    }
    const last = ended.at(0);
    if (last === undefined) return false;
    // A test has one `timed-out`, whether or not the request has left.
    const isTimedOut = last.outcome.status === 'error' && last.outcome.reason === 'timed-out';
    const named = { ...last, request, operation, outcome: isTimedOut ? TIMED_OUT : last.outcome };
    this.outstanding = null;
    this.ended.push(named);
    out.ended.push(named);
    return true;
  }
}

/** A request with the test's name for it. */
export type SimulatedRequest = Request & { readonly sent?: SentRequest | null };

/** The commands that have been sent, newest first. `count` is their number in the test. */
interface Sent {
  readonly count: number;
  readonly id: RequestId;
  readonly command: string;
  readonly earlier: Sent | null;
}

function outstandingOf(
  request: RequestId,
  { operation, submittedAt }: Client['queue'][number],
): Outstanding {
  const target = operation.to ?? 0;
  const progress = { retryAt: 0, attempts: 0, supersededAt: null, refused: null, accepted: false };
  return { request, operation, submittedAt, target, chosen: target, ...progress };
}

/** The library gets one request at a time, and its timeout includes the request for a session. */
function asShipped(patience: Patience): Patience {
  return { ...patience, excludesQueue: false };
}

function copyOf(library: Library): Library {
  if (library instanceof Client) return library.copy();
  const parts = { sender: library['sender'].copy(), queue: library['queue'].slice() };
  return Object.assign(new SessionClient(), library, parts);
}
