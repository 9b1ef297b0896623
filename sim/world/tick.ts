// One tick of the world. Its order is: restarts, due deliveries, timers, disk writes, lagging state machines,
// shutdowns, clients, and the parts that act, such as operators and chaos. Packets arrive first in, first out, unless the test shuffles
// deliveries and timers.

import { tickClients } from '../clients/simulated-clients.ts';
import { deliver } from './deliver.ts';
import { checkTraffic, raiseEventLimit } from '../host/bounds.ts';
import { completeDueWrites } from '../host/output-handler.ts';
import { startNode } from '../host/lifecycle.ts';
import { favourInStep } from './favour.ts';
import { tickLoad } from '../clients/load.ts';
import { advanceShutdown } from '../host/shutdown.ts';
import { lookAhead, lookAheadAtDuePackets } from './look-ahead.ts';
import { drawBetween, type Salt } from '../common/determinism/random.ts';
import { fastTick } from '../host/fast-path.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { tickApplier } from '../host/slow-apply.ts';
import { stepNodeClock, tickNodeClock } from '../host/timers.ts';
import type { World } from './world.ts';
import { runTurns, type Part } from '../state/part.ts';
import { busyClientsOf } from '../state/strain.ts';

export function runTick(world: World): void {
  const { nodes, now, network } = world;
  const { wheel } = network;
  for (let id = 0; id < nodes.length; id++) {
    if (nodes[id].life.restartAt === now && nodes[id].core === null) startNode(world, nodes[id]);
  }
  // A packet that was sent with zero latency between two ticks is still in the previous tick's slot.
  if (wheel.countDue(now - 1) > 0) deliverDue(world, now - 1);
  if (network.clogs.count > 0) endClogs(world);
  if (wheel.countDue(now) > 0) deliverDue(world, now, true);
  if (world.raft.workAhead !== null)
    lookAhead(world, { due: [], ticking: nodes, writesUntil: now });
  tickClocks(world);
  for (let id = 0; id < nodes.length; id++) {
    if (nodes[id].disk.pending.length > 0) completeDueWrites(world, nodes[id], now);
    if (nodes[id].applier.lag !== null) tickApplier(world, nodes[id]);
    if (nodes[id].life.shutdown !== null) advanceShutdown(world, nodes[id]);
  }
  if (wheel.countDue(now) > 0) deliverDue(world, now);
  if (world.clients.size > 0 && !world.halted) tickClients(world);
  if (busyClientsOf(world) > 0 && !world.halted) tickLoad(world);
  if (world.parts.mayAct) runTurns(world);
  if (wheel.countDue(now) > 0) deliverDue(world, now);
  for (
    let step = world.raft.about.stepsPerTick ?? 1;
    step > 1 && !skipsRemainingSteps(world);
    step--
  )
    runExtraStep(world);
  for (const listener of world.on.tickEnded) if (!world.halted) listener.tickEnded();
  if (!world.halted) checkTraffic(world);
}

/** The condition that the test waits for during the next tick. */
export class Awaited implements Part {
  condition: ((world: World) => boolean) | null = null;

  set(condition: Awaited['condition']): void {
    this.condition = condition;
  }

  copy(): Awaited {
    return Object.assign(new Awaited(), this);
  }
}

/**
 * Whether to skip the remaining steps of a tick. They are skipped once the test's wait is over, so that the
 * next statement sees the awaited state.
 */
function skipsRemainingSteps(world: World): boolean {
  const isElected = world.nodes.some(({ state, clock }) => clock.isFavoured && state === 'leader');
  return world.halted || isElected || world.findPart(Awaited)?.condition?.(world) === true;
}

/** Runs one extra step of a tick that has several (`stepsPerTick`). Packets due in the next tick arrive now. */
function runExtraStep(world: World): void {
  const { nodes, now } = world;
  const { wheel } = world.network;
  favourInStep(world);
  for (let packet; (packet = wheel.takeDue(now + 1));) wheel.put(packet, wheel.cause, now, now);
  deliverDue(world, now, true);
  lookAhead(world, { due: [], ticking: nodes, writesUntil: now });
  tickClocks(world);
  for (const host of nodes) if (host.disk.pending.length > 0) completeDueWrites(world, host, now);
  deliverDue(world, now);
}

/** Moves every clock by one step of the world. */
function tickClocks(world: World): void {
  const { nodes, now } = world;
  const order = world.shuffle?.orderOfTimers(nodes.length, now);
  for (let place = 0; place < (order ?? nodes).length; place++) {
    const host = nodes[order === undefined ? place : order[place]];
    if (!host.isLive || world.halted) continue;
    const { clock } = host;
    if (!clock.advance(now)) continue;
    while (host.isLive && !world.halted && clock.takeDueStep()) runTimer(world, host);
  }
}

/** Moves a node by one step of its own clock, which is one event. Nothing happens when it is down. */
export function runTimer(world: World, host: SimulatedHost): void {
  const { core } = host;
  if (core === null) return;
  world.counts.addEvent();
  world.hooks.beforeEvent?.(world.counts.eventOrdinal, null);
  // The hook `beforeEvent` may have crashed the node.
  if (host.core !== core) return;
  world.setCause(-1);
  if (!host.clock.countStep(world.raft.about.stepsPerTick ?? 1)) {
    stepNodeClock(world, host, core);
    return world.hooks.afterEvent?.();
  }
  if (world.isFast && world.counts.eventOrdinal <= world.counts.eventsMax)
    fastTick(world, host, core);
  else tickNodeClock(world, host, core);
  world.hooks.afterEvent?.();
}

/**
 * Delivers the packets that are due in `tick`. `precedesClocks`: whether the nodes' clocks tick right
 * afterwards.
 */
function deliverDue(world: World, tick: number, precedesClocks = false): void {
  const { wheel } = world.network;
  const looksAhead = world.raft.workAhead !== null;
  /** Packets to deliver before the next look-ahead. */
  let untilLookAhead = 0;
  while (!world.halted) {
    if (looksAhead && untilLookAhead <= 0)
      untilLookAhead = lookAheadAtDuePackets(world, tick, precedesClocks);
    untilLookAhead -= 1;
    if (world.shuffle !== null) shuffleNextPacket(world, tick, world.shuffle.deliveries);
    const packet = wheel.takeDue(tick);
    if (packet === undefined) return;
    if (world.counts.eventOrdinal >= world.counts.eventsMax) raiseEventLimit(world);
    deliver(world, packet, wheel.cause);
  }
}

/** Moves a random due packet to the front. On FIFO links, it moves the oldest packet of that packet's link. */
function shuffleNextPacket(
  { network: { wheel, order }, now, counts: { eventOrdinal } }: World,
  tick: number,
  salt: Salt,
): void {
  const last = wheel.countDue(tick) - 1;
  if (last <= 0) return;
  // Each delivery raises `eventOrdinal`, so each gets a different draw.
  const places = drawBetween(salt, now, eventOrdinal, 0, last);
  if (order === null) wheel.bringForward(tick, places);
  else wheel.bringLinkForward(tick, places);
}

/** Frees the links whose clog has expired. Runs at the beginning of a tick. */
function endClogs(world: World): void {
  const { network, now } = world;
  const links = network.clogs.count;
  const packets = network.unclog(now, now);
  if (network.clogs.count === links) return;
  world.noteDisturbance();
  world.setCause(-1);
  const what = packets === 1 ? 'one message goes' : `${packets} messages go`;
  world.remark('note', `clogged links are free again: ${what} on`);
}
