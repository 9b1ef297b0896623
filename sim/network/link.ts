// A link is a direction between two endpoints. Maps hold what is known about a link under its key.

import { type Endpoint, FUTURE_NODES } from '../common/endpoint.ts';

const LINK_KEY_RADIX = 8192;

/** Encodes the two ends of a link as one integer, for use as the key of a map. */
export function linkKey(from: Endpoint, to: Endpoint): number {
  return (from * LINK_KEY_RADIX + to) | 0;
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

/** The one or two directed links of a connection. */
export function directionsOf(connection: Connection): readonly Link[] {
  const { from, to, bothWays } = connection;
  return bothWays ? [connection, { from: to, to: from }] : [connection];
}

/** The inverse of `linkKey`. */
export function linkEnds(key: number): Link {
  return { from: Math.trunc(key / LINK_KEY_RADIX), to: key % LINK_KEY_RADIX };
}

/**
 * The links of the new node `id` that inherit the faults of a link to or from `FUTURE_NODES`. Empty for any other
 * link.
 */
export function linksInheritingFaults({ from, to }: Link, id: Endpoint): readonly Link[] {
  return [
    ...(from === FUTURE_NODES ? [{ from: id, to }] : []),
    ...(to === FUTURE_NODES ? [{ from, to: id }] : []),
  ];
}

/** Whether an end of a link stands for nodes that do not exist yet. */
export function involvesFutureNodes({ from, to }: Link): boolean {
  return from === FUTURE_NODES || to === FUTURE_NODES;
}
