// Clients of a cluster. Each has one request in progress and a queue. Sending takes no time; the answer arrives while ticks
// pass.

import type { Client, Outcome as ClientOutcome } from '../core/client/index.ts';
import type { RequestId } from '../core/index.ts';
import { clientOf, errorNameIn, requestName, type World } from '../sim/index.ts';
import { type NodeSelector, valueWord } from './words.ts';

/** The request that repeats the last one. */
const AGAIN = 'retries';

/** What clients need to know of their cluster. */
export interface ClientCluster {
  readonly world: World;
  statement(text: string): void;
  awaitAnswer(name: string, hasEnded: () => boolean, within: number): void;
  /** @internal */
  noteSeenAsLost(name: string): void;
  /** Throws a failure. */
  refuse(message: string, expected: string, observed: string): never;
}

/** The node that gets a command first. By default, the client looks for the leader. */
export interface Destination {
  readonly to?: NodeSelector;
  /** Whether the client follows redirects to the leader, and repeats a request that gets no answer. Default true. */
  readonly redirects?: boolean;
}

/** One client. Reports call it `c1`, after its number. */
export class ClientHandle {
  readonly number: number;
  private readonly cluster: ClientCluster;

  constructor(cluster: ClientCluster, number: number) {
    this.cluster = cluster;
    this.number = number;
  }

  /** Sends a command, which becomes the state machine's `data`. */
  send(command: string | number, { to, redirects = true }: Destination = {}): RequestHandle {
    const where = to === undefined ? '' : ` to ${to}`;
    return this.ask(`sends ${valueWord(command)}${where}${redirects ? '' : ' without redirects'}`);
  }

  /** Writes a value to a key. A number is stored as text: after `write('x', 5)`, `x` is `'5'`. */
  write(key: string, value: string | number): RequestHandle {
    return this.ask(`writes ${valueWord(key)} = ${valueWord(value)}`);
  }

  /** Removes a key. */
  delete(key: string): RequestHandle {
    return this.ask(`deletes ${valueWord(key)}`);
  }

  /** Adds an item to the list in a key. */
  append(key: string, value: string | number): RequestHandle {
    return this.ask(`appends ${valueWord(value)} to ${valueWord(key)}`);
  }

  /** Sets a key to `to` if its value is `from`. */
  cas(key: string, from: string | number, to: string | number): RequestHandle {
    return this.ask(`cas ${valueWord(key)} from ${valueWord(from)} to ${valueWord(to)}`);
  }

  /** Reads a key. Reads by `index` (the default) or `lease` are linearizable; a `stale` read returns what a node has. */
  read(
    key: string,
    { by, from }: { readonly by?: 'index' | 'lease' | 'stale'; readonly from?: NodeSelector } = {},
  ): RequestHandle {
    const manner = by === undefined ? '' : by === 'stale' ? ' stale' : ` by ${by}`;
    return this.ask(`reads ${valueWord(key)}${manner}${from === undefined ? '' : ` from ${from}`}`);
  }

  /** Sends the last request again under the same number, as after a lost answer. Errors: throws if none has ended. */
  retry(): RequestHandle {
    return this.ask(AGAIN);
  }

  /** Whether it has no request in progress or in its queue. */
  get isIdle(): boolean {
    const { outstanding, queue } = clientOf(this.cluster.world, this.number);
    return outstanding === null && queue.length === 0;
  }

  private ask(words: string): RequestHandle {
    return requestMadeBy(this.cluster, `client ${this.number} ${words}`);
  }
}

/** Carries out a statement, and finds the request that it makes. */
export function requestMadeBy(cluster: ClientCluster, statement: string): RequestHandle {
  const { clients } = cluster.world;
  const before = new Map([...clients.values()].map((client) => [client.number, asked(client)]));
  const ended = new Map([...clients.values()].map(({ number, ended }) => [number, ended.length]));
  cluster.statement(statement);
  const client = [...clients.values()].find((each) => asked(each) > (before.get(each.number) ?? 0));
  if (client === undefined) return new RequestHandle(cluster, { client: -1, sequence: 0 }, 0);
  // A repeated request goes to the front of the queue, all others to its end.
  const isAgain = statement === `client ${client.number} ${AGAIN}`;
  const queued = client.queue.at(isAgain ? 0 : -1);
  const sequence =
    queued?.sequence ?? (client.outstanding ?? client.ended.at(-1))?.request.sequence ?? 0;
  const request = { client: client.number, sequence };
  return new RequestHandle(cluster, request, ended.get(client.number) ?? 0);
}

/** Requests of a client, ended or not. A repeated request counts again. */
function asked({ ended, outstanding, queue }: Client): number {
  return ended.length + (outstanding === null ? 0 : 1) + queue.length;
}

/** How a request ended. If a service refuses a command, the reason is `mismatch`, as in its `apply`. */
export type Outcome =
  ClientOutcome | { readonly status: 'error'; readonly reason: 'mismatch'; readonly value: string };

/** A request. Reading its properties takes no time. */
export class RequestHandle {
  /** Its name in reports: `c1.3`, or `operator.1` for a membership change. */
  readonly name: string;
  private readonly cluster: ClientCluster;
  private readonly request: RequestId;
  /** Requests of its client that had ended before it was made. */
  private readonly before: number;

  constructor(cluster: ClientCluster, request: RequestId, before: number) {
    this.cluster = cluster;
    this.request = request;
    this.before = before;
    this.name = request.sequence === 0 ? 'no request' : requestName(request);
  }

  /** How it ended; undefined while it is in progress. */
  get outcome(): Outcome | undefined {
    const { client, sequence } = this.request;
    const ended = this.cluster.world.clients.get(client)?.ended.slice(this.before) ?? [];
    const outcome = ended.find(({ request }) => request.sequence === sequence)?.outcome;
    if (outcome?.status === 'unknown') this.cluster.noteSeenAsLost(this.name);
    if (outcome?.status !== 'error') return outcome;
    return { ...outcome, reason: errorNameIn(this.cluster.world, outcome.reason) };
  }

  /** Whether it succeeded. */
  get isOk(): boolean {
    return this.outcome?.status === 'ok';
  }

  /** Lets ticks pass until it has ended. Errors: throws a `RaftFailure` if it is refused, or after `within` ticks, by default 1,000. */
  wait({ within = 1000 }: { readonly within?: number } = {}): Outcome {
    const { cluster, name } = this;
    cluster.awaitAnswer(name, () => this.outcome !== undefined, within);
    return this.outcome ?? cluster.refuse(`${name} has no answer`, `an answer to ${name}`, 'none');
  }

  /**
   * Waits for it and returns its value, which is text even if a number was written, and '' for a
   * write. Errors: throws a `RaftFailure` if it did not succeed.
   */
  value(options: { readonly within?: number } = {}): string {
    const outcome = this.wait(options);
    if (outcome.status === 'ok') return outcome.value;
    return this.cluster.refuse(
      `${this.name} did not succeed`,
      `${this.name} succeeds`,
      `${outcome.status}: ${outcome.reason}`,
    );
  }
}
