// Delivery of packets. The network may still drop or hold a packet on arrival; otherwise its receiver handles
// it. Every delivery is one event.

import { type Node, staleTicks } from '../../core/index.ts';
import { deliverToClient } from '../clients/simulated-clients.ts';
import { type Endpoint, isClient } from '../common/endpoint.ts';
import { hashPacket } from '../common/determinism/packet-hash.ts';
import type { OtherMessage, Packet } from '../common/packet.ts';
import { fastDeliverAppend } from '../host/fast-path.ts';
import { noteDeparture } from './outside-model.ts';
import { linkKey } from '../network/link.ts';
import type { LossReason } from '../network/network.ts';
import { isSelective } from '../network/packet-filter.ts';
import { isDuplicateFromBeforeCrash, reactionOfDownNode } from '../host/choices.ts';
import { learnNewIdentity, isForOldIdentity } from '../host/new-identity.ts';
import { countEvent } from '../host/node-events.ts';
import { afterCall, carryOutOutput } from '../host/output-handler.ts';
import { serveRequest } from '../host/request-handler.ts';
import { reportLoss, reportSnapshot } from '../host/send-reports.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from './world.ts';
import { noteResponseTo } from '../common/transfer-heartbeats.ts';

/** Delivers a packet, unless a cut, a clog, or a drop or hold rule stops it. Returns the packet's destination. */
export function deliver(world: World, packet: Packet, cause: number): Endpoint {
  world.counts.addEvent();
  world.setCause(cause);
  const { network } = world;
  const mayBeStopped =
    world.hooks.beforeEvent !== null || network.hasObstacles || world.parts.mayDrop;
  if (mayBeStopped && interceptPacket(world, packet, cause)) return packet.to;
  const { kind } = packet;
  if (world.isFast && (kind === 'append-request' || kind === 'append-response')) {
    const host = world.nodes[packet.to];
    const { core } = host;
    if (core !== null && acceptsAllPackets(world, host)) {
      fastDeliverAppend(world, host, core, packet);
      world.hooks.afterEvent?.();
      return host.id;
    }
  }
  giveToReceiver(world, packet, cause);
  return packet.to;
}

/** Whether a running node accepts packets from every sender. */
function acceptsAllPackets(world: World, { options, life }: SimulatedHost): boolean {
  return life.pausedSince < 0 && world.generation === 0 && options.memberAfterIndex === 0;
}

/** Drops or holds a packet if `beforeEvent`, a cut, a part, a clog or a rule catches it. Returns true if one did. */
function interceptPacket(world: World, packet: Packet, cause: number): boolean {
  const { network } = world;
  // Read the fields once: packets have many object shapes, which makes each property access slow in V8.
  const { from, to } = packet;
  if (world.hooks.beforeEvent?.(world.counts.eventOrdinal, packet) === false) {
    losePacket(world, packet, 'dropped');
  } else if (network.isCut(from, to)) {
    losePacket(world, packet, 'cut');
  } else if (world.parts.mayDrop && world.parts.all.some((part) => part.drops?.(packet))) {
    losePacket(world, packet, 'dropped');
  } else if (network.clogs.count > 0 && network.clogs.catch(linkKey(from, to), packet, cause)) {
    for (const listener of world.on.held) listener.held(packet, 'clogged');
  } else {
    const rule = network.catchBy(packet);
    if (rule === undefined) return false;
    if (rule.action === 'drop') losePacket(world, packet, 'dropped');
    else {
      network.held.push({ packet, cause });
      if (isSelective(rule.filter)) network.order?.loosen(packet);
      for (const listener of world.on.held) listener.held(packet, 'rule');
    }
  }
  return true;
}

/**
 * Gives a packet to its receiver, past any network fault. A paused node queues it, and a node that is down
 * loses it.
 */
export function giveToReceiver(world: World, packet: Packet, cause: number): void {
  const { kind, from, to } = packet;
  world.setCause(cause);
  if (isClient(to)) {
    noteDelivery(world, packet);
    if (kind === 'client-response') deliverToClient(world, packet);
  } else {
    const host = world.nodes[to];
    const { core } = host;
    if (host.life.pausedSince >= 0) {
      for (const listener of world.on.held) listener.held(packet, 'paused');
      host.transport.queue({ packet, cause });
      return;
    }
    if (world.network.hasDuplicated && isDuplicateFromBeforeCrash(world, host, packet)) {
      world.remark(
        'note',
        `a copy of a message ends with its connection, because ${host.name} has crashed since`,
      );
      return losePacket(world, packet, 'dropped');
    }
    if (core === null) {
      losePacket(world, packet, 'down');
      return;
    }
    if (kind === 'client-request' && world.clients.supervisor?.withdraws(packet.request) === true) {
      world.remark('note', 'the operator withdraws a late copy of a request that is over');
      return losePacket(world, packet, 'dropped');
    }
    if (!isClient(from) && dropIfWrongIdentity(world, host, packet)) return;
    if (world.network.order !== null && dropIfOutOfOrder(world, packet)) return;
    if (kind === 'client-request' && world.parts.stopsRequest(packet)) return;
    noteDelivery(world, packet);
    if (kind === 'other') stepWithOtherMessage(world, host, core, packet);
    else if (kind !== 'client-response') stepWithPacket(world, host, core, packet);
  }
  world.hooks.afterEvent?.();
}

/**
 * Drops a packet that the simulator has reordered by accident on a FIFO link, and returns whether it did.
 * That happens if the packet waited in one queue, and later packets in another. To the nodes, it looks like a
 * broken connection. Reordering that the test asked for is delivered.
 */
function dropIfOutOfOrder(world: World, packet: Packet): boolean {
  const turn = world.network.order?.arrive(packet);
  if (turn === 'overtaken') noteDeparture(world, 'reordering');
  else if (turn === 'stale') losePacket(world, packet, 'lost');
  return turn === 'stale';
}

function stepWithOtherMessage(
  world: World,
  host: SimulatedHost,
  core: Node,
  packet: OtherMessage,
): void {
  const step = { call: 'step', body: packet.body } as const;
  world.call(host, core, (out) => world.raft.library?.order(core, step, out, packet));
}

/** Steps a node with a message or a client's request, notifies the listeners, and carries out the output. */
function stepWithPacket(
  world: World,
  host: SimulatedHost,
  core: Node,
  packet: Exclude<Packet, { kind: 'client-response' | 'other' }>,
): void {
  const { before, on, out } = world;
  const { kind, from } = packet;
  if (kind !== 'client-request' && world.hooks.onArrival?.(packet) === true) return;
  const recorded = host.shipped?.recorded;
  // A `Host` replays its log in its first call, which must not look like obedience to a deposed leader.
  const isOfLeader = kind === 'append-request' || kind === 'snapshot-request';
  if (recorded?.hasReplayed === false && isOfLeader && packet.term < core.currentTerm) {
    world.call(host, core, () => recorded.replay());
    if (host.core !== core || world.halted) return;
  }
  const isAnswer = kind === 'append-response' || kind === 'snapshot-response';
  const peer = isAnswer ? from : -1;
  if (isAnswer || kind === 'vote-response') host.transport.noteAnswer(from, world.now);
  before.capture(core, peer);
  switch (kind) {
    case 'client-request':
    case 'read-request':
      for (const listener of on.requested) listener.requested(host, core, packet);
      if (packet.kind === 'read-request' || packet.ask.kind === 'read')
        countEvent(world, host, 'read-requested');
      if (packet.kind === 'client-request') serveRequest(world, host, core, packet);
      else world.raft.step(core, packet, out);
      break;
    case 'read-response':
      for (const listener of on.readReturned) listener.readReturned(host, packet);
      world.raft.step(core, packet, out);
      break;
    case 'fetch-response': {
      const earlier = staleTicks(core);
      world.raft.step(core, packet, out);
      if (core.role.kind === 'read-only' && core.role.source === from)
        world.checks.rules.fetched(host, core, packet, {
          before: earlier,
          after: staleTicks(core),
        });
      break;
    }
    case 'vote-request':
      for (const listener of on.voteRequested) listener.voteRequested(host, core, packet);
      world.raft.step(core, packet, out);
      for (const listener of on.voteConsidered) {
        listener.voteConsidered(host, core, packet, before);
      }
      break;
    case 'append-request':
    case 'snapshot-request': {
      const { term } = packet;
      reportSnapshot(world, packet, true);
      world.raft.step(core, packet, out);
      noteResponseTo(packet, out);
      for (let offset = 0; offset < on.heardLeader.length; offset++) {
        on.heardLeader[offset].heardLeader(host, core, term);
      }
      break;
    }
    case 'append-response':
    case 'snapshot-response': {
      const { term } = packet;
      world.raft.step(core, packet, out);
      for (let offset = 0; offset < on.answered.length; offset++) {
        on.answered[offset].answered(host, core, from, term, packet);
      }
      break;
    }
    default:
      world.raft.step(core, packet, out);
  }
  const isIgnored = out.isEmpty && (kind === 'vote-request' || kind === 'pre-vote-request');
  afterCall(world, host, core, peer);
  // The built-in Raft emits an event when it ignores a vote request, and carrying out that output completes
  // the due writes. Stored replay ids rely on the same order of events for a library.
  if (isIgnored && world.raft.library !== undefined) carryOutOutput(world, host, core);
}

/**
 * Drops a packet that crosses the generations of a disaster recovery, or that is meant for the old identity
 * of a wiped node. Returns whether the packet was dropped.
 */
function dropIfWrongIdentity(world: World, host: SimulatedHost, packet: Packet): boolean {
  if (
    world.generation > 0 &&
    world.nodes[packet.from].identity.generation !== host.identity.generation
  ) {
    losePacket(world, packet, 'refused');
    return true;
  }
  if (host.options.memberAfterIndex > 0 && isForOldIdentity(world, host, packet)) {
    losePacket(world, packet, 'down');
    return true;
  }
  learnNewIdentity(world, packet.from, host);
  return false;
}

/** Records a packet as lost, and reports the loss to its sender if the implementation wants to know. */
export function losePacket(world: World, packet: Packet, reason: LossReason): void {
  const reaction = reason === 'down' ? reactionOfDownNode(world, packet) : undefined;
  reportLoss(world, packet, reaction);
  world.network.lose(packet, linkKey(packet.from, packet.to), reason, world.now);
  world.noteDisturbance();
  for (const listener of world.on.lost) listener.lost(packet, reason, reaction === 'refusal');
}

function noteDelivery(world: World, packet: Packet): void {
  hashPacket(world.hash, world.now, packet);
  for (const listener of world.on.delivered) listener.delivered(packet);
}
