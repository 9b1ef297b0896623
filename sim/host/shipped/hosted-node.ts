// A running `Host` in the simulated world. This gives it time, randomness, the network, the disk and the user's
// state machine, and tells the listeners what it does. It answers nothing in the host's place.

import type { Answer, Applied } from '../../../core/client/index.ts';
import type { StoredRecord } from '../../../core/host/index.ts';
import type { CoreEvent, Entry, Message, MessageId, Node, RequestId } from '../../../core/index.ts';
import { commandText, isReadCommand, readCommand } from '../../common/command.ts';
import { foldNumber } from '../../common/determinism/hash.ts';
import { draw, drawBetween, type Salt, saltOf } from '../../common/determinism/random.ts';
import { isProbe } from '../../common/endpoint.ts';
import {
  type Carried,
  type ClientRequest,
  type ClientResponse,
  isSameRequest,
} from '../../common/packet.ts';
import { CORE } from '../../common/raft.ts';
import { noteResponse } from '../../common/transfer-heartbeats.ts';
import { send } from '../send.ts';
import type { SimulatedHost } from '../../node/simulated-host.ts';
import type { Position } from '../../service/instance.ts';
import type { PendingRead } from '../../node/pending-requests.ts';
import { type ApplyResult, StateMachine } from '../../node/state-machine.ts';
import type { Draw } from '../../node/shipped/files.ts';
import type { NodeFolder } from '../../node/shipped/node-folder.ts';
import {
  type HostStart,
  RecordedHost,
  type Surroundings,
} from '../../node/shipped/recorded-host.ts';
import { largestCommand } from '../../state/host-settings.ts';
import type { ShippedHost } from '../../node/shipped/shipped-host.ts';
import type { HostWorld } from '../host-world.ts';

const DONE: ApplyResult = { outcome: 'done', value: '' };
const WITHOUT_EFFECT: ApplyResult = { outcome: 'expired', value: '' };

export class HostedNode implements Surroundings, ShippedHost {
  readonly recorded: RecordedHost;
  /** The write in progress, which the store gets when the disk has got to it. */
  writing: StoredRecord | null = null;
  /** The last `apply` or `restore`, which a durable state machine stores. */
  position: Position;
  private readonly world: HostWorld;
  private readonly host: SimulatedHost;
  private readonly salt: Salt;
  private draws = 0;
  /** The next random number, if the simulator has chosen it. */
  private chosen = -1;
  private events: CoreEvent[] = [];
  private isServingProbe = false;
  /** How many commands had taken effect before the entry that is being applied. */
  private effects = 0;

  /** Errors: throws if the host does not start. */
  constructor(world: HostWorld, host: SimulatedHost, from: HostStart | HostedNode) {
    this.world = world;
    this.host = host;
    if (from instanceof HostedNode) {
      ({ writing: this.writing, position: this.position } = from);
      ({ salt: this.salt, draws: this.draws } = from);
      this.recorded = from.recorded.copy(this, world.out);
      // The checks recognize entries and configurations by their identity.
      Object.assign(this.recorded.node, CORE.copyNode(from.recorded.node));
      return;
    }
    this.position = from.applied ?? { index: 0, term: 0 };
    this.salt = saltOf(world.seed, `host/${host.id}/${host.life.incarnation}`);
    this.recorded = new RecordedHost(from, this, world.out);
    this.installed();
  }

  /** Draws for the faults of this node's files. */
  readonly draw: Draw = (limit) => drawBetween(this.salt, -1, ++this.draws, 0, limit - 1);

  get folder(): NodeFolder {
    const { folder } = this.host.disk;
    if (folder === null) throw new Error(`${this.host.name} runs without its files`);
    return folder;
  }

  /** `timeout` is the election timeout that the simulator has drawn, or 0 if the node needs none. */
  tick(timeout: number): void {
    const { electionTimeoutTicksMin: min, electionTimeoutTicksMax: max } =
      this.recorded.node.options;
    if (timeout > 0) this.chosen = (timeout - min + 0.5) / (max - min + 1);
    this.recorded.tick();
    this.chosen = -1;
  }

  receive(packet: Carried): void {
    if (packet.sent === undefined) return this.recorded.receive(packet, packet);
    const { sent, ...message } = packet;
    this.recorded.receive({ ...message, request: sent } as Message, packet);
  }

  serve(packet: ClientRequest): void {
    const { world, host, recorded } = this;
    const { log } = recorded.node;
    const { lastIndex } = log;
    const { request, ask } = packet.sent ?? packet;
    this.isServingProbe = isProbe(packet.request.client);
    if (ask.kind === 'read') return this.serveRead(packet, request, ask);
    recorded.serve(packet, { request, ask });
    const entry = log.entryAt(lastIndex + 1);
    if (entry === undefined) return;
    const { index, term, kind } = entry;
    if (kind === 'command') host.requests.noteAccepted(world.now);
    // `Host` answers a change only once, but the checks must know what it waits for.
    if (kind === 'configuration')
      world.checks.requests.sent(responseTo(packet, { ok: true, kind: 'accepted', index, term }));
  }

  private serveRead(packet: ClientRequest, request: RequestId, ask: ReadAsk): void {
    const { world, host, recorded } = this;
    const { query, manner } = ask;
    const { sequence, client } = recorded.lastRead;
    // The entry in `reads` is only for the checks and the reports.
    const id = { client, sequence: sequence + 1 };
    if (manner !== 'stale') host.requests.addRead({ packet, query, manner, readIndex: -1, id });
    if (manner === 'lease') for (const listener of world.on.leaseUsed) listener.leaseUsed(host);
    recorded.serve(packet, {
      request,
      ask: this.isServingProbe ? { ...ask, query: readCommand(query) } : ask,
    });
  }

  completeWrite(): void {
    this.recorded.written(this.storeWrite());
  }

  /** Returns the store's error, if it has one. */
  storeWrite(): unknown {
    const { writing } = this;
    this.writing = null;
    return writing === null ? undefined : this.folder.write(writing);
  }

  /** False if the last snapshot is current, or a durable state machine is ahead of the node or behind it. */
  takeSnapshot(): boolean {
    const { recorded } = this;
    const { lastApplied, snapshot } = recorded.node;
    if (recorded.lastApplied !== lastApplied || lastApplied === (snapshot?.index ?? 0))
      return false;
    const data = recorded.snapshotData();
    return recorded.steer((node, out) => CORE.takeSnapshot(node, data, out)) !== null;
  }

  /**
   * Lets the host carry out the core's output, once the checks have seen it. That leaves in `world.out` what
   * the simulator does next: a write of the disk, and the events.
   */
  finish(): void {
    const { world, recorded, writing } = this;
    const { out } = world;
    const { node } = recorded;
    const { snapshot } = node;
    if (out.reads.count > 0) this.noteAllowedReads();
    const hasTaken = (event: CoreEvent): boolean => event.kind === 'snapshot-taken';
    if (out.write.snapshot !== null && [...out.events].some(hasTaken)) this.noteSnapshot(node);
    recorded.finish();
    if (node.snapshot !== snapshot) this.noteSnapshot(node);
    if (this.writing !== null && this.writing !== writing) this.describe(this.writing);
    if (this.events.length === 0) return;
    for (const event of this.events) out.events.push(event);
    this.events = [];
  }

  private noteSnapshot(node: Node): void {
    const { snapshot } = node;
    if (snapshot === null) return;
    for (const listener of this.world.on.snapshotTaken)
      listener.snapshotTaken(this.host, node, snapshot, snapshot.data);
  }

  private noteAllowedReads(): void {
    const { world, host } = this;
    for (const outcome of world.out.reads) {
      const read = this.readOf(outcome.request);
      if (!outcome.ok || read === undefined || read.readIndex >= 0) continue;
      host.requests.confirmRead(read, outcome.readIndex);
      for (const listener of world.on.readAllowed) listener.readAllowed(host, read);
    }
  }

  private readOf(request: RequestId) {
    return this.host.requests.reads.find(
      ({ id }) => id !== undefined && isSameRequest(id, request),
    );
  }

  /** Tells the simulated disk what the host expects a record to make durable. */
  private describe(record: StoredRecord): void {
    const { out } = this.world;
    const { disk } = this.host;
    out.hardStateChanged();
    if (record.kind === 'append') {
      if (record.fromIndex > 0) out.logChangedFrom(record.fromIndex);
      return;
    }
    const { snapshot, base } = record.state;
    if (snapshot !== null && snapshot.index !== disk.snapshot?.index) out.snapshotChanged(snapshot);
    if (base.index !== disk.base.index) out.baseMoved();
    out.logChangedFrom(base.index + 1);
  }

  random(): number {
    const { chosen, salt } = this;
    this.chosen = -1;
    if (chosen >= 0) return chosen;
    this.draws += 1;
    return (draw(salt, this.draws, 0) + (draw(salt, this.draws, 1) >>> 11) / 2 ** 21) / 2 ** 32;
  }

  clock(): number {
    return this.world.now;
  }

  send(message: Message): MessageId {
    const { world } = this;
    const id = world.counts.nextMessageId();
    if (message.kind === 'append-request' && !this.fitsBus(message.entries))
      world.remark('note', `the bus drops a message of ${this.host.name} that is too large`);
    else if (message.kind !== 'read-request') send(world, { ...message, id });
    else {
      const request = this.readOf(message.request)?.packet.request ?? message.request;
      send(world, { ...message, id, request, sent: message.request } as Carried);
    }
    return id;
  }

  private fitsBus(entries: readonly Entry[]): boolean {
    if (entries.length === 0) return true;
    const most = largestCommand(this.world.setup.ownSettings);
    return entries.every(({ kind, command }) => kind !== 'command' || command.length <= most);
  }

  respond(request: Message, response: Message): void {
    noteResponse(request, response);
    if (request.kind !== 'read-request' || response.kind !== 'read-response')
      return send(this.world, response);
    send(this.world, { ...response, request: request.request, sent: response.request } as Carried);
  }

  reply(packet: ClientRequest, answer: Answer | null): void {
    const { world, host } = this;
    const first = host.requests.reads.find((read) => read.packet === packet);
    const ended = first && answer?.ok !== true ? this.lastCopyOf(packet, first) : first;
    if (ended !== undefined) host.requests.takeReads((read) => read === ended);
    if (answer !== null) return send(world, responseTo(packet, answer));
    // The client hears nothing, but the host owes no further answer.
    world.checks.requests.sent(responseTo(packet, { ok: false, reason: 'session-expired' }));
  }

  /** The network may deliver a packet twice. A refusal of the second copy leaves the first one waiting. */
  private lastCopyOf(packet: ClientRequest, first: PendingRead): PendingRead {
    const { sequence } = this.recorded.lastRead;
    const last = this.host.requests.reads.at(-1);
    const isRefusedNow = last?.packet === packet && (last.id?.sequence ?? 0) >= sequence;
    return isRefusedNow ? last : first;
  }

  write(record: StoredRecord): void {
    this.writing = record;
  }

  note(event: CoreEvent): void {
    this.events.push(event);
  }

  calling(version: number): void {
    const step = this.host.machine.replica?.step;
    // The empty state stands for that of every version.
    if (step === undefined || step.parent === null || step.version === version) return;
    throw new Error(
      `it calls version ${version} of the state machine, but version ${step.version} has the state`,
    );
  }

  apply(entry: Entry): Applied {
    this.position = { index: entry.index, term: entry.term };
    return this.host.machine.applyCommand(this.named(entry));
  }

  read(query: string): string {
    return isReadCommand(query) ? '' : (this.host.machine.valueOf(query) ?? '');
  }

  rejects(command: string): string | undefined {
    if (this.isServingProbe) return undefined;
    return this.host.machine.replica?.rejects(commandText(command));
  }

  snapshot(): string {
    const { snapshotPadding = 0 } = this.world.settings;
    const { id, machine } = this.host;
    return machine.toText() + ' '.repeat(snapshotPadding === 0 ? 0 : snapshotPadding + id);
  }

  restore(data: string, position: Position, conversions: number): void {
    const { world, host } = this;
    this.position = position;
    host.replaceMachine(StateMachine.ofText(data, world.setup.service, host.machine));
    const version = host.machine.replica?.step.version ?? 1;
    if (conversions > 0) host.machine.switchTo(version + conversions, position);
  }

  applying(entry: Entry): void {
    const { world, host, recorded } = this;
    this.effects = host.machine.effects;
    for (const listener of world.on.applying) listener.applying(host, recorded.node, entry);
  }

  applied(entry: Entry, result: unknown): void {
    const { world, host } = this;
    const { machine } = host;
    const { version } = this.recorded;
    // The first entry says with which version the log begins.
    if (entry.index === 1 && version < (machine.replica?.step.version ?? 1))
      machine.switchTo(version, { index: 0, term: 0 });
    this.installed();
    const { outcome } = Object(result) as Partial<Applied>;
    const isAnswer = outcome === 'done' || outcome === 'mismatch';
    const shown = entry.kind !== 'command' ? DONE : isAnswer ? (result as Applied) : WITHOUT_EFFECT;
    const named = this.named(entry);
    for (const listener of world.on.applied)
      listener.applied(host, named, shown, machine.effects > this.effects);
    world.hash.addFour(host.id, entry.index, entry.term, machine.digest);
  }

  /** Adds the host's part to the state that replicas must agree on. They need not keep the same responses. */
  installed(): void {
    const { lastApplied, sessions } = this.recorded;
    let digest = sessions.chosenMax ?? 0;
    for (const [client, sequence] of [...sessions.sessions, ...(sessions.issued?.sessions ?? [])])
      digest = foldNumber(foldNumber(digest, client), sequence);
    this.host.machine.followHost(lastApplied, digest);
  }

  /** The entry with the name that the test has for its request. */
  private named(entry: Entry): Entry {
    const request = this.world.history.nameOf(entry);
    return request === undefined ? entry : { ...entry, request };
  }
}

type ReadAsk = Extract<ClientRequest['ask'], { kind: 'read' }>;

function responseTo(packet: ClientRequest, answer: Answer): ClientResponse {
  const { from: to, to: from, id, request, sent } = packet;
  return { kind: 'client-response', from, to, id, request, answer, ...(sent && { sent }) };
}
