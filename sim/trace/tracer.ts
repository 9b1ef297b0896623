// A listener that records what happens in a world as trace events, each with its cause, its text and its data.

import { errorNameIn } from '../common/text/describe-requests.ts';
import type { Ended } from '../../core/client/index.ts';
import {
  type CoreEvent,
  type Entry,
  type LogIndex,
  NOBODY,
  type NodeId,
  type RequestId,
} from '../../core/index.ts';
import {
  clientEndpoint,
  type Endpoint,
  endpointName,
  isClient,
  requestName,
  WORLD,
} from '../common/endpoint.ts';
import { isProbe } from '../common/endpoint.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { type Packet, requestOf, requestsOf } from '../common/packet.ts';
import { propertyOf } from '../common/findings/properties.ts';
import type { Violation } from '../common/findings/violation.ts';
import type { Listener } from '../state/listener.ts';
import type { HostView } from '../state/view.ts';
import type { LossReason, Sending } from '../network/network.ts';
import type { Before } from '../node/before.ts';
import type { PendingWrite } from '../node/disk.ts';
import type { PendingRead } from '../node/pending-requests.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import { outcomeOfCall } from '../service/culprit.ts';
import { entryText } from '../common/text/describe-entry.ts';
import { CallStacks } from './call-stacks.ts';
import {
  assumedConfigurationText,
  type ConfigurationEvent,
  coreEventText,
  endedRequestText,
  packetText,
} from './describe.ts';
import { MESSAGE_FATE_TEXTS, type MessageFate } from './fates.ts';
import { sanitizedLine, LibraryTextLimiter } from './library-text.ts';
import { appendRefusalText, voteRefusalText } from './refusals.ts';
import {
  logEnd,
  outcomeOf,
  outcomeText,
  requestsAfter,
  traceStart,
  traceStateChanges,
} from './trace-step.ts';
import type { ApplyOutcome } from './trace-change.ts';
import { type NewTraceEvent, TraceLog, type TraceKind, type TracedWorld } from './trace.ts';
import { isReported, missingReports } from '../common/declared/model.ts';
import type { ReadOnly } from '../common/read-only.ts';

const SNAPSHOT_SHOWN_MAX = 20_000;

export class Tracer extends TraceLog implements Listener<TracedWorld> {
  /** The event of the disk write that began last. */
  lastWrite = -1;
  stacks = new CallStacks();
  private library = new LibraryTextLimiter();
  /** By node: the snapshot of its service that the trace has last shown. */
  private snapshots = new Map<Endpoint, string>();
  /** Shared with all copies: the one that has recorded the newest event of a node with a service. */
  private latest: { tracer?: Tracer } = {};

  override record(recorded: NewTraceEvent): number {
    const { node } = recorded;
    if (this.world.setup.service === undefined || node === WORLD || isClient(node))
      return super.record(recorded);
    this.latest.tracer = this;
    // A failing command has left its node's copy as it was, so the node's last event keeps its snapshot.
    const own = recorded.kind === 'violation' ? undefined : this.replicaOf(node)?.text;
    const text = recorded.service ?? own;
    if (text === undefined || text === this.snapshots.get(node)) return super.record(recorded);
    this.snapshots.set(node, text);
    return super.record({ ...recorded, service: text.slice(0, SNAPSHOT_SHOWN_MAX) });
  }

  private replicaOf(node: NodeId) {
    return this.world.nodes.at(node)?.machine.replica;
  }

  /**
   * Adds the events of a service's failure: the command that no node has finished, and the violation. If that
   * happened in a copy that the final check has made, the copy's events come first. `asked` is the request of
   * the last call, if that call applied no entry.
   */
  serviceFailed(headline: string, asked: RequestId | undefined): void {
    const { service } = this.world.setup;
    const call = service?.lastCall;
    if (service === undefined || call === undefined) return;
    const { replica, entry } = call;
    for (const tracer of [this, this.latest.tracer ?? this]) {
      const node = tracer.world.nodes.find(({ id }) => tracer.replicaOf(id) === replica)?.id;
      if (node === undefined || !tracer.continues(this)) continue;
      const seen = replica.step === call.after ? outcomeOfCall(service, call) : undefined;
      if (entry !== undefined && seen !== undefined)
        tracer.record({ ...applyEvent(node, entry, seen, seen.outcome, true), service: seen.text });
      const request = entry?.request ?? asked ?? null;
      tracer.record({ kind: 'violation', node, text: headline, request });
      this.events = this.events.concat(tracer.since(this.count));
      this.count = tracer.count;
      return;
    }
  }

  /** Whether this trace has all events of another one. */
  private continues({ events, count }: Tracer): boolean {
    const last = events.at(-1);
    return this.count >= count && (last === undefined || this.at(last.i) === last);
  }

  said({ id }: HostView, said: 'log' | 'view' | 'own', foreign: string): void {
    const text = this.library.admit(id, said, foreign, this.world.now + this.count);
    if (text !== undefined) this.record({ kind: 'note', node: id, text, said });
  }

  /** Traces a node's last log lines before a panic. These bypass the rate limit for log lines. */
  saidLast(node: NodeId, lines: readonly string[]): void {
    for (const line of lines)
      this.record({ kind: 'note', node, text: sanitizedLine(line), said: 'log' });
  }

  crashing({ id }: HostView): void {
    this.library.forget(id);
  }

  started(host: HostView, core: NodeView): void {
    traceStart(this, host, core, missingReports(this.world.raft.about));
    const choices = Object.entries(host.life.choices ?? {});
    const settings = choices.map(([name, isOn]) => `${name} ${Number(isOn)}`).join(' and ');
    if (settings !== '') this.note(host.id, 'note', `has the settings ${settings}`);
  }

  retired({ id, life }: HostView): void {
    this.note(id, 'refuse', `is kept out by its host: ${life.reason}`, {
      kind: 'stop',
      condition: life.condition,
    });
  }

  faulted(endpoint: Endpoint, code: string, text: string): void {
    this.stacks.begin(endpoint);
    const { network } = this.world;
    const cuts = (code.startsWith('heal') ? network.everCut() : [])
      .filter(({ from, to }) => network.isCut(from, to) && !isClient(from) && !isClient(to))
      .map(({ from, to }) => [from, to] as const);
    this.note(endpoint, 'fault', text, { kind: 'fault', code, ...(cuts.length > 0 && { cuts }) });
  }

  remarked(kind: 'note' | 'phase', text: string): void {
    this.note(WORLD, kind, text);
  }

  violated({ node, property, message }: Violation): void {
    const last = this.events.at(-1);
    this.stacks.violated(node, this.world.now, last?.node === node ? last.kind : undefined);
    this.note(node, 'violation', `${propertyOf(property).name} is violated: ${message}`);
  }

  /**
   * Adds a violation event for a panic, if a message or a completed write caused it, so that reports can show
   * that input.
   */
  panicked(node: NodeId): void {
    const input = this.at(this.world.cause);
    if (input?.node !== node || input.tick !== this.world.now) return;
    this.note(node, 'violation', `${endpointName(node)} panics`);
  }

  sent(packet: Packet): void {
    this.world.setCause(this.recordPacket(packet.from, 'send', packet));
  }

  diverted(packet: Packet, sending: Exclude<Sending, 'once' | 'delayed'>): void {
    const arrives = sending === 'twice' || sending === 'replayed';
    this.recordPacket(packet.from, arrives ? 'duplicate' : 'lose', packet, sending);
  }

  held(packet: Packet, why: 'clogged' | 'rule' | 'paused'): void {
    if (why === 'paused') return;
    this.recordPacket(packet.to, 'hold', packet, why === 'rule' ? 'held' : why);
  }

  lost(packet: Packet, reason: LossReason, isRefused = false): void {
    // If the receiver is running, the packet was addressed to the wiped node that had this id before.
    const isForFormer = reason === 'down' && this.world.nodes[packet.to].core !== null;
    const fate = isRefused ? 'closed' : reason;
    this.recordPacket(packet.to, 'lose', packet, isForFormer ? 'former' : fate);
  }

  delivered(packet: Packet): void {
    this.stacks.begin(packet.to);
    this.world.setCause(this.recordPacket(packet.to, 'deliver', packet));
  }

  timerDue({ id }: HostView): void {
    this.stacks.begin(id);
  }

  timedOut({ id, core }: HostView): void {
    // A library does not say which timer fired. If the node is now a follower, it may not have been the
    // election timer.
    if (internalStateOf(core) === undefined && core?.role.kind === 'follower') return;
    this.note(id, 'timer', 'its election timer runs out');
  }

  changed(host: HostView, core: NodeView, before: ReadOnly<Before>, changedFrom: LogIndex): void {
    traceStateChanges(this, host, core, before, changedFrom);
  }

  coreEvent(host: HostView, event: CoreEvent): void {
    const { core } = host;
    const kind = event.kind.endsWith('refused') ? 'refuse' : 'note';
    const text = this.textOf(host, event);
    if (event.kind === 'snapshot-installed' && core !== null) {
      const { index } = event;
      const term = core.log.termAt(index) ?? 0;
      this.note(host.id, kind, text, { kind: 'install', index, term, end: logEnd(core) });
    } else this.note(host.id, kind, text, { kind: 'core', event });
  }

  /** Whether Whitewater has inferred a change of a library's configuration, and no status has shown it yet. */
  private isAssumed(core: NodeView, event: CoreEvent): event is ConfigurationEvent {
    const standIns = this.world.raft.library?.standIns?.(core);
    if (standIns === undefined) return false;
    if (event.kind === 'configuration-adopted') return standIns.members === 'snapshot';
    if (event.kind !== 'configuration-rolled-back') return false;
    return standIns.members !== undefined || standIns.reportedMembers === undefined;
  }

  private textOf({ core, diagnostics }: HostView, event: CoreEvent): string {
    if (event.kind === 'vote-refused') {
      const refused = diagnostics.voteRefusals.get(event.candidate);
      return `${coreEventText(event)}${refused === undefined ? '' : voteRefusalText(refused)}`;
    }
    if (core !== null && this.isAssumed(core, event)) return assumedConfigurationText(event);
    if (event.kind !== 'append-refused' || core === null) return coreEventText(event);
    const { arrived, world } = this;
    // A mismatch cannot be described without the log.
    const isKnown = event.reason !== 'log-mismatch' || isReported(world.raft.about, 'writes');
    const request = isKnown && arrived?.kind === 'append-request' ? arrived : undefined;
    return appendRefusalText(core, event, request);
  }

  writing(host: HostView, core: NodeView, write: ReadOnly<PendingWrite>): void {
    this.lastWrite = this.recordWrite(host, core, 'write', write.fromIndex, write);
    this.stacks.writing(host.id, this.world.now, this.lastWrite);
  }

  synced(host: HostView, core: NodeView, fromIndex: LogIndex): void {
    this.recordWrite(host, core, 'sync', fromIndex, host.disk);
  }

  /** Records a write, with the requests whose entries are in it. */
  private recordWrite(
    { id, hasOpaqueDisk }: HostView,
    core: NodeView,
    kind: 'write' | 'sync',
    fromIndex: LogIndex,
    { term, votedFor }: Pick<PendingWrite, 'term' | 'votedFor'>,
  ): number {
    if (hasOpaqueDisk)
      return this.record({
        kind,
        node: id,
        text: kind === 'write' ? 'starts a write' : 'makes a write durable',
      });
    const { lastIndex } = core.log;
    // A library may write its term and its vote separately, so mention the vote only if this write has it.
    const vote = votedFor !== NOBODY && votedFor === core.votedFor ? ', its vote' : '';
    const what = `term ${term}${vote} and the log up to ${lastIndex}`;
    const text = kind === 'write' ? `starts to write ${what}` : `makes ${what} durable`;
    const requests = fromIndex === 0 ? [] : requestsAfter(core, fromIndex - 1, lastIndex);
    return this.record({ kind, node: id, text, requests, change: { kind, term, lastIndex } });
  }

  written(
    { id, hasOpaqueDisk }: HostView,
    _core: NodeView,
    { term, lastIndex, entries, cause }: ReadOnly<PendingWrite>,
  ): void {
    this.stacks.written(id, this.world.now, cause);
    if (hasOpaqueDisk) {
      this.world.setCause(this.record({ kind: 'sync', node: id, text: 'a write is durable' }));
      return;
    }
    this.world.setCause(
      this.record({
        kind: 'sync',
        node: id,
        text: `term ${term} and the log up to ${lastIndex} are durable`,
        requests: requestsOf(entries),
        change: { kind: 'sync', term, lastIndex },
      }),
    );
  }

  applied({ id, machine }: HostView, entry: Entry, result: ApplyResult, hadEffect: boolean): void {
    // The checks' own write never reaches a service, so its lack of an effect shows no duplicate.
    const isWithheld = machine.replica !== null && isProbe(entry.request.client);
    const outcome = outcomeOf(entry, result, hadEffect || isWithheld);
    this.record(applyEvent(id, entry, result, outcome, machine.replica !== null && hadEffect));
  }

  readAllowed({ id, machine }: HostView, { packet, readIndex }: ReadOnly<PendingRead>): void {
    const { request } = packet;
    const isApplied = readIndex <= machine.lastApplied;
    const when = isApplied ? 'which is applied' : 'once it has applied that';
    const text = `may answer ${requestName(request)} from entry ${readIndex}, ${when}`;
    this.record({ kind: 'note', node: id, text, request });
  }

  requestEnded({ request, outcome, submittedAt }: Ended): void {
    const { status } = outcome;
    const reason = outcome.status === 'ok' ? 'done' : errorNameIn(this.world, outcome.reason);
    this.record({
      kind: 'client',
      node: clientEndpoint(request.client),
      text: `${requestName(request)} ends: ${endedRequestText({ status, reason })}`,
      request,
      change: { kind: 'ended', status, reason, ticks: this.world.now - submittedAt },
    });
  }

  private recordPacket(
    node: Endpoint,
    kind: TraceKind,
    packet: Packet,
    fate?: MessageFate,
  ): number {
    const what =
      fate === undefined
        ? kind === 'send'
          ? 'is sent'
          : 'arrives'
        : MESSAGE_FATE_TEXTS[fate].text;
    const carries = packet.kind === 'append-request' || packet.kind === 'fetch-response';
    const recorded: NewTraceEvent = {
      kind,
      node,
      text: `${packetText(packet)} ${what}`,
      message: packet,
      fate,
      request: requestOf(packet),
      requests: carries ? requestsOf(packet.entries) : [],
    };
    return this.record(recorded);
  }

  copy(world: TracedWorld): Tracer {
    const copy = new Tracer(world);
    copy.events = this.events.slice();
    copy.count = this.count;
    copy.library = this.library.copy();
    copy.stacks = this.stacks.copy();
    copy.line = this.line;
    copy.snapshots = new Map(this.snapshots);
    copy.latest = this.latest;
    return copy;
  }
}

function applyEvent(
  node: NodeId,
  entry: Entry,
  { value }: Pick<ApplyResult, 'value'>,
  outcome: ApplyOutcome,
  isOfService: boolean,
): NewTraceEvent {
  const { index, term, request } = entry;
  const text = `applies ${entryText(entry)}${outcomeText(request, outcome, value)}`;
  const change = {
    kind: 'apply',
    index,
    term,
    outcome,
    ...(outcome === 'mismatch' && { found: value }),
    ...(outcome === 'done' && isOfService && { answer: value }),
  } as const;
  return { kind: 'apply', node, text, request, change };
}
