// A fast path for the events that make up most of a run: timers, AppendEntries and their responses. It is
// used for the built-in Raft, if only the checks listen to these events. The checks get every event that the
// general path (deliver.ts, timers.ts and output-handler.ts) would raise, and anything unusual
// falls back to that path. A traced run always takes the general path, and must reach the same hash.
//
// Why this copy stays: in `npm run bench -- replication`, the general path takes 1.3 to 1.4 times as long. With
// its rare cases moved out of line, an early exit for idle calls, and direct calls of the checks, it still takes
// 1.10 to 1.16 times as long. Getting closer needs code for each kind of message and for the checks as the
// only listener, which is this file again.

import type { AppendRequest, AppendResponse, Node, NodeId, Output } from '../../core/index.ts';
import { hashAppendRequest, hashAppendResponse } from '../common/determinism/packet-hash.ts';
import { CORE } from '../common/raft.ts';
import type { Events } from '../state/listener.ts';
import { dispatch, send } from './send.ts';
import { noteTruncation } from './node-events.ts';
import {
  afterCall,
  applyCommitted,
  carryOutOutput,
  firstChange,
  hashState,
  positionOf,
  syncsAtOnce,
} from './output-handler.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { snapshotByPolicy } from './snapshot-policy.ts';
import { afterTimer, nextElectionTimeout } from './timers.ts';
import type { HostWorld } from './host-world.ts';

/** The events that this file raises. Any other listener to one of them turns the fast path off. */
const FAST_PATH_EVENTS: readonly (keyof Events)[] = [
  'timerDue',
  'delivered',
  'heardLeader',
  'answered',
  'called',
  'advanced',
  'changed',
  'synced',
  'sent',
];

/** Whether the functions of this file may run in a world. */
export function allowsFastPath({ raft, on, checks }: HostWorld): boolean {
  return (
    raft === CORE &&
    FAST_PATH_EVENTS.every((event) => on[event].every((listener) => listener === checks))
  );
}

/** Gives a node one tick of its own clock. No tick is skipped, because the node's timer is under test too. */
export function fastTick(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { before, checks, out } = world;
  checks.timerDue(host);
  before.capture(core, -1);
  CORE.tick(core, nextElectionTimeout(host, core), out);
  if (!before.hasSameRole(core)) afterTimer(world, host, core);
  else if (!out.isEmpty || !before.hasSameLog(core)) fastAfterCall(world, host, core, -1);
}

/**
 * Steps a node with an AppendEntries request or response. Both cases share one function on purpose: V8 would
 * inline two small functions into their caller, instead of inlining the many that they call.
 */
export function fastDeliverAppend(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  message: AppendRequest | AppendResponse,
): void {
  const { before, checks, out, now } = world;
  const { term } = message;
  let peer = -1;
  if (message.kind === 'append-request') {
    hashAppendRequest(world.hash, now, message);
    // Of the checks' fact trackers, only `causes` needs to see an AppendEntries reach the built-in Raft.
    checks.checker.causes.deliveredAppend(message, host);
  } else {
    peer = message.from;
    hashAppendResponse(world.hash, now, message);
    if (term > core.currentTerm) checks.leasePromises.delivered(message, world.nodes);
  }
  if (checks.rules.hearsEveryMessage) checks.rules.delivered(message);
  if (peer >= 0) host.transport.noteAnswer(peer, now);
  before.capture(core, peer);
  CORE.step(core, message, out);
  if (message.kind === 'append-request') checks.heardLeader(host, core, term);
  else checks.answered(host, core, peer, term, message);
  if (!before.hasSameRole(core)) afterCall(world, host, core, peer);
  else if (peer < 0 || !out.isEmpty || !before.hasSameLog(core))
    fastAfterCall(world, host, core, peer);
  else checks.progressed(host, core, before, peer);
}

/** Handles the effects of a call that delivered no peer's response, on the fast path if possible. */
export function endCall(world: HostWorld, host: SimulatedHost, core: Node): void {
  const isOrdinary =
    world.isFast &&
    world.counts.eventOrdinal <= world.counts.eventsMax &&
    world.before.hasSameRole(core);
  if (isOrdinary) fastAfterCall(world, host, core, -1);
  else afterCall(world, host, core, -1);
}

/** The fast version of `afterCall`, for a call that changed at most the log and the commitIndex. */
function fastAfterCall(world: HostWorld, host: SimulatedHost, core: Node, peer: NodeId): void {
  const { before, checks, out } = world;
  if (out.install !== null) return afterCall(world, host, core, peer);

  const changedFrom = firstChange(before, core, out.write.fromIndex);
  if (changedFrom > 0 && changedFrom <= before.lastIndex) noteTruncation(world, host, changedFrom);
  const hasCommitted = core.commitIndex !== before.commitIndex;
  if (hasCommitted) {
    hashState(world, host, core);
    checks.advanced(host, core, before);
  }
  if (hasCommitted || changedFrom > 0 || peer >= 0)
    checks.changed(host, core, before, changedFrom, peer);

  const writes = out.write.needed;
  if (!writes && out.messages.count === 0 && out.isEmpty) return;
  const waits = writes ? !syncsAtOnce(world, host) : host.disk.pending.length > 0;
  if (waits || out.reads.count > 0 || out.events.count > 0)
    return carryOutOutput(world, host, core);
  if (writes) {
    host.disk.syncNow(core, out.write);
    checks.synced(host, core);
  }
  if (out.messages.count > 0) sendAll(world, host, out.messages);
  if (out.messagesAfterWrite.count > 0) sendAll(world, host, out.messagesAfterWrite);
  if (out.committed.count > 0 || host.applier.isSlow) applyCommitted(world, host, core);
  out.clear();
  if (world.halted || host.core !== core) return;
  if (writes) confirmWrite(world, host, core);
  if (world.settings.snapshotEvery > 0 && host.core === core) snapshotByPolicy(world, host, core);
}

function confirmWrite(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { before, out } = world;
  before.capture(core, -1);
  CORE.acknowledgeWrite(core, positionOf(core), out);
  const isUnchanged = out.isEmpty && before.hasSameRole(core) && before.hasSameLog(core);
  if (!isUnchanged) afterCall(world, host, core, -1);
}

/** Sends a node's messages as `send` does, with a shortcut for AppendEntries requests and responses. */
function sendAll(
  world: HostWorld,
  host: SimulatedHost,
  { items, count }: Output['messages'],
): void {
  for (let offset = 0; offset < count; offset++) {
    const message = items[offset];
    const { kind } = message;
    if (kind === 'append-request') sendRequest(world, host, message);
    else if (kind === 'append-response') sendResponse(world, host, message);
    else send(world, message);
  }
}

function sendRequest(world: HostWorld, host: SimulatedHost, request: AppendRequest): void {
  if (request.id === 0) request.id = world.counts.nextMessageId();
  world.checks.sentRequest(host, request);
  dispatch(world, request, request.from, request.to);
}

function sendResponse(world: HostWorld, host: SimulatedHost, response: AppendResponse): void {
  if (response.id === 0) response.id = world.counts.nextMessageId();
  world.checks.sentResponse(host, response);
  dispatch(world, response, response.from, response.to);
}
