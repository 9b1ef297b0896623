// A link is a direction between two endpoints. Maps hold what is known about a link under its key.

import { type Endpoint, LATER } from '../common/endpoint.ts';

const LINK_BASE = 8192;

/** The key of a link. */
export function linkKey(from: Endpoint, to: Endpoint): number {
  return (from * LINK_BASE + to) | 0;
}

/** One direction between two endpoints. */
export interface Link {
  readonly from: Endpoint;
  readonly to: Endpoint;
}

/** A link, or both directions between its ends. */
export interface Connection extends Link {
  readonly bothWays: boolean;
}

/** The links of a connection. */
export function directionsOf(connection: Connection): readonly Link[] {
  const { from, to, bothWays } = connection;
  return bothWays ? [connection, { from: to, to: from }] : [connection];
}

/** The endpoints of a link's key. */
export function linkEnds(key: number): Link {
  return { from: Math.trunc(key / LINK_BASE), to: key % LINK_BASE };
}

/** The links of a new node that take over the faults of a link to later nodes. None for other links. */
export function heirsOf({ from, to }: Link, id: Endpoint): readonly Link[] {
  return [
    ...(from === LATER ? [{ from: id, to }] : []),
    ...(to === LATER ? [{ from, to: id }] : []),
  ];
}

/** Whether an end of a link stands for nodes that do not exist yet. */
export function isOfLater({ from, to }: Link): boolean {
  return from === LATER || to === LATER;
}
