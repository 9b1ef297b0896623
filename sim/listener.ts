// What happens in a world, as events. The world reports each once; coverage, the trace and the checks
// listen. To watch one more thing, write a listener and pass it to `World.listen`.

import type { Client, Ended } from '../core/client/index.ts';
import type {
  CoreEvent,
  Entry,
  LogIndex,
  Node,
  NodeId,
  Options,
  Output,
  RequestId,
  Snapshot,
  Term,
  TimeoutNow,
  VoteRequest,
} from '../core/index.ts';
import type { Endpoint } from './common/endpoint.ts';
import type { Gap, GapReason } from './common/findings/gaps.ts';
import type { Implementation } from './common/declared/implementation.ts';
import type { Packet } from './common/packet.ts';
import type { PropertyId } from './common/findings/properties.ts';
import type { ReportViolation, Violation } from './common/findings/violation.ts';
import type { LossReason, Network, Sending } from './network/network.ts';
import type { Before } from './server/before.ts';
import type { PendingWrite } from './server/disk.ts';
import type { PendingRead, RunningServer, Server } from './server/server.ts';
import type { ApplyResult } from './server/state-machine.ts';

/** What a peer answers its leader. */
export type PeerResponse = Extract<Packet, { kind: 'append-response' | 'snapshot-response' }>;
/** What a node must answer for a client. */
export type Request = Extract<Packet, { kind: 'client-request' | 'read-request' }>;

/** The events of a world. */
export interface Events {
  /** There is one more node, which has never run. */
  nodeAdded(id: NodeId): void;
  /** A node runs, with what its disk held. */
  started(server: Server, core: Node): void;
  /** A node comes back without its disk, as if nothing had happened. */
  rejoinedUnsafely(server: Server): void;
  /** A node is about to crash. */
  crashing(server: Server): void;
  /** A node will not run until something about it changes; its condition says what. `during`: what showed that. */
  retired(server: Server, during: 'start' | 'apply' | 'recovery'): void;
  /** `voters` are about to start a new generation from the disk of `source`, which is one of them. */
  recovered(source: Server, voters: readonly NodeId[]): void;

  /** The scenario, an operator or a disk did something. `code` begins with a word for it and never changes. */
  faulted(endpoint: Endpoint, code: string, text: string): void;
  /** The options of a node changed. */
  optionsChanged(server: Server, before: Options): void;
  /** A node's clock is about to move by one tick while all others stand still. */
  hurried(server: Server): void;
  /** Something to tell people; with a `phase`, a check of something else begins. */
  remarked(kind: 'note' | 'phase', text: string): void;
  /** A property does not hold. */
  violated(violation: Violation): void;

  /** A packet leaves its sender. */
  sent(packet: Packet): void;
  /** A leader tells another node to campaign in its place. */
  handedOver(order: TimeoutNow): void;
  /** The network does not simply let a packet arrive. */
  diverted(packet: Packet, sending: Exclude<Sending, 'once'>): void;
  /** A packet waits where it should arrive. */
  held(packet: Packet, why: 'clogged' | 'rule' | 'paused'): void;
  /** A packet is lost where it should arrive. */
  lost(packet: Packet, reason: LossReason, isRefused?: boolean): void;
  /** A packet arrives, and its receiver is about to take it. */
  delivered(packet: Packet): void;

  /** A node's clock moved, and its timer is about to. */
  timerDue(server: Server): void;
  /** The timer changed the role of its node. */
  timedOut(server: Server): void;
  /** A node is about to read a request for its vote. */
  voteRequested(server: Server, core: Node, request: VoteRequest): void;
  /** A node read a request for its vote. */
  voteConsidered(server: Server, core: Node, request: VoteRequest, before: Before): void;
  /** A node took entries, a heartbeat or a snapshot from the leader of a term. */
  heardLeader(server: Server, core: Node, term: Term): void;
  /** A node took another node's answer to such a message. */
  answered(server: Server, core: Node, by: NodeId, term: Term, response: PeerResponse): void;
  /** A node is about to take a client's request, or a read that another node forwards. */
  requested(server: Server, core: Node, request: Request): void;
  /** A node is about to take the response to a read that it forwarded. */
  readReturned(server: Server, by: NodeId, request: RequestId): void;
  /** A client asks a node for a read by lease. */
  leaseUsed(server: Server): void;
  /** A node was called by anything. What it wants done is still to be carried out, also in the next two events. */
  called(server: Server, core: Node, before: Before): void;
  /** The call replaced the log by a snapshot. */
  installed(server: Server, core: Node, snapshot: Snapshot, before: Before): void;
  /** The call changed the term, the vote, the role or the commitIndex. */
  advanced(server: Server, core: Node, before: Before): void;
  /**
   * The call may have changed something that a property depends on. `changedFrom`: the first index
   * of the log that is new; 0 for none. `peer`: whose answer the node took; -1 for none.
   */
  changed(server: Server, core: Node, before: Before, changedFrom: LogIndex, peer: NodeId): void;
  /** A node says what happened inside it. */
  coreEvent(server: Server, event: CoreEvent): void;
  /** A library logged a line, described its state, or changed an own value. Foreign text, which no check reads. */
  said(server: Server, kind: 'log' | 'view' | 'own', text: string): void;

  /** A write began that takes time. */
  writing(server: Server, core: Node, write: PendingWrite): void;
  /** A write became durable at once. `fromIndex`: where the log continues in it; 0 leaves the log alone. */
  synced(server: Server, core: Node, fromIndex: LogIndex): void;
  /** A write that took time became durable. */
  written(server: Server, core: Node, write: PendingWrite): void;
  /** A write failed, and its node is about to crash. */
  writeFailed(server: Server): void;
  /** A node took a snapshot of `state`, the text of its state machine. */
  snapshotTaken(server: Server, core: Node, snapshot: Snapshot, state: string): void;
  /** A state machine is about to parse a snapshot, from the disk or from another node. */
  restoring(server: Server, snapshot: Snapshot): void;
  /** A node is about to apply an entry. */
  applying(server: Server, core: Node, entry: Entry): void;
  /** A node applied an entry. `hadEffect`: its state machine did what the entry says. */
  applied(server: Server, entry: Entry, result: ApplyResult, hadEffect: boolean): void;
  /** A node may answer a read, once it has applied the read's index. */
  readAllowed(server: Server, read: PendingRead): void;

  /** A client sends a request for the first time. */
  requestSent(client: number): void;
  /** A client's request has its outcome. */
  requestEnded(ended: Ended): void;
  /** The end of a tick of the world. */
  tickEnded(): void;
}

/** Hears of the events it has a method for. It may report violations, and changes nothing else about the run. */
export interface Listener extends Partial<Events> {
  /** The listener of a copied world, which knows what this one knows; null when the copy needs none. */
  copy(world: WorldView): Listener | null;
}

/** What listeners can see of a world. */
export interface WorldView {
  readonly now: number;
  /** What all nodes run. */
  readonly raft: { readonly about: Implementation };
  readonly nodes: readonly Server[];
  /** Counts recoveries. */
  readonly generation: number;
  /** The trace event that what happens now is due to; -1 for none. */
  cause: number;
  readonly network: Network;
  /** By number. */
  readonly clients: ReadonlyMap<number, Client>;
  /** A node before the last call, and what that call wants done. */
  readonly before: Before;
  readonly out: Output;
  readonly checker: { readonly committedIndex: LogIndex };
  /** The live leader of the highest term, if there is one. */
  leader(): RunningServer | undefined;
  readonly reportViolation: ReportViolation;
  /** Stops checking a property, and says why in the report. */
  suspend(property: PropertyId, why: string, reason?: GapReason): void;
  /** Notes something that is not tested. */
  noteGap?(gap: Gap): void;
  /** Adds a remark to the report, unless it has one about the same thing. */
  note(what: string, why: string): void;
}

/** By event: the listeners that have a method for it. Loops that run for every message count, which is faster. */
export type Audience = { readonly [Event in keyof Events]: readonly Pick<Events, Event>[] };

/** Sorts listeners by the events they hear; their order stays. */
export function audienceOf(listeners: readonly (Partial<Events> | null)[]): Audience {
  const audience = emptyAudience();
  for (const listener of listeners) {
    if (listener !== null) for (const event of eventsOf(listener)) audience[event].push(listener);
  }
  return audience as Audience;
}

const eventsByClass = new Map<unknown, readonly (keyof Events)[]>();

/** The events that a listener has a method for. */
function eventsOf(listener: Partial<Events>): readonly (keyof Events)[] {
  const known = eventsByClass.get(listener.constructor);
  if (known !== undefined) return known;
  const all = Object.keys(emptyAudience()) as (keyof Events)[];
  const events = all.filter((event) => listener[event] !== undefined);
  const areInherited =
    listener.constructor !== Object && !all.some((event) => Object.hasOwn(listener, event));
  if (areInherited) eventsByClass.set(listener.constructor, events);
  return events;
}

function emptyAudience(): Record<keyof Events, Partial<Events>[]> {
  // A literal: the engine finds its lists faster than those of an object that is put together from
  // names.
  return {
    nodeAdded: [],
    started: [],
    rejoinedUnsafely: [],
    crashing: [],
    retired: [],
    recovered: [],
    faulted: [],
    optionsChanged: [],
    hurried: [],
    remarked: [],
    violated: [],
    sent: [],
    handedOver: [],
    diverted: [],
    held: [],
    lost: [],
    delivered: [],
    timerDue: [],
    timedOut: [],
    voteRequested: [],
    voteConsidered: [],
    heardLeader: [],
    answered: [],
    requested: [],
    readReturned: [],
    leaseUsed: [],
    called: [],
    installed: [],
    advanced: [],
    changed: [],
    coreEvent: [],
    said: [],
    writing: [],
    synced: [],
    written: [],
    writeFailed: [],
    snapshotTaken: [],
    restoring: [],
    applying: [],
    applied: [],
    readAllowed: [],
    requestSent: [],
    requestEnded: [],
    tickEnded: [],
  };
}
