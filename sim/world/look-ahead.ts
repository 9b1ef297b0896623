// Predicts the next calls of each node, so that they can go to the adapter in one batch.
//
// A library runs in another process, where every call costs a round trip. Most of what nodes get in a tick is
// known when the tick begins, and nodes share no state, so the adapter can execute those calls ahead of time.
// The world still processes the outputs in its own order. If a guess was wrong, because another call comes
// first, the node is rebuilt from its calls before that guess. This changes no result, but it is so slow that
// protocol/guess-budget.ts limits the guesses.

import type { Node, NodeId } from '../../core/index.ts';
import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { Ahead, AheadPacket } from '../common/raft.ts';
import { drawBetween, type Salt } from '../common/determinism/random.ts';
import { linkKey } from '../network/link.ts';
import { matches } from '../network/packet-filter.ts';
import { isDurableBy, syncsAtOnce } from '../host/output-handler.ts';
import { isRunning, type RunningHost, type SimulatedHost } from '../node/simulated-host.ts';
import { isSnapshotDue } from '../host/snapshot-policy.ts';
import { ticksDue } from '../host/timers.ts';
import type { World } from './world.ts';

/** The upcoming events, from which the next calls are predicted. */
interface UpcomingEvents {
  /** Packets that are about to be delivered one after the other. */
  readonly due: readonly Packet[];
  /** Nodes whose clocks tick after the packets are delivered. */
  readonly ticking: readonly SimulatedHost[];
  /** Writes that are due by this tick are durable before the next packet arrives. */
  readonly writesUntil: number;
}

/** With more due packets than this, there is only one look-ahead. Repeating it would take quadratic time. */
const REPEATED_LOOK_AHEAD_PACKETS_MAX = 200;
/** The most entries that are searched for a membership change. */
const SCANNED_ENTRIES_MAX = 16;

/**
 * Lets the adapter execute the deliveries that are due in `tick` ahead of time, and the clock ticks too if
 * they come next. Returns how many packets to deliver before the next look-ahead.
 */
export function lookAheadAtDuePackets(world: World, tick: number, precedesClocks: boolean): number {
  const { network, shuffle, nodes } = world;
  const count = network.wheel.countDue(tick);
  if (count === 0) return 0;
  // Without latency, what nodes send now still arrives in this tick.
  const isAllKnown = network.latencyMin > 0;
  if (
    shuffle !== null &&
    (!isAllKnown || count > REPEATED_LOOK_AHEAD_PACKETS_MAX || network.order !== null)
  )
    return count;
  const listed = network.wheel.dueIn(tick);
  const due = shuffle === null ? listed : predictShuffledOrder(world, listed, shuffle.deliveries);
  const ticking = precedesClocks && isAllKnown && due.length === count ? nodes : [];
  return lookAhead(world, { due, ticking, writesUntil: tick });
}

/**
 * Lets the adapter execute the predictable calls ahead of time. Returns how many packets to deliver before
 * the next look-ahead.
 */
export function lookAhead(world: World, { due, ticking, writesUntil }: UpcomingEvents): number {
  const steps: Ahead[] = [];
  /** Nodes that may get an unpredictable call, so that none of their later calls is guessed. */
  const unpredictable: NodeId[] = [];
  /**
   * Nodes that get a message of the kind `other`. Their later calls are guessed, but enter their
   * agenda (protocol/agenda.ts) only at the next look-ahead.
   */
  const unlisted: NodeId[] = [];
  let untilLookAhead = due.length;
  for (let offset = 0; offset < due.length; offset++) {
    const packet = due[offset];
    const { to } = packet;
    if (isClient(to) || packet.kind === 'client-response') continue;
    const host = world.nodes[to];
    if (!isRunning(host) || !willReachNode(world, host, packet)) continue;
    if (unpredictable.includes(to) || unlisted.includes(to))
      untilLookAhead = Math.min(untilLookAhead, offset);
    if (unpredictable.includes(to)) continue;
    if (packet.kind === 'other') unlisted.push(to);
    if (isCallPredictable(world, packet)) {
      const isDurable = isDurableBy(world, host, writesUntil);
      const isLate = isDurable && writesUntil > world.now && !syncsAtOnce(world, host);
      const isInDoubt = isLate || world.network.order?.isBehind(packet) === true;
      const isLast = mayLeadToSnapshot(world, host.core, packet, steps.length);
      steps.push({ node: host.core, packet, isDurable, isInDoubt, isLast });
      if (mayHostCallInBetween(world, host)) unpredictable.push(to);
    } else unpredictable.push(to);
  }
  const clocks: Node[] = [];
  const writing: Node[] = [];
  for (const host of ticking) {
    const ticks = ticksDue(world, host);
    if (ticks === 0 || !isRunning(host) || unpredictable.includes(host.id)) continue;
    clocks.push(host.core);
    if (ticks === 1 && confirmsWriteNext(world, host)) writing.push(host.core);
  }
  if (steps.length + clocks.length > 0)
    world.raft.workAhead?.(steps, clocks, writing, isSafeToPredict(world, due));
  const looksAgain =
    untilLookAhead < due.length &&
    due.length <= REPEATED_LOOK_AHEAD_PACKETS_MAX &&
    !due.slice(untilLookAhead).some(isRead);
  return looksAgain ? untilLookAhead : due.length;
}

/** Lets the adapter run up to `count` ticks of a node in one batch, unless another call may come between them. */
export function lookAheadAtTicks(world: World, host: SimulatedHost, count: number): void {
  const { core, disk } = host;
  const { lostBodies } = host.transport;
  const isUndisturbed = disk.pending.length === 0 && lostBodies.length === 0;
  if (core !== null && isUndisturbed && world.hooks.beforeEvent === null)
    world.raft.library?.tickAhead?.(core, count);
}

/**
 * Whether predictions are safe: no hook of a test can act between two events, and no drop or hold rule can
 * expire.
 */
function isSafeToPredict(world: World, due: readonly Packet[]): boolean {
  const {
    network,
    hooks: { beforeEvent, afterEvent, isOnlyWatched },
  } = world;
  if (beforeEvent !== null || (afterEvent !== null && !isOnlyWatched)) return false;
  return !network.rules.some(
    ({ filter, remaining }) => remaining < due.length && due.some((one) => matches(filter, one)),
  );
}

/**
 * Predicts the order in which shuffled packets will be delivered. The list ends before a read, or where a
 * completed write may count as an event and so change the later draws.
 */
function predictShuffledOrder(world: World, due: readonly Packet[], salt: Salt): readonly Packet[] {
  const {
    now,
    counts: { eventOrdinal },
  } = world;
  const order = due.slice();
  for (let offset = 0; offset < order.length; offset++) {
    const last = order.length - offset - 1;
    const drawn = offset + drawBetween(salt, now, eventOrdinal + offset, 0, last);
    const packet = order[drawn];
    order[drawn] = order[offset];
    order[offset] = packet;
    if (isRead(packet)) return order.slice(0, offset);
    if (isClient(packet.to)) continue;
    const host = world.nodes[packet.to];
    const isPrompt = !syncsAtOnce(world, host) && isDurableBy(world, host, now);
    if (isPrompt || hasDueWrite(world, host)) return order.slice(0, offset + 1);
  }
  return order;
}

/** Whether a packet will reach the Raft node, given the current faults. */
function willReachNode({ network }: World, { isLive }: SimulatedHost, packet: Packet): boolean {
  if (!isLive || (network.hasObstacles && isBlockedByNetwork(network, packet))) return false;
  // The host answers a stale read without calling the node.
  return !(
    packet.kind === 'client-request' &&
    packet.ask.kind === 'read' &&
    packet.ask.manner === 'stale'
  );
}

function isBlockedByNetwork(network: World['network'], packet: Packet): boolean {
  const { from, to } = packet;
  if (network.isCut(from, to) || network.clogs.untilOf(linkKey(from, to)) !== undefined)
    return true;
  return network.rules.some(({ filter }) => matches(filter, packet));
}

/** Whether the call that a packet will cause can be predicted. */
function isCallPredictable(
  { nodes, generation, hooks: { onArrival } }: World,
  packet: AheadPacket,
): boolean {
  if (packet.kind === 'client-request') {
    return packet.ask.kind === 'command' || isRead(packet);
  }
  // After a disaster recovery, or if the receiver was wiped and added again, the packet may be dropped.
  const isOld = generation > 0 || nodes[packet.to].options.memberAfterIndex > 0;
  return onArrival === null && !isOld;
}

/**
 * Whether a packet is a client's read. A read gets its name when the look-ahead lists it, and pending reads
 * are rejected in the order of their names. Stored replay ids rely on that order, so reads are listed only in
 * the first look-ahead, and only if packets are not shuffled.
 */
function isRead(packet: Packet): boolean {
  return packet.kind === 'client-request' && packet.ask.kind === 'read';
}

/**
 * Whether the host may call its node between two packets, to confirm a write, take a snapshot or inject an
 * error.
 */
function mayHostCallInBetween(world: World, host: RunningHost): boolean {
  const { core, disk } = host;
  if (disk.failingSince >= 0) return true;
  return hasDueWrite(world, host) || isSnapshotDue(world, core, core.log.lastIndex);
}

/**
 * Whether a packet may commit entries that make the host take a snapshot. At most `others` proposals come
 * first.
 */
function mayLeadToSnapshot(world: World, core: Node, packet: AheadPacket, others: number): boolean {
  const { log, lastApplied, snapshot } = core;
  const isAppend = packet.kind === 'append-request';
  const reach = isAppend
    ? packet.leaderCommit
    : log.lastIndex + (isClient(packet.from) ? others + 1 : 0);
  if (reach <= lastApplied) return false;
  if (isSnapshotDue(world, core, reach)) return true;
  if (snapshot === null || world.raft.about.membersCountOn !== 'apply') return false;
  // A host takes a snapshot when a member is added, and any entry that is not inspected here may add one.
  if (reach > lastApplied + SCANNED_ENTRIES_MAX || (isAppend && reach > log.lastIndex)) return true;
  for (let index = lastApplied + 1; index <= reach; index++)
    if (log.entryAt(index)?.kind === 'configuration') return true;
  return false;
}

function hasDueWrite({ now }: World, { disk: { pending, fullSince } }: SimulatedHost): boolean {
  return pending.length > 0 && pending[0].due <= now && fullSince < 0;
}

/** Whether the first call after a node's tick will be the confirmation of a durable write. */
function confirmsWriteNext(world: World, host: SimulatedHost): boolean {
  const { disk } = host;
  const { crashesBeforeSync } = host.life;
  const mayFail = crashesBeforeSync || disk.failsNextSync || disk.failingSince >= 0;
  return hasDueWrite(world, host) && !mayFail && host.transport.lostBodies.length === 0;
}
