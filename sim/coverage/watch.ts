// A listener that passes the events of a run to the coverage detectors. It never changes the run.

import type { Ended } from '../../core/client/index.ts';
import type { CoreEvent, Entry, Message } from '../../core/index.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Before } from '../server/before.ts';
import type { PendingWrite } from '../server/disk.ts';
import { type Endpoint, isClient } from '../common/endpoint.ts';
import type { LossReason, Sending } from '../network/network.ts';
import type { ClientRequest, Packet } from '../common/packet.ts';
import type { Server } from '../server/server.ts';
import type { ApplyResult } from '../server/state-machine.ts';
import type { Listener } from '../listener.ts';
import type { World } from '../world.ts';
import { type Call, Memory, type Watched } from './call.ts';
import { CaseWatch } from './cases/watch.ts';
import type { SituationId } from './catalogue.ts';
import { Coverage } from './coverage.ts';
import { seeApply, seeClientAnswer, seeEnd, seeReadRequest, seeReads } from './detect-clients.ts';
import { seeElectionEvent, seeLateElection, seeRole } from './detect-elections.ts';
import { seeLoad } from './detect-load.ts';
import { seeAdoption, seeHalfVotes } from './detect-members.ts';
import { seeArrival, seeCut, seeCutOff, seeHeld } from './detect-near-misses.ts';
import {
  seeCrash,
  seeDamage,
  seeDelivery,
  seeFullDisk,
  seeStart,
  seeWritten,
} from './detect-persistence.ts';
import { seeAnswer, seeReplication } from './detect-replication.ts';
import {
  seeCompaction,
  seeEntries,
  seePiece,
  seeSnapshots,
  seeSnapshotTaken,
} from './detect-snapshots.ts';

/** The coverage points that a fault reaches just by happening, keyed by the fault's code. */
const SITUATION_OF_FAULT = new Map<string, SituationId>([
  ['torn', 'torn-tail-cut-off'],
  ['renew', 'wiped-server-comes-back'],
  ['recover', 'cluster-recovered'],
]);

type Changing<T> = { -readonly [Key in keyof T]: T[Key] };

/** Collects the coverage of one run. A copied world gets a copy, which keeps the points reached so far. */
export class CoverageWatch implements Listener, Watched {
  readonly world: World;
  readonly coverage: Coverage;
  readonly memory: Memory;
  /** @internal A second listener, which adds the cases of the protocol to the same coverage. */
  cases: CaseWatch;
  /** The message or client request that the next call into a node handles. */
  private message: Message | null = null;
  private request: ClientRequest | null = null;
  private call: Changing<Call> | null = null;
  /** A bound function instead of a closure, for the same reason as `World.reportViolation`. */
  readonly reach: (id: SituationId) => void;

  constructor(world: World, coverage = new Coverage(1), memory = new Memory()) {
    this.world = world;
    this.coverage = coverage;
    this.reach = coverage.reach.bind(coverage);
    this.memory = memory;
    this.cases = new CaseWatch(world, coverage);
  }

  faulted(_endpoint: Endpoint, code: string): void {
    const id = SITUATION_OF_FAULT.get(code);
    if (id !== undefined) this.reach(id);
    if (/^(cut|isolate|partition)\b/.test(code)) seeCut(this);
  }

  retired(server: Server, during: 'start' | 'apply' | 'recovery'): void {
    const { condition } = server;
    if (during === 'start') seeDamage(this, server);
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
    else seeHeld(this, packet);
  }

  lost(packet: Packet, reason: LossReason): void {
    if (reason === 'cut') seeCutOff(this, packet);
    else if (reason === 'down') this.reach('message-to-dead-node');
  }

  delivered(packet: Packet): void {
    const { world } = this;
    const { to } = packet;
    if (packet.kind === 'other') return;
    seeDelivery(this, packet);
    seeArrival(this, packet);
    const core = isClient(to) ? null : world.nodes[to].core;
    if (core !== null) {
      this.coverage.noteMessage(core.role.kind, packet.kind);
      if (packet.kind === 'client-request') this.request = packet;
      else if (packet.kind !== 'client-response') this.takeMessage(core, packet);
      return;
    }
    this.coverage.noteMessage('client', packet.kind);
    if (packet.kind === 'client-response') seeClientAnswer(this, packet);
  }

  private takeMessage(core: NodeView, message: Message): void {
    this.message = message;
    switch (message.kind) {
      case 'append-request':
        return seeEntries(this, core, message);
      case 'append-response':
        this.memory.answeredAt[message.from] = this.world.now;
        return seeAnswer(this, core, message);
      case 'snapshot-request':
        return seePiece(this, core, message);
      case 'read-request':
        return seeReadRequest(this, core);
      default:
        seeLateElection(this, core, message);
    }
  }

  called(server: Server, core: NodeView, before: Before): void {
    const { out } = this.world;
    const { message, request } = this;
    this.message = null;
    this.request = null;
    if (message === null && request === null && out.isEmpty && isUnchanged(before, core)) return;
    const call = this.callOf(server, core);
    call.message = message;
    call.request = request;
    // Detect role changes first, because the other detectors look up who led each term.
    seeRole(call);
    seeReplication(call);
    seeSnapshots(call);
    seeHalfVotes(call);
    seeReads(call);
    seeFullDisk(call);
    seeLoad(call);
    const { events } = out;
    for (let offset = 0; offset < events.count; offset++) seeEvent(call, events.items[offset]);
  }

  /** Fills in and returns the one shared call object, to avoid an allocation for every message. */
  private callOf(server: Server, core: NodeView): Changing<Call> {
    const { call } = this;
    if (call === null) {
      const { world, memory, reach } = this;
      const { before, out } = world;
      return (this.call = {
        world,
        server,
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
    call.server = server;
    call.core = core;
    return call;
  }

  crashing(server: Server): void {
    seeCrash(this, server);
  }

  started(server: Server, core: NodeView): void {
    seeDamage(this, server);
    seeStart(this, server, core);
  }

  written(_server: Server, core: NodeView, write: PendingWrite): void {
    seeWritten(this, core, write);
  }

  applied(_server: Server, entry: Entry, result: ApplyResult, hadEffect: boolean): void {
    seeApply(this, entry, result, hadEffect);
  }

  requestEnded(ended: Ended): void {
    seeEnd(this, ended);
  }

  copy(world: World): CoverageWatch {
    const copy = new CoverageWatch(world, this.coverage.copy(), this.memory.copy());
    copy.cases = new CaseWatch(world, copy.coverage, this.cases);
    return copy;
  }
}

function isUnchanged(before: Before, core: NodeView): boolean {
  return (
    before.role === core.role.kind &&
    before.term === core.currentTerm &&
    before.commitIndex === core.commitIndex
  );
}

function seeEvent(call: Call, event: CoreEvent): void {
  switch (event.kind) {
    case 'configuration-rolled-back':
    case 'learner-caught-up':
    case 'transfer-aborted':
      return call.reach(event.kind);
    case 'source-lost':
      return call.reach('peer-changes-source');
    case 'configuration-adopted':
      return seeAdoption(call, event.configuration);
    case 'log-compacted':
      return seeCompaction(call);
    case 'snapshot-taken':
      return seeSnapshotTaken(call);
    default:
      seeElectionEvent(call, event);
  }
}
