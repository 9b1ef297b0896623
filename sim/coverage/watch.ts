// A listener that passes the events of a run to the coverage detectors. It never changes the run.

import type { Ended } from '../../core/client/index.ts';
import type { CoreEvent, Entry, Message } from '../../core/index.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../node/before.ts';
import type { PendingWrite } from '../node/disk.ts';
import { type Endpoint, isClient } from '../common/endpoint.ts';
import type { LossReason, Sending } from '../network/network.ts';
import type { ClientRequest, Packet } from '../common/packet.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import type { Listener } from '../state/listener.ts';
import { type ObservedCall, DetectorMemory, type DetectorContext } from './call.ts';
import { ProtocolCaseListener } from './cases/watch.ts';
import type { SituationId } from './catalogue.ts';
import { Coverage } from './coverage.ts';
import {
  coverAppliedEntry,
  coverClientResponse,
  coverRequestEnd,
  coverForwardedRead,
  coverReads,
} from './detect-clients.ts';
import {
  coverElectionEvent,
  coverLateElectionMessage,
  coverRoleChange,
} from './detect-elections.ts';
import { coverProgressUnderLoad } from './detect-load.ts';
import { coverAdoptedConfiguration, coverJointVoteCount } from './detect-members.ts';
import {
  coverJustInTimeResponse,
  recordDeliveryBeforeCut,
  coverPacketLostToCut,
  recordHeldResponse,
} from './detect-near-misses.ts';
import {
  coverCrash,
  coverDiskDamage,
  coverDelivery,
  coverFullDisk,
  coverRestart,
  coverCompletedWrite,
} from './detect-persistence.ts';
import { coverLateAppendResponse, coverReplication } from './detect-replication.ts';
import {
  coverCompaction,
  coverCompactedEntries,
  coverSnapshotChunk,
  coverSnapshots,
  coverSnapshotTaken,
} from './detect-snapshots.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView } from '../state/view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** The coverage points that a fault reaches just by happening, keyed by the fault's code. */
const COVERAGE_POINT_BY_FAULT = new Map<string, SituationId>([
  ['torn', 'torn-tail-cut-off'],
  ['renew', 'wiped-server-comes-back'],
  ['recover', 'cluster-recovered'],
]);

type WithoutReadonly<T> = { -readonly [Key in keyof T]: T[Key] };

/** Collects the coverage of one run. A copied world gets a copy, which keeps the points reached so far. */
export class CoverageWatch implements Listener<CheckedWorld>, DetectorContext {
  readonly world: CheckedWorld;
  readonly coverage: Coverage;
  readonly memory: DetectorMemory;
  /** @internal A second listener, which adds the cases of the protocol to the same coverage. */
  cases: ProtocolCaseListener;
  /** The message or client request that the next call into a node handles. */
  private message: Message | null = null;
  private request: ClientRequest | null = null;
  private call: WithoutReadonly<ObservedCall> | null = null;
  /** A bound function instead of a closure, for the same reason as `World.reportViolation`. */
  readonly reach: (id: SituationId) => void;

  constructor(world: CheckedWorld, coverage = new Coverage(1), memory = new DetectorMemory()) {
    this.world = world;
    this.coverage = coverage;
    this.reach = coverage.reach.bind(coverage);
    this.memory = memory;
    this.cases = new ProtocolCaseListener(world, coverage);
  }

  faulted(_endpoint: Endpoint, code: string): void {
    const id = COVERAGE_POINT_BY_FAULT.get(code);
    if (id !== undefined) this.reach(id);
    if (/^(cut|isolate|partition)\b/.test(code)) recordDeliveryBeforeCut(this);
  }

  retired(host: HostView, during: 'start' | 'apply' | 'recovery'): void {
    const { condition } = host.life;
    if (during === 'start') coverDiskDamage(this, host);
    if (condition === 'wiped') this.reach('wiped-node-stays-out');
    else if (condition === 'fenced') this.reach('server-fenced-off');
    else if (during === 'start') this.reach('damaged-disk-refused');
    else this.reach('damaged-entry-not-applied');
  }

  writeFailed(): void {
    this.reach('sync-fails');
  }

  diverted(_packet: Packet, sending: Sending): void {
    if (sending === 'twice' || sending === 'replayed') this.reach('message-duplicated');
    else if (sending === 'lost') this.reach('message-lost-by-chance');
  }

  held(packet: Packet, why: 'clogged' | 'rule' | 'paused'): void {
    if (why === 'paused') this.reach('message-waits-for-paused-node');
    else recordHeldResponse(this, packet);
  }

  lost(packet: Packet, reason: LossReason): void {
    if (reason === 'cut') coverPacketLostToCut(this, packet);
    else if (reason === 'down') this.reach('message-to-dead-node');
  }

  delivered(packet: Packet): void {
    const { world } = this;
    const { to } = packet;
    if (packet.kind === 'other') return;
    coverDelivery(this, packet);
    coverJustInTimeResponse(this, packet);
    const core = isClient(to) ? null : world.nodes[to].core;
    if (core !== null) {
      this.coverage.noteMessage(core.role.kind, packet.kind);
      if (packet.kind === 'client-request') this.request = packet;
      else if (packet.kind !== 'client-response') this.takeMessage(core, packet);
      return;
    }
    this.coverage.noteMessage('client', packet.kind);
    if (packet.kind === 'client-response') coverClientResponse(this, packet);
  }

  private takeMessage(core: NodeView, message: Message): void {
    this.message = message;
    switch (message.kind) {
      case 'append-request':
        return coverCompactedEntries(this, core, message);
      case 'append-response':
        this.memory.answeredAt[message.from] = this.world.now;
        return coverLateAppendResponse(this, core, message);
      case 'snapshot-request':
        return coverSnapshotChunk(this, core, message);
      case 'read-request':
        return coverForwardedRead(this, core);
      default:
        coverLateElectionMessage(this, core, message);
    }
  }

  called(host: HostView, core: NodeView, before: ReadOnly<Before>): void {
    const { out } = this.world;
    const { message, request } = this;
    this.message = null;
    this.request = null;
    if (message === null && request === null && out.isEmpty && isUnchanged(before, core)) return;
    const call = this.callOf(host, core);
    call.message = message;
    call.request = request;
    // Detect role changes first, because the other detectors look up who led each term.
    coverRoleChange(call);
    coverReplication(call);
    coverSnapshots(call);
    coverJointVoteCount(call);
    coverReads(call);
    coverFullDisk(call);
    coverProgressUnderLoad(call);
    const { events } = out;
    for (let offset = 0; offset < events.count; offset++)
      coverNodeEvent(call, events.items[offset]);
  }

  /** Fills in and returns the one shared call object, to avoid an allocation for every message. */
  private callOf(host: HostView, core: NodeView): WithoutReadonly<ObservedCall> {
    const { call } = this;
    if (call === null) {
      const { world, memory, reach } = this;
      const { before, out } = world;
      return (this.call = {
        world,
        host,
        core,
        before,
        out,
        message: null,
        request: null,
        memory,
        reach,
      });
    }
    // The other fields stay valid: this listener has one world, which reuses its `before` and `out`.
    call.host = host;
    call.core = core;
    return call;
  }

  crashing(host: HostView): void {
    coverCrash(this, host);
  }

  started(host: HostView, core: NodeView): void {
    coverDiskDamage(this, host);
    coverRestart(this, host, core);
  }

  written(_host: HostView, core: NodeView, write: ReadOnly<PendingWrite>): void {
    coverCompletedWrite(this, core, write);
  }

  applied(_host: HostView, entry: Entry, result: ApplyResult, hadEffect: boolean): void {
    coverAppliedEntry(this, entry, result, hadEffect);
  }

  requestEnded(ended: Ended): void {
    coverRequestEnd(this, ended);
  }

  copy(world: CheckedWorld): CoverageWatch {
    const copy = new CoverageWatch(world, this.coverage.copy(), this.memory.copy());
    copy.cases = new ProtocolCaseListener(world, copy.coverage, this.cases);
    return copy;
  }
}

function isUnchanged(before: ReadOnly<Before>, core: NodeView): boolean {
  return (
    before.role === core.role.kind &&
    before.term === core.currentTerm &&
    before.commitIndex === core.commitIndex
  );
}

function coverNodeEvent(call: ObservedCall, event: CoreEvent): void {
  switch (event.kind) {
    case 'configuration-rolled-back':
    case 'learner-caught-up':
    case 'transfer-aborted':
      return call.reach(event.kind);
    case 'source-lost':
      return call.reach('peer-changes-source');
    case 'configuration-adopted':
      return coverAdoptedConfiguration(call, event.configuration);
    case 'log-compacted':
      return coverCompaction(call);
    case 'snapshot-taken':
      return coverSnapshotTaken(call);
    default:
      coverElectionEvent(call, event);
  }
}
