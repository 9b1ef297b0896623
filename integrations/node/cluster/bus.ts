// A host's `MessageBus` over TCP, which also brings it the requests of clients. A message that cannot
// be sent is lost, which Raft tolerates.

import type { Answer, Ask } from '../../../core/client/index.ts';
import { checkedAsk, type Host } from '../../../core/host/index.ts';
import {
  type Message,
  type MessageBus,
  type MessageId,
  messageText,
  NOBODY,
  type NodeId,
  type OnResponse,
  readMessage,
  readRequestId,
} from '../../../core/index.ts';
import { Connections } from './connection.ts';
import { addressText, checkId, type ClusterSettings, Directory } from './directory.ts';
import { Listener } from './listener.ts';
import { greetingOf } from './wire.ts';

/** Where a node listens, and how it finds the others. */
export interface BusSettings extends ClusterSettings {
  readonly id: NodeId;
  /** The `host:port` to listen on, if that is not the node's address, such as `0.0.0.0:7000`. */
  readonly listen?: string | undefined;
  /** Gets a line for each thing that an operator should know. Default: `console.error`. */
  readonly log?: ((line: string) => void) | undefined;
}

type Served = Pick<Host, 'receive' | 'serve' | 'stepDown' | 'status'> &
  Partial<Pick<Host, 'backUp'>> & {
    /** Answers a line of the roll call. @internal */
    readonly answerRollCall?: (line: string) => string | undefined;
  };

/** Give it to a `Host`, and then call `listen`. Every connection needs the cluster's key. */
export class TcpBus implements MessageBus {
  private readonly settings: BusSettings;
  private readonly directory: Directory;
  private readonly peers: Connections;
  /** The host cancels the requests that get no response. */
  private readonly waiting = new Map<MessageId, OnResponse>();
  private readonly warnings = new Map<string, number>();
  private listener: Listener | undefined;
  private lastId = 0;
  private isClosed = false;

  /** Errors: throws for invalid settings. */
  constructor(settings: BusSettings) {
    checkId(settings.id);
    this.settings = settings;
    this.directory = new Directory(settings);
    this.peers = new Connections(this.directory, (peer) => ({
      onLine: (line) => this.takeResponse(peer, line),
      onEnd: ({ kind, problem, wasOpen }) => {
        if (wasOpen) this.warnings.delete(`down ${peer}`);
        if (!wasOpen || kind !== 'down') this.warn(`${kind} ${peer}`, `cannot send: ${problem}`);
      },
    }));
  }

  /** Passes messages and requests to the host from now on. Returns the `host:port` that it listens on. */
  async listen(host: Served): Promise<string> {
    const { id, listen } = this.settings;
    const address = this.directory.prepare(id, listen);
    // The whole status would be too much work for each request, and an id never changes.
    let cluster: string | null = null;
    const clusterOf = (): string | null => (cluster ??= host.status.cluster);
    this.listener = new Listener({
      key: this.directory.key(),
      greeting: greetingOf(id),
      take: (line, respond) =>
        line.startsWith('[') ? serve(host, clusterOf, line, respond) : take(host, line, respond),
      warn: (topic, problem) => this.warn(topic, problem),
    });
    const bound = await this.listener.listen(address);
    this.directory.announce(id, bound.port);
    return addressText(bound);
  }

  send(from: NodeId, to: NodeId, message: Message, onResponse: OnResponse): MessageId {
    const id = ++this.lastId;
    this.waiting.set(id, onResponse);
    if (!this.isClosed) this.peers.to(to).send(messageText({ ...message, from, to, id }));
    return id;
  }

  cancel(id: MessageId): void {
    const onResponse = this.waiting.get(id);
    this.waiting.delete(id);
    if (onResponse !== undefined) process.nextTick(onResponse, 'cancelled', null);
  }

  /** Ends all connections, and frees the port. */
  async close(): Promise<void> {
    this.isClosed = true;
    this.peers.close();
    await this.listener?.close();
  }

  private takeResponse(peer: NodeId, line: string): void {
    const read = readMessage(line);
    if (!read.ok) return this.warn('response', `ignores a line of n${peer}: ${read.problem}`);
    const onResponse = this.waiting.get(read.message.id);
    this.waiting.delete(read.message.id);
    onResponse?.(null, read.message);
  }

  /** Reports only the 1st, 10th, 100th … problem of a kind, so that nobody can flood the output. */
  private warn(topic: string, problem: string): void {
    const { id, log = console.error } = this.settings;
    const count = (this.warnings.get(topic) ?? 0) + 1;
    this.warnings.set(topic, count);
    if (this.isClosed || !/^10*$/.test(`${count}`)) return;
    log(`n${id} ${problem}${count > 1 ? ` (${count} times so far)` : ''}`);
  }
}

/** Returns what is wrong with the line, if anything. */
function take(host: Served, line: string, respond: (line: string) => void): string | undefined {
  if (line === 'status' || line === 'step-down') {
    if (line === 'step-down') host.stepDown();
    respond(JSON.stringify(host.status));
    return undefined;
  }
  const read = readMessage(line);
  if (!read.ok) {
    const answer = host.answerRollCall?.(line);
    if (answer === undefined) return read.problem;
    respond(answer);
    return undefined;
  }
  host.receive(read.message, (response) => respond(messageText(response)));
  return undefined;
}

function serve(
  host: Served,
  clusterOf: () => string | null,
  line: string,
  respond: (line: string) => void,
): string | undefined {
  let parts: unknown[];
  try {
    parts = JSON.parse(line) as unknown[];
  } catch {
    return 'it is not JSON';
  }
  const request = readRequestId(parts[0]);
  if (request === undefined) return 'it has no valid request id';
  const reply = (answer: Answer | null): void => {
    if (answer !== null) respond(JSON.stringify([request, answer, clusterOf()]));
  };
  // A node that does not know its cluster yet may be the first of another one.
  if (typeof parts[2] === 'string' && parts[2] !== clusterOf()) {
    reply({ ok: false, reason: 'not-leader', leader: NOBODY });
    return undefined;
  }
  if (parts[1] === 'backup' && host.backUp !== undefined) {
    host.backUp(reply);
    return undefined;
  }
  let ask;
  try {
    // What `serve` throws may come from a callback, after the request has entered the log.
    ask = checkedAsk((parts[1] ?? {}) as Ask);
  } catch (error) {
    reply({ ok: false, reason: 'refused', why: (error as Error).message, isFinal: true });
    return undefined;
  }
  host.serve(request, ask, reply);
  return undefined;
}
