// Faults on single messages: a scenario holds, releases, delivers or drops the packets that match a filter.

import { giveToReceiver, losePacket } from '../world/deliver.ts';
import { endpointCodes, WORLD } from '../common/endpoint.ts';
import type { Rule } from '../network/network.ts';
import { filterText, isSelective, matches, type PacketFilter } from '../network/packet-filter.ts';
import type { Range } from '../common/latency.ts';
import type { Packet, Travelling } from '../common/packet.ts';
import { reportDiscarded } from '../host/send-reports.ts';
import type { World } from '../world/world.ts';

/**
 * Adds a rule that drops or holds the next `count` matching packets as they arrive. Infinity means until the
 * rule ends.
 */
export function addRule(
  world: World,
  action: Rule['action'],
  filter: PacketFilter,
  count: number,
): void {
  const rule: Rule = { action, filter, remaining: count, since: world.now, caught: 0 };
  world.network.rules = [...world.network.rules, rule];
  const text = filterText(filter, count);
  const { kind = 'message', from = [], to = [] } = filter;
  const code = `${action} ${count} ${kind} ${endpointCodes(from)} -> ${endpointCodes(to)}`;
  world.noteFault(WORLD, code, `the network will ${action} ${text}`);
  for (const range of [filter.term, filter.entries]) {
    if (range !== undefined) world.hash.addText(`${range.min}..${range.max}`);
  }
}

/** Gives the packets that match another latency, until all faults end. Others on their link overtake them. */
export function delayKind(world: World, filter: PacketFilter, latency: Range): void {
  world.network.setDelayOf(filter, latency);
  const text = `${filterText(filter, Infinity)} take ${latency.min}..${latency.max} ticks`;
  const { kind = 'message', from = [], to = [], term, entries } = filter;
  const ranges = [latency, term, entries].map((range) => range && `${range.min}..${range.max}`);
  const code = `delay ${kind} ${endpointCodes(from)} -> ${endpointCodes(to)} ${ranges.join()}`;
  world.noteFault(WORLD, code, text);
}

/** Ends the rule that was added with this very filter, if it still applies. What it held arrives in the next tick. */
export function endRule(world: World, filter: PacketFilter): void {
  const { network, now } = world;
  const rule = network.rules.find((each) => each.filter === filter);
  if (rule === undefined) return;
  network.rules = network.rules.filter((other) => other !== rule);
  const isFreed = ({ packet }: Travelling): boolean =>
    rule.action === 'hold' && matches(filter, packet);
  network.putBack(network.held.filter(isFreed), now);
  network.held = network.held.filter((held) => !isFreed(held));
  world.noteFault(
    WORLD,
    'end-rule',
    `the network no longer ${rule.action}s ${filterText(filter, rule.remaining)}`,
  );
}

/** Ends all hold rules and lets what they caught arrive in the next tick, in the order in which it came. */
export function release(world: World): void {
  const { network } = world;
  network.rules = network.rules.filter(({ action }) => action !== 'hold');
  network.putBack(network.held, world.now);
  network.held = [];
  world.noteFault(WORLD, 'release', 'held messages go on');
}

/**
 * Delivers the first matching packet now, past any rule or cut. Held packets come first. Returns false if
 * none matches.
 */
export function deliverByHand(world: World, filter: PacketFilter): boolean {
  const travelling = takeFirstMatching(world, filter);
  if (travelling === undefined) return false;
  if (isSelective(filter)) world.network.order?.loosen(travelling.packet);
  world.guarded(() => {
    world.counts.addEvent();
    giveToReceiver(world, travelling.packet, travelling.cause);
  });
  return true;
}

/** Like `deliverByHand`, but if links are FIFO, it delivers the oldest packet on the matching packet's link. */
export function deliverInTurn(world: World, filter: PacketFilter): boolean {
  const packet = world.network.order === null ? undefined : firstOnItsWay(world, filter);
  return deliverByHand(world, packet ? { from: [packet.from], to: [packet.to] } : filter);
}

/** Loses all packets that match and are held, clogged or in flight. False when there is none. */
export function dropPending(world: World, filter: PacketFilter): boolean {
  if (!isOnItsWay(world, filter)) return false;
  world.noteFault(WORLD, 'drop-pending', `the network loses ${filterText(filter, Infinity)} now`);
  const { cause } = world;
  for (let next = takeFirstMatching(world, filter); next; next = takeFirstMatching(world, filter)) {
    world.hash.add(next.packet.id);
    world.setCause(next.cause);
    losePacket(world, next.packet, 'dropped');
  }
  world.setCause(cause);
  return true;
}

function takeFirstMatching({ network, now }: World, filter: PacketFilter): Travelling | undefined {
  const offset = network.held.findIndex(({ packet }) => matches(filter, packet));
  if (offset >= 0) return network.held.splice(offset, 1)[0];
  const isWanted = (candidate: Packet): boolean => matches(filter, candidate);
  const clogged = network.clogs.takeFirst(isWanted);
  if (clogged !== undefined) return clogged;
  const packet = network.wheel.takeFirst(now, isWanted);
  return packet === undefined ? undefined : { packet, cause: network.wheel.cause };
}

/** Whether a packet that matches is held, clogged or in flight. */
export function isOnItsWay(world: World, filter: PacketFilter): boolean {
  return firstOnItsWay(world, filter) !== undefined;
}

function firstOnItsWay(world: World, filter: PacketFilter): Packet | undefined {
  return allOnTheirWay(world).find(({ packet }) => matches(filter, packet))?.packet;
}

function allOnTheirWay({ network, now }: World): readonly Travelling[] {
  const moving = [...network.wheel.list(now), ...network.clogs.list()];
  return [...network.held, ...moving.map(({ travelling }) => travelling)];
}

/** Drops everything that matches and is held or in flight now. Returns how many. */
export function dropInFlight(world: World, filter: PacketFilter): number {
  const { network, now } = world;
  const isHit = (packet: Packet): boolean => matches(filter, packet);
  for (const { packet } of allOnTheirWay(world)) if (isHit(packet)) reportDiscarded(world, packet);
  const held = network.held.length;
  network.held = network.held.filter(({ packet }) => !isHit(packet));
  let count = held - network.held.length;
  while (network.clogs.takeFirst(isHit) !== undefined) count++;
  while (network.wheel.takeFirst(now, isHit) !== undefined) count++;
  world.noteFault(WORLD, 'drop-in-flight', `${count} messages in flight are dropped`);
  return count;
}
