// Resolves the links and message filters that network statements name.

import {
  type Endpoint,
  endpointNames,
  FUTURE_NODES,
  PACKET_KINDS,
  type PacketFilter,
  directionsOf,
  type Link as Direction,
} from '../../sim/index.ts';
import type { Link, Amount } from '../syntax/values.ts';
import { noMatchProblem } from './each-node.ts';
import type { Problem } from '../results/result.ts';
import {
  faultTargetsOf,
  faultTargetsOfEach,
  numberOf,
  rangeOf,
  type Scope,
  endpointsOf,
} from './scope.ts';
import { allowedEntryCounts, type MessageFilter } from '../syntax/filter.ts';

/** A link between two ends, one way or both ways. */
interface SingleLink {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly bothWays: boolean;
}

/** Calls `act` for each pair of endpoints that a link expression matches. Returns a problem if there is none. */
export function eachLink(
  link: Link,
  scope: Scope,
  act: (link: SingleLink) => void,
  ends = faultTargetsOfEach([link.from, link.to], scope),
): Problem | undefined {
  const [from, to] = ends;
  if (from.length === 0) return noMatchProblem(link.from, scope);
  if (to.length === 0) return noMatchProblem(link.to, scope);
  if (new Set([...from, ...to]).size === 1) {
    const observed = `both ends are ${endpointNames(from)}`;
    return { message: `this names no link: ${observed}`, expected: 'two different ends', observed };
  }
  for (const one of from) {
    for (const other of to) {
      if (one !== other || one === FUTURE_NODES)
        act({ from: one, to: other, bothWays: link.way === '<->' });
    }
  }
  return undefined;
}

/** Calls `act` for each matching link. If `link` is null, calls it once with null, for the whole network. */
export function eachLinkOrWholeNetwork(
  link: Link | null,
  scope: Scope,
  act: (link: SingleLink | null) => void,
): Problem | undefined {
  if (link !== null) return eachLink(link, scope, act);
  act(null);
  return undefined;
}

/** Resolves a statement's message filter: roles and variables become their current nodes and values. */
export function packetFilter(filter: MessageFilter, scope: Scope): PacketFilter {
  const name = filter.message?.text.toLowerCase();
  const term = filter.contents.find((content) => content.kind === 'term');
  return {
    term: term && rangeOf(term.terms, scope),
    entries: allowedEntryCounts(filter.contents, (size) => numberOf(size, scope)),
    kind: PACKET_KINDS.find((kind) => kind === name),
    from: filter.from === null ? undefined : faultTargetsOf(filter.from, scope),
    to: filter.to === null ? undefined : faultTargetsOf(filter.to, scope),
  };
}

/**
 * The filter of a line that picks single messages. A line that names a chunk of a snapshot, or its
 * response, is not spent on the heartbeats of the transfer.
 */
export function singleMessageFilter(filter: MessageFilter, scope: Scope): PacketFilter {
  const packets = packetFilter(filter, scope);
  return packets.kind?.startsWith('snapshot-') === true
    ? { ...packets, needsChunk: true }
    : packets;
}

/** The filter of a line that takes `next` or `all` messages. */
export function countedFilter(
  amount: Amount | null,
  filter: MessageFilter,
  scope: Scope,
): PacketFilter {
  return (amount?.kind === 'all' ? packetFilter : singleMessageFilter)(filter, scope);
}

/** The number of messages that a statement affects: 1 by default, and Infinity for `all`. */
export function messageCountOf(amount: Amount | null, scope: Scope): number {
  if (amount?.kind === 'all') return Infinity;
  return amount === null || amount.count === null ? 1 : numberOf(amount.count, scope);
}

/** Expands a link expression, such as `0 <-> followers`, to the directed links that it matches now. */
export function linksOf(link: Link, scope: Scope): readonly Direction[] {
  return coveredLinks(link, scope, [endpointsOf(link.from, scope), endpointsOf(link.to, scope)]);
}

/**
 * Each direction that a fault on a link covers. Unlike `linksOf`, that may include nodes that join
 * later.
 */
export function coveredLinks(
  link: Link,
  scope: Scope,
  ends?: readonly (readonly Endpoint[])[],
): readonly Direction[] {
  const links: Direction[] = [];
  eachLink(link, scope, (connection) => links.push(...directionsOf(connection)), ends);
  return links;
}
