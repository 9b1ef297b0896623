// A client with promises. `SessionClient` decides which node to ask, and when to repeat a request.
// This file gives it sockets and the time.

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Answer,
  type Ask,
  type MemberChange,
  type Outcome,
  type Patience,
  type ReadManner,
  SessionClient,
  type SessionOutbox,
} from '../../../core/client/index.ts';
import type { HostStatus } from '../../../core/host/index.ts';
import { NO_REQUEST, NOBODY, type NodeId, type RequestId } from '../../../core/index.ts';
import { checkNewFile, writeBackup } from './backup.ts';
import { askOnce, type Connection, Connections, type Ending } from './connection.ts';
import { type ClusterSettings, Directory } from './directory.ts';
import { RequestError } from './request-error.ts';
import { LINE_MAX } from './wire.ts';

/** How a client finds its cluster. */
export interface ClientSettings extends ClusterSettings {
  /** Milliseconds from a call until the client gives up, with an unknown outcome. Default 10,000. */
  readonly timeoutMs?: number | undefined;
}

/** In milliseconds. */
const CLOCK_MS = 20;
const STATUS_MS = 2000;

const CLOSED = 'the client is closed';

/**
 * One session with a cluster. It carries out its requests one at a time, in the order of the calls.
 * It finds the leader and repeats a request, which takes effect at most once.
 * Errors: a request that does not succeed rejects with a `RequestError`.
 */
export class ClusterClient {
  private readonly directory: Directory;
  private readonly connections: Connections;
  private readonly patience: Patience;
  private client = new SessionClient(random);
  private nodes: readonly NodeId[] = [];
  /** By sequence number. */
  private readonly waiting = new Map<number, (outcome: Outcome | RequestError) => void>();
  private lastSent = new WeakMap<Connection, RequestId>();
  /** Why each node is out of reach. */
  private readonly problems = new Map<NodeId, string>();
  /** It runs, and keeps the process alive, only while a request waits. */
  private clock: NodeJS.Timeout | undefined;
  /** The id of the first cluster that has served this client. */
  private cluster: string | null = null;
  private hasReached = false;
  private isCheckingKey = false;
  private isClosed = false;

  /** It connects when it is first used. Errors: throws for invalid settings. */
  constructor({ folder, addresses, key, timeoutMs = 10_000, ...unknown }: ClientSettings) {
    const names = Object.keys(unknown);
    if (names.length > 0) throw new TypeError(`a client has no setting ${names.join(' or ')}`);
    if (!(timeoutMs > 0)) throw new RangeError(`timeoutMs must be above 0 (got ${timeoutMs})`);
    this.patience = { timeout: timeoutMs, retry: 500, pause: 50 };
    this.directory = new Directory({ folder, addresses, key });
    this.connections = new Connections(this.directory, (node) => ({
      onLine: (line) => {
        const [request, answer] = this.answerIn(node, line);
        this.receive(node, request, answer);
      },
      onEnd: (ending, connection) => this.noteEnd(node, ending, connection),
    }));
    this.findNodes();
  }

  /** Returns the value of the state machine's `apply`. A `mismatch` rejects. */
  command(command: string): Promise<string> {
    return this.ask({ kind: 'command', command });
  }

  /** Returns the value of the state machine's `read`. By default, that sees all acknowledged commands. */
  read(query = '', manner: ReadManner = 'index'): Promise<string> {
    return this.ask({ kind: 'read', query, manner });
  }

  /** Changes the members, and returns when that is complete. */
  async change(change: MemberChange): Promise<void> {
    await this.ask({ kind: 'change', change });
  }

  /** Returns when the leader has begun to hand over to `target`. */
  async transfer(target: NodeId): Promise<void> {
    await this.ask({ kind: 'transfer', target });
  }

  /**
   * Writes a backup of the running cluster to a new file, for the setting `backup` of `startNode`. It has every
   * command that was acknowledged before this call.
   */
  async backUp(file: string): Promise<void> {
    checkNewFile(file);
    const { timeout, pause } = this.patience;
    const deadline = performance.now() + timeout;
    while (performance.now() < deadline && !this.isClosed) {
      this.findNodes();
      for (const node of this.nodes) {
        const answer = await this.askForBackup(node);
        if (answer?.ok === true && answer.kind === 'read') return writeBackup(file, answer.value);
        if (answer?.ok === false && answer.reason === 'refused' && answer.isFinal === true)
          throw new RequestError('error', 'refused', answer.why);
      }
      await sleep(pause);
    }
    const leader = `no node has reached a leader in ${timeout} ms. If the cluster has lost its quorum, use backUpFolder`;
    throw new RequestError('error', 'timed-out', [leader, ...this.problems.values()].join('; '));
  }

  /** What each node knows, or why it does not respond. */
  async statuses(): Promise<Map<NodeId, HostStatus | string>> {
    const found = await this.askAll();
    return new Map(found.map(([node, one]) => [node, 'problem' in one ? one.problem : one]));
  }

  /** Makes a node a follower if it leads. It may win the next election. */
  async stepDown(node: NodeId): Promise<void> {
    const found = await this.statusAfter(node, 'step-down');
    if ('problem' in found)
      throw new RequestError(found.wasOpen ? 'unknown' : 'error', 'no-connection', found.problem);
  }

  /** Ends the connections. A request that still waits ends as unknown. */
  close(): void {
    this.isClosed = true;
    this.giveUp(new RequestError('unknown', 'closed', CLOSED));
  }

  private async ask(ask: Ask): Promise<string> {
    if (this.isClosed) throw new RequestError('error', 'closed', CLOSED);
    const problem = sizeProblemOf(ask);
    if (problem !== undefined) throw new RequestError('error', 'refused', problem);
    if (this.nodes.length === 0) this.findNodes();
    const sequence = this.client.submit({ ask, to: null, redirects: true }, performance.now());
    const outcome = await new Promise<Outcome | RequestError>((done) => {
      this.waiting.set(sequence, done);
      this.clock ??= setInterval(() => this.tick(), CLOCK_MS);
      this.advance();
    });
    if (outcome instanceof RequestError) throw outcome;
    if (outcome.status === 'ok') return outcome.value;
    const { status, reason, value } = outcome;
    if (reason !== 'timed-out' || value !== '')
      throw new RequestError(status, reason === 'cas-mismatch' ? 'mismatch' : reason, value);
    const leader = `no leader has answered in ${this.patience.timeout} ms`;
    throw new RequestError(status, reason, [leader, ...this.problems.values()].join('; '));
  }

  private answerIn(node: NodeId, line: string): [RequestId, Answer] {
    const [request, answer, cluster] = JSON.parse(line) as [RequestId, Answer, string | null];
    if (answer.ok) this.cluster ??= cluster;
    if (cluster === null || this.cluster === null || cluster === this.cluster) {
      this.problems.delete(node);
      return [request, answer];
    }
    const problem = `n${node} is in the cluster ${cluster}, and this client belongs to ${this.cluster}. To use that cluster, create a new client`;
    this.problems.set(node, problem);
    return [request, { ok: false, reason: 'not-leader', leader: NOBODY }];
  }

  private tick(): void {
    if (this.waiting.size === 0) {
      clearInterval(this.clock);
      this.clock = undefined;
    } else if (this.client.isDue(performance.now(), this.patience.timeout)) {
      this.findNodes();
      this.advance();
    }
  }

  private findNodes(): void {
    try {
      this.nodes = this.directory.ids();
      this.problems.delete(NOBODY);
    } catch (error) {
      this.problems.set(NOBODY, (error as Error).message);
    }
  }

  private advance(): void {
    const out: SessionOutbox = { requests: [], ended: [] };
    this.client.advance(performance.now(), this.nodes, this.patience, out);
    this.carryOut(out);
  }

  private receive(from: NodeId, request: RequestId, answer: Answer): void {
    const out: SessionOutbox = { requests: [], ended: [] };
    this.client.receive(from, request, answer, performance.now(), this.nodes, this.patience, out);
    this.carryOut(out);
  }

  private carryOut({ requests, ended }: SessionOutbox): void {
    for (const { to, request, ask } of requests) {
      const connection = this.connections.to(to);
      this.lastSent.set(connection, request);
      connection.send(JSON.stringify([request, ask, this.cluster]));
    }
    for (const { request, outcome } of ended) {
      this.waiting.get(request.sequence)?.(outcome);
      this.waiting.delete(request.sequence);
    }
  }

  private noteEnd(node: NodeId, { kind, problem, wasOpen }: Ending, connection: Connection): void {
    const request = this.lastSent.get(connection);
    this.problems.set(node, problem);
    this.hasReached ||= wasOpen;
    if (kind === 'key') void this.checkKey(problem);
    // An attempt that has never left is as good as refused, so the next node is asked sooner.
    if (!wasOpen && request !== undefined)
      this.receive(node, request, { ok: false, reason: 'not-leader', leader: NOBODY });
  }

  /** One node with another key may be the one that is wrong. If none has ours, waiting is useless. */
  private async checkKey(problem: string): Promise<void> {
    if (this.isCheckingKey) return;
    this.isCheckingKey = true;
    const found = await this.askAll().catch(() => []);
    this.isCheckingKey = false;
    if (found.some(([, one]) => !('problem' in one) || one.wasOpen)) return;
    const mayHaveActed = this.hasReached || this.connections.isAnyOpen;
    this.giveUp(new RequestError(mayHaveActed ? 'unknown' : 'error', 'no-connection', problem));
  }

  private giveUp(failure: RequestError): void {
    // The next session repeats the numbers of this one's requests, so no late answer may reach it.
    this.connections.close();
    this.lastSent = new WeakMap();
    this.client = new SessionClient(random);
    for (const done of this.waiting.values()) done(failure);
    this.waiting.clear();
  }

  private async askAll(): Promise<(readonly [NodeId, HostStatus | Ending])[]> {
    const ids = this.directory.ids();
    return Promise.all(ids.map(async (id) => [id, await this.statusAfter(id, 'status')] as const));
  }

  private async askForBackup(node: NodeId): Promise<Answer | undefined> {
    const line = JSON.stringify([NO_REQUEST, 'backup', this.cluster]);
    const found = await askOnce(this.directory, node, line, this.patience.timeout);
    if (typeof found === 'string') return this.answerIn(node, found)[1];
    this.problems.set(node, found.problem);
    return undefined;
  }

  private async statusAfter(node: NodeId, line: string): Promise<HostStatus | Ending> {
    const found = await askOnce(this.directory, node, line, STATUS_MS);
    return typeof found === 'string' ? (JSON.parse(found) as HostStatus) : found;
  }
}

/** A program may have seeded `Math.random`, and two clients with one nonce would share a session. */
function random(): number {
  return Number(randomBytes(8).readBigUInt64BE() >> 11n) / 2 ** 53;
}

function sizeProblemOf(ask: Ask): string | undefined {
  const { length } = JSON.stringify(ask);
  // The rest of its line is a request id.
  if (length + 1000 <= LINE_MAX) return undefined;
  return `it has ${length} characters as JSON, and a line can have ${LINE_MAX}: send the data in parts`;
}
