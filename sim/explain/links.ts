// What keeps a node or a link from working.

import type { NodeId, Term } from '../../core/index.ts';
import type { Packet, PacketKind } from '../common/packet.ts';
import { linkKey } from '../network/link.ts';
import { isAmong, type PacketFilter } from '../network/packet-filter.ts';
import type { EventPointer } from '../trace/find-event.ts';
import { type Clause, clause, renderClause } from './reason.ts';
import type { RunningHostView } from './seen.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/**
 * The RPCs that one node needs to exchange with another. Faults on other kinds of messages are irrelevant to
 * it.
 */
export interface RpcExchange {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly topics: readonly ('pre-vote' | 'vote' | 'append' | 'snapshot')[];
}

/** What keeps a node from working; undefined when nothing does. */
export function nodeObstacle(host: HostView | RunningHostView): Clause | undefined {
  const { id, disk, clock } = host;
  const { condition, since: tick, reason, restartAt, pausedSince } = host.life;
  const fault = (at: number, verb: string): EventPointer => ({
    kind: 'fault',
    node: id,
    tick: at,
    verbs: [verb],
  });
  if (condition === 'absent') return clause('absent', [id]);
  if (condition !== 'up' && condition !== 'down') {
    const stop = { kind: 'refuse', node: id, tick } as const;
    return clause(
      condition,
      [id],
      { tick, reason },
      condition === 'wiped' ? fault(tick, 'wipe') : stop,
    );
  }
  const { failingSince } = disk;
  // Check for a failing disk before `down`: a node with such a disk may stop and restart in every tick.
  if (failingSince >= 0 && (host.core !== null || restartAt > 0))
    return clause('disk-fails', [id], { tick: failingSince }, fault(failingSince, 'disk-fails'));
  if (host.core === null)
    return clause('down', [id], { tick, reason, restartAt }, fault(tick, 'crash'));
  if (pausedSince >= 0)
    return clause('paused', [id], { tick: pausedSince }, fault(pausedSince, 'pause'));
  const { fullSince, pending } = disk;
  if (fullSince >= 0)
    return clause('disk-full', [id], { tick: fullSince }, fault(fullSince, 'disk-full'));
  if (pending.length > 0) {
    return clause(
      'writing',
      [id],
      { count: pending.length, until: pending[0].due },
      { kind: 'write', node: id },
    );
  }
  const stop = { kind: 'fault', node: id, verbs: ['clock'] } as const;
  if (clock.ratePercent === 0) return clause('clock-stopped', [id], undefined, stop);
  return clock.stoppedUntil > host.clock.lastTick
    ? clause('clock-waits', [id], { until: clock.stoppedUntil }, stop)
    : undefined;
}

/** `nodeObstacle` as text that follows the node's name, such as `has been paused since tick 40`. */
export function nodeProblem(host: HostView): string | undefined {
  const obstacle = nodeObstacle(host);
  return obstacle && renderClause(obstacle).text.slice(host.name.length + 1);
}

/** What stops the requests or the responses of an exchange; undefined if nothing does. */
export function linkObstacle(world: CheckedWorld, exchange: RpcExchange): Clause | undefined {
  const { from, to } = exchange;
  const host = world.nodes.at(to);
  if (host === undefined) return clause('absent', [to]);
  const { generation } = world.nodes[from].identity;
  return (
    nodeObstacle(host) ??
    (generation === host.identity.generation
      ? undefined
      : clause('left-out', [generation < host.identity.generation ? from : to])) ??
    cutBetween(world, exchange) ??
    clogBetween(world, exchange) ??
    blockingPacketRuleClause(world, exchange)
  );
}

/** A pointer to the trace event of the fault that cut a link in this tick. */
export function cutEvent(tick: number): EventPointer {
  return { kind: 'fault', tick, verbs: ['cut', 'partition', 'isolate', 'heal-to'] };
}

function cutBetween({ network }: CheckedWorld, { from, to }: RpcExchange): Clause | undefined {
  const there = network.cutSince(from, to) ?? -1;
  const back = network.cutSince(to, from) ?? -1;
  const tick = Math.max(there, back);
  if (tick < 0) return undefined;
  const code = back < 0 ? 'cut-inward' : there < 0 ? 'cut-outward' : 'cut';
  return clause(code, [to, from], { tick }, cutEvent(tick));
}

function clogBetween(
  { network: { clogs } }: CheckedWorld,
  { from, to }: RpcExchange,
): Clause | undefined {
  const until = Math.max(
    clogs.untilOf(linkKey(from, to)) ?? -1,
    clogs.untilOf(linkKey(to, from)) ?? -1,
  );
  return until < 0 ? undefined : clause('clogged', [to, from], { until });
}

/** One direction of an exchange: either its requests or its responses. */
interface ExchangeDirection {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kinds: readonly PacketKind[];
}

function exchangeDirectionsOf({ from, to, topics }: RpcExchange): readonly ExchangeDirection[] {
  return [
    { from, to, kinds: topics.map((topic) => `${topic}-request` as const) },
    { from: to, to: from, kinds: topics.map((topic) => `${topic}-response` as const) },
  ];
}

function blockingPacketRuleClause(
  { network }: CheckedWorld,
  exchange: RpcExchange,
): Clause | undefined {
  const ways = exchangeDirectionsOf(exchange);
  const isOn = ({ from, to }: ExchangeDirection, packet: Packet): boolean =>
    packet.from === from && packet.to === to;
  const held = network.held.filter(({ packet }) => ways.some((way) => isOn(way, packet)));
  if (
    held.some(({ packet }) =>
      ways.some((way) => isOn(way, packet) && way.kinds.includes(packet.kind)),
    )
  ) {
    return clause('held', [exchange.to, exchange.from], {
      kinds: held.map(({ packet }) => packet.kind),
    });
  }
  // A packet rule that has not matched any message yet cannot be the cause.
  const rule = network.rules.find(
    ({ filter, caught }) =>
      caught > 0 && ways.some((way) => filterMayMatch(filter, way, exchange.term)),
  );
  return (
    rule &&
    clause(
      'rule',
      [exchange.to],
      { ...rule },
      { kind: 'fault', tick: rule.since, verbs: [rule.action] },
    )
  );
}

function filterMayMatch(
  { from, to, kind, term, entries }: PacketFilter,
  way: ExchangeDirection,
  own: Term,
): boolean {
  const needsEntries = (entries?.min ?? 0) > 0;
  return (
    way.kinds.some(
      (each) => each === (kind ?? each) && (!needsEntries || each === 'append-request'),
    ) &&
    (from === undefined || isAmong(from, way.from)) &&
    (to === undefined || isAmong(to, way.to)) &&
    (term === undefined || (term.min <= own && own <= term.max))
  );
}

/**
 * The clause about a lossy or slow link, or a recently lost message, in an exchange. Undefined if there is
 * none.
 */
export function unreliableLinkClause(
  world: CheckedWorld,
  exchange: RpcExchange,
): Clause | undefined {
  const { network, now } = world;
  const { from, to } = exchange;
  const percent = Math.max(network.chanceOn(from, to, 'lose'), network.chanceOn(to, from, 'lose'));
  if (percent > 0) return clause('lossy', [to, from], { percent });
  const trip = network.latencyOf(from, to).max + network.latencyOf(to, from).max;
  const timeout = world.nodes[from].options.electionTimeoutTicksMin;
  if (trip >= timeout) return clause('slow', [to, from], { trip, timeout });
  for (const way of exchangeDirectionsOf(exchange)) {
    const loss = network.lastLoss(way.from, way.to);
    if (loss === undefined || now - loss.tick > timeout || !way.kinds.includes(loss.kind)) continue;
    return clause('lost', [way.from, way.to], loss, {
      kind: 'lose',
      tick: loss.tick,
      link: [way.from, way.to],
    });
  }
  return undefined;
}
