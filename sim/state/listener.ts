// The events that a world raises. Coverage, the trace and the checks listen to them. To observe something
// else, write a listener and pass it to `World.listen`.

import type { Ended } from '../../core/client/index.ts';
import type {
  CoreEvent,
  Entry,
  LogIndex,
  Node,
  NodeId,
  Options,
  Snapshot,
  Term,
  TimeoutNow,
  VoteRequest,
} from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Packet, ReadResponsePacket } from '../common/packet.ts';
import type { Violation } from '../common/findings/violation.ts';
import type { LossReason, Sending } from '../network/network.ts';
import type { Before } from '../node/before.ts';
import type { PendingWrite } from '../node/disk.ts';
import type { PendingRead } from '../node/pending-requests.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import type { WorldView, HostView } from './view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** A response to AppendEntries or InstallSnapshot. */
export type PeerResponse = Extract<Packet, { kind: 'append-response' | 'snapshot-response' }>;
/** A client's request, or a read that another node forwards for a client. */
export type ClientOrReadRequest = Extract<Packet, { kind: 'client-request' | 'read-request' }>;

/** The events of a world. */
export interface Events {
  /** The world has made room for a new node, which has not started yet. */
  nodeAdded(id: NodeId): void;
  /** A node has started or restarted from its disk. */
  started(host: HostView, core: ReadOnly<Node>): void;
  /** A wiped node restarts under its old identity with an empty disk (`unsafeRejoin`). */
  rejoinedUnsafely(host: HostView): void;
  /** A node is about to crash. */
  crashing(host: HostView): void;
  /**
   * A node is out of service as wiped, corrupt or fenced; see `ProcessLife.condition`. `during`: when that was
   * decided.
   */
  retired(host: HostView, during: 'start' | 'apply' | 'recovery'): void;
  /**
   * A disaster recovery is about to restart `voters` as a new generation. `source` is the voter whose log
   * counts.
   */
  recovered(source: HostView, voters: readonly NodeId[]): void;

  /**
   * A fault or an operator's action happened. `code` is its stable name with arguments, and `text` is for
   * people.
   */
  faulted(endpoint: Endpoint, code: string, text: string): void;
  /** The options of a node changed. */
  optionsChanged(host: HostView, before: ReadOnly<Options>): void;
  /** A node's clock is about to move by one tick while all others stand still. */
  hurried(host: HostView): void;
  /**
   * A line of commentary for the trace. The kind `phase` marks the start of a new phase, such as the final
   * check.
   */
  remarked(kind: 'note' | 'phase', text: string): void;
  /** A property does not hold. */
  violated(violation: Violation): void;

  /** A packet leaves its sender. */
  sent(packet: Readonly<Packet>): void;
  /** A leader sends TimeoutNow to transfer its leadership. */
  handedOver(order: Readonly<TimeoutNow>): void;
  /** The network has dropped or duplicated a packet as it was sent. */
  diverted(packet: Readonly<Packet>, sending: Exclude<Sending, 'once' | 'delayed'>): void;
  /** A packet has reached the end of its link, and is held back there. */
  held(packet: Readonly<Packet>, why: 'clogged' | 'rule' | 'paused'): void;
  /** A packet is dropped on arrival. `isRefused`: its sender sees a refused connection. */
  lost(packet: Readonly<Packet>, reason: LossReason, isRefused?: boolean): void;
  /** A packet arrives, and its receiver is about to take it. */
  delivered(packet: Readonly<Packet>): void;

  /** A node is about to get one tick of its own clock. */
  timerDue(host: HostView): void;
  /** A tick of a node's clock has changed the node's role, as an election timeout does. */
  timedOut(host: HostView): void;
  /** A node is about to handle a RequestVote. */
  voteRequested(host: HostView, core: ReadOnly<Node>, request: Readonly<VoteRequest>): void;
  /** A node has handled a RequestVote. */
  voteConsidered(
    host: HostView,
    core: ReadOnly<Node>,
    request: Readonly<VoteRequest>,
    before: ReadOnly<Before>,
  ): void;
  /** A node has handled an AppendEntries or an InstallSnapshot from the leader of `term`. */
  heardLeader(host: HostView, core: ReadOnly<Node>, term: Term): void;
  /** A node has handled a response of the peer `by` to AppendEntries or InstallSnapshot. */
  answered(
    host: HostView,
    core: ReadOnly<Node>,
    by: NodeId,
    term: Term,
    response: Readonly<PeerResponse>,
  ): void;
  /** A node is about to take a client's request, or a read that another node forwards. */
  requested(host: HostView, core: ReadOnly<Node>, request: Readonly<ClientOrReadRequest>): void;
  /** A node is about to take the response to a read that it forwarded. */
  readReturned(host: HostView, response: ReadResponsePacket): void;
  /** A client asks a node for a lease read. */
  leaseUsed(host: HostView): void;
  /**
   * A call into a node has returned. Its output is not carried out yet, nor is it in `installed` and
   * `advanced`.
   */
  called(host: HostView, core: ReadOnly<Node>, before: ReadOnly<Before>): void;
  /** The call replaced the log by a snapshot. */
  installed(
    host: HostView,
    core: ReadOnly<Node>,
    snapshot: Snapshot,
    before: ReadOnly<Before>,
  ): void;
  /** The call changed the term, the vote, the role or the commitIndex. */
  advanced(host: HostView, core: ReadOnly<Node>, before: ReadOnly<Before>): void;
  /**
   * The call may have changed something that a property depends on. `changedFrom`: the first index of the log
   * that is new; 0 for none. `peer`: the sender of the response that the node handled; -1 for none.
   */
  changed(
    host: HostView,
    core: ReadOnly<Node>,
    before: ReadOnly<Before>,
    changedFrom: LogIndex,
    peer: NodeId,
  ): void;
  /** A node reports an internal event, such as a rejected vote or a step-down. */
  coreEvent(host: HostView, event: CoreEvent): void;
  /**
   * A library has logged a line, described its state, or changed a library-specific value. No check reads the
   * text.
   */
  said(host: HostView, kind: 'log' | 'view' | 'own', text: string): void;

  /** A disk write has begun, and will become durable later. */
  writing(host: HostView, core: ReadOnly<Node>, write: ReadOnly<PendingWrite>): void;
  /** A disk write became durable at once. `fromIndex`: the first log index that it wrote; 0 for none. */
  synced(host: HostView, core: ReadOnly<Node>, fromIndex: LogIndex): void;
  /** A pending disk write became durable. */
  written(host: HostView, core: ReadOnly<Node>, write: ReadOnly<PendingWrite>): void;
  /** A write failed, and its node is about to crash. */
  writeFailed(host: HostView): void;
  /** A node took a snapshot of `state`, the text of its state machine. */
  snapshotTaken(host: HostView, core: ReadOnly<Node>, snapshot: Snapshot, state: string): void;
  /** A state machine is about to parse a snapshot, from the disk or from another node. */
  restoring(host: HostView, snapshot: Snapshot): void;
  /** A node is about to apply an entry. */
  applying(host: HostView, core: ReadOnly<Node>, entry: Entry): void;
  /** A node applied an entry. `hadEffect`: the command took effect, unlike a no-op or a duplicate. */
  applied(host: HostView, entry: Entry, result: ApplyResult, hadEffect: boolean): void;
  /** A node may answer a read, once it has applied the read's index. */
  readAllowed(host: HostView, read: ReadOnly<PendingRead>): void;

  /** A client sends a request for the first time. */
  requestSent(client: number): void;
  /** A client's request has its outcome. */
  requestEnded(ended: Ended): void;
  /** The end of a tick of the world. */
  tickEnded(): void;
}

/** `Events` as properties, whose parameters the compiler checks strictly: a handler cannot ask for more than a view. */
export type EventHandlers = {
  readonly [Event in keyof Events]?: (...details: Parameters<Events[Event]>) => void;
};

/**
 * Gets the events for which it has a method. A listener may report violations, but must not otherwise affect
 * the run. `View` is what it sees of a world.
 */
export interface Listener<View = WorldView> extends EventHandlers {
  /**
   * Returns a listener with the same state for a copy of the world, or null if the copy needs none. It is a
   * property, because the compiler would let a method ask for the whole world.
   */
  readonly copy: (world: View) => Listener<View> | null;
}

/**
 * For each event, the listeners that have a method for it. Hot paths loop over them by index, which is
 * faster.
 */
export type ListenersByEvent = { readonly [Event in keyof Events]: readonly Pick<Events, Event>[] };

/** Groups listeners by the events that they handle, and keeps their order. */
export function groupListenersByEvent(
  listeners: readonly (EventHandlers | null)[],
): ListenersByEvent {
  const audience = emptyListenerLists();
  for (const listener of listeners) {
    if (listener !== null) for (const event of eventsOf(listener)) audience[event].push(listener);
  }
  return audience as ListenersByEvent;
}

const eventsByClass = new Map<unknown, readonly (keyof Events)[]>();

/** The events that a listener has a method for. */
function eventsOf(listener: EventHandlers): readonly (keyof Events)[] {
  const known = eventsByClass.get(listener.constructor);
  if (known !== undefined) return known;
  const all = Object.keys(emptyListenerLists()) as (keyof Events)[];
  const events = all.filter((event) => listener[event] !== undefined);
  const areInherited =
    listener.constructor !== Object && !all.some((event) => Object.hasOwn(listener, event));
  if (areInherited) eventsByClass.set(listener.constructor, events);
  return events;
}

function emptyListenerLists(): Record<keyof Events, EventHandlers[]> {
  // V8 reads the fields of a literal faster than those of an object that is built from a list of names.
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
