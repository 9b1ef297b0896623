// Probes that check whether a network fault affected any message.

import {
  type Chance,
  type Endpoint,
  faults,
  isClient,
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
import { packetFilter } from '../../scope/links.ts';
import {
  faultTargetsOfEach,
  includesAllSelector,
  numberOf,
  type Scope,
} from '../../scope/scope.ts';
import type { Operand } from '../../syntax/ast.ts';
import type { MessageFilter } from '../../syntax/filter.ts';
import type { Link } from '../../syntax/values.ts';
import { type PacketFate, neverTookEffect, type Probe } from '../probe.ts';

/**
 * One side of a set of links. `ids` are the endpoints that it matches now, and `adds` says whether it also
 * covers a node that joins later.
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
  return linkFaultProbes(links, holds, 'it stopped no message', onPacketFate(['cut']));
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
  return [{ on, lasts, otherwise: () => neverTookEffect(reason) }];
}

const sideIncludes = ({ ids, adds }: LinkSide, id: Endpoint): boolean =>
  adds(id) || ids.includes(id);

function covers(links: LinkSet, { from, to }: Direction): boolean {
  return links.some(([one, other]) => sideIncludes(one, from) && sideIncludes(other, to));
}

export function messageDelayProbes(filter: MessageFilter, scope: Scope): readonly Probe[] {
  return filteredFaultProbes(packetFilter(filter, scope), 'it delayed no message');
}

/**
 * Probes for a fault that takes effect as soon as a matching message is sent. `reason` is the note if none
 * is.
 */
export function filteredFaultProbes(packets: PacketFilter, reason: string): readonly Probe[] {
  const lasts = isInUse(packets);
  const effect: Probe = {
    on: {
      sent: (world, packet) =>
        matches(packets, packet) && !world.network.hasCut(packet) && lasts(world),
    },
    lasts,
    otherwise: () => neverTookEffect(reason),
  };
  return [effect];
}

export function isInUse(filter: PacketFilter): (world: World) => boolean {
  const text = JSON.stringify(filter);
  return ({ network }) => network.filters.some((other) => JSON.stringify(other) === text);
}
