// Probes that check whether a network fault affected any message.

import {
  type Chance,
  type Endpoint,
  endpointName,
  faults,
  isClient,
  isReported,
  FUTURE_NODES,
  type Link as Direction,
  linkKey,
  matches,
  type Network,
  type Packet,
  type PacketFilter,
  type Range,
  type World,
} from '../../../sim/index.ts';
import type { StatementContext } from '../../run/frames.ts';
import { packetFilter } from '../../run/actions/links.ts';
import {
  faultTargetsOfEach,
  endpointsOf,
  includesAllSelector,
  numberOf,
  type Scope,
} from '../../run/scope.ts';
import type { Link, MessageFilter, Operand } from '../../syntax/ast.ts';
import type { Remark } from '../warning.ts';
import {
  type PacketFate,
  MISSES_LATER_NODES_TEXT,
  neverTookEffect,
  olderEditionRemark,
  type Probe,
} from './probe.ts';

/**
 * One side of a set of links. `ids` are the endpoints that it matches now, and `adds` says whether it would
 * also cover a node that joins later, as it does since edition 0.9.
 */
interface LinkSide {
  readonly ids: readonly Endpoint[];
  readonly adds: (id: Endpoint) => boolean;
}

/** All links from the first end of a pair to its second. */
type LinkSet = readonly (readonly [LinkSide, LinkSide])[];

/** Whether a fault is in effect on a link. */
type IsFaultOnLink = (network: Network, link: Direction) => boolean;

/**
 * Stands for any endpoint. The link from `FUTURE_NODES` to `FUTURE_NODES` has the settings of the whole network.
 */
const ANY_END: LinkSide = { ids: [FUTURE_NODES], adds: () => true };
const EVERY_LINK: LinkSet = [[ANY_END, ANY_END]];

/** The links that `cut 0 -> 1` or `on 0 -> 1` names. Null means all links. */
export function linksNamed(link: Link | null, scope: Scope): LinkSet {
  if (link === null) return EVERY_LINK;
  const selectors = [link.from, link.to];
  const [from, to] = faultTargetsOfEach(selectors, scope).map((ids, at): LinkSide => {
    const isAll = includesAllSelector(selectors[at], scope);
    return { ids, adds: (id) => isAll && !isClient(id) };
  });
  return link.way === '<->' ? bothWays(from, to) : [[from, to]];
}

/** The links between some nodes and all nodes. */
export function linksOfNodes(selectors: readonly Operand[], scope: Scope): LinkSet {
  const ids = faultTargetsOfEach(selectors, scope).flat();
  const { length } = scope.world.nodes;
  const isNew = (id: Endpoint): boolean => id >= length && !isClient(id);
  const isAll = selectors.some((selector) => includesAllSelector(selector, scope));
  return bothWays(
    { ids, adds: (id) => isAll && isNew(id) },
    { ids: faults.everyNode(scope.world), adds: isNew },
  );
}

function bothWays(one: LinkSide, other: LinkSide): LinkSet {
  return [
    [one, other],
    [other, one],
  ];
}

export function cutProbes(links: LinkSet): readonly Probe[] {
  const holds: IsFaultOnLink = (network, link) => network.hasCut(link);
  return linkFaultProbes(links, holds, 'it stopped no message', onPacketFate(['cut']), endsCuts);
}

export function clogProbes(links: LinkSet): readonly Probe[] {
  const holds: IsFaultOnLink = ({ clogs }, { from, to }) =>
    clogs.untilOf(linkKey(from, to)) !== undefined;
  return linkFaultProbes(links, holds, 'it held up no message', onPacketFate(['clogged']));
}

export function delayProbes(links: LinkSet, latency: Range, { world }: Scope): readonly Probe[] {
  const isIt = ({ min, max }: Range): boolean => min === latency.min && max === latency.max;
  if (isIt(world.network.latency)) return [];
  const holds: IsFaultOnLink = (network, { from, to }) => isIt(network.latencyOf(from, to));
  return linkFaultProbes(links, holds, 'it delayed no message', (isHit) => ({
    sent: (later, packet) => isHit(later, packet) && !later.network.hasCut(packet),
  }));
}

const PAST_TENSE = {
  lose: 'lost',
  duplicate: 'duplicated',
  reorder: 'reordered',
  replay: 'replayed',
};
/**
 * A packet that is both duplicated and replayed is labelled `replayed`, so that label also counts
 * for `duplicate`.
 */
const PACKET_FATES_BY_FAULT = {
  lose: ['lost'],
  duplicate: ['twice', 'replayed'],
  replay: ['replayed'],
} as const;

export function faultRateProbes(
  chance: Chance,
  { percent, on }: { readonly percent: Operand; readonly on: Link | null },
  scope: Scope,
): readonly Probe[] {
  const share = numberOf(percent, scope);
  if (share === 0) return [];
  const links = linksNamed(on, scope);
  const holds: IsFaultOnLink = (network, { from, to }) =>
    network.chanceOn(from, to, chance) === share;
  const reason = `it ${PAST_TENSE[chance]} no message`;
  if (chance !== 'reorder')
    return linkFaultProbes(links, holds, reason, onPacketFate(PACKET_FATES_BY_FAULT[chance]));
  const count = ({ network }: World): number => network.reorderedOn((link) => covers(links, link));
  const before = count(scope.world);
  return linkFaultProbes(links, holds, reason, () => ({ state: (world) => count(world) > before }));
}

type ProbeHandlersFactory = (isHit: (world: World, packet: Packet) => boolean) => Probe['on'];

function onPacketFate(ways: readonly PacketFate[]): ProbeHandlersFactory {
  return (isHit) => ({
    diverted: (world, { packet, how }) => ways.includes(how) && isHit(world, packet),
  });
}

function linkFaultProbes(
  links: LinkSet,
  holds: IsFaultOnLink,
  reason: string,
  seeing: ProbeHandlersFactory,
  isEndedBy?: typeof endsCuts,
): readonly Probe[] {
  const holdsBetween = (
    { network }: World,
    senders: LinkSide['ids'],
    receivers: LinkSide['ids'],
  ): boolean =>
    senders.some((from) =>
      receivers.some((to) => (from !== to || to === FUTURE_NODES) && holds(network, { from, to })),
    );
  const lasts = (world: World): boolean =>
    links.some(([from, to]) => holdsBetween(world, from.ids, to.ids));
  const on = seeing(({ network }, packet) => covers(links, packet) && holds(network, packet));
  const effect = { on, lasts, otherwise: () => neverTookEffect(reason) };
  const ends = links.flat();
  if (!ends.some((end) => joinedAfterFault(end, FUTURE_NODES))) return [effect];
  const isJoiner = (id: Endpoint): boolean => ends.some((end) => joinedAfterFault(end, id));
  // An older edition gives a joining node no fault. To tell whether edition 0.9 would, look at the
  // nodes that its end of the link named.
  const standIns = (end: LinkSide, id: Endpoint): LinkSide['ids'] =>
    joinedAfterFault(end, id) ? end.ids : [id];
  const escapes = (world: World, { from, to }: Direction): boolean =>
    links.some(
      ([one, other]) =>
        sideIncludes(one, from) &&
        sideIncludes(other, to) &&
        (joinedAfterFault(one, from) || joinedAfterFault(other, to)) &&
        holdsBetween(world, standIns(one, from), standIns(other, to)),
    );
  const leak: Probe = {
    on: {
      delivered: (world, packet) =>
        !holds(world.network, packet) &&
        escapes(world, packet) &&
        escapedMessageRemark(world, packet),
      statement: (world, place) => isEndedBy?.(world, place, isJoiner) ?? false,
    },
    lasts,
    sleeps: hasNoJoiners,
  };
  return [effect, leak];
}

const sideIncludes = ({ ids, adds }: LinkSide, id: Endpoint): boolean =>
  adds(id) || ids.includes(id);
const joinedAfterFault = ({ ids, adds }: LinkSide, id: Endpoint): boolean =>
  adds(id) && !ids.includes(id);
const hasNoJoiners = ({ nodes, setup }: World): boolean =>
  nodes.length === setup.nodes + (setup.learners ?? 0);

function covers(links: LinkSet, { from, to }: Direction): boolean {
  return links.some(([one, other]) => sideIncludes(one, from) && sideIncludes(other, to));
}

/** Whether a `heal` or `partition` would, in any edition, end the cuts around a node that joined later. */
function endsCuts(
  world: World,
  { statement: { action }, variables }: StatementContext,
  isJoiner: (id: Endpoint) => boolean,
): boolean {
  if (action.kind !== 'heal') return action.kind === 'partition';
  // Without a status, a role such as `leader` selects no node. The statement itself must report
  // that, so its nodes are not resolved here.
  if (!isReported(world.raft.about, 'status')) return true;
  return action.nodes.some((node) => endpointsOf(node, { world, variables }).some(isJoiner));
}

function escapedMessageRemark(world: World, { from, to }: Packet): Remark {
  const evidence = `a message from ${endpointName(from)} reached ${endpointName(to)} at tick ${world.now}`;
  return olderEditionRemark(world, MISSES_LATER_NODES_TEXT, evidence);
}

export function messageDelayProbes(filter: MessageFilter, scope: Scope): readonly Probe[] {
  return filteredFaultProbes(filter, scope, 'it delayed no message');
}

/**
 * Probes for a fault that takes effect as soon as a matching message is sent. `reason` is the warning if none
 * is.
 */
export function filteredFaultProbes(
  filter: MessageFilter,
  scope: Scope,
  reason: string,
): readonly Probe[] {
  const packets = packetFilter(filter, scope);
  const lasts = isInUse(packets);
  const effect: Probe = {
    on: {
      sent: (world, packet) =>
        matches(packets, packet) && !world.network.hasCut(packet) && lasts(world),
    },
    lasts,
    otherwise: () => neverTookEffect(reason),
  };
  return [effect, ...messageRuleProbes(filter, scope)];
}

/**
 * The probe of a `drop` or `hold` rule. It watches only for messages of new nodes that the filter
 * misses in an older edition. The rule itself counts what it catches, and `Warnings` reads that
 * count.
 */
export function messageRuleProbes(filter: MessageFilter, scope: Scope): readonly Probe[] {
  const [isFromAll, isToAll] = [filter.from, filter.to].map(
    (end) => end !== null && includesAllSelector(end, scope),
  );
  if (scope.world.edition.coversLaterNodes === true || !(isFromAll || isToAll)) return [];
  const packets = packetFilter(filter, scope);
  const wide = {
    ...packets,
    ...(isFromAll && { from: [FUTURE_NODES] }),
    ...(isToAll && { to: [FUTURE_NODES] }),
  };
  const lasts = isInUse(packets);
  const delivered = (world: World, packet: Packet): Remark | false =>
    matches(wide, packet) &&
    !matches(packets, packet) &&
    lasts(world) &&
    escapedMessageRemark(world, packet);
  return [{ on: { delivered }, lasts, sleeps: hasNoJoiners }];
}

export function isInUse(filter: PacketFilter): (world: World) => boolean {
  const text = JSON.stringify(filter);
  return ({ network }) => network.filters.some((other) => JSON.stringify(other) === text);
}
