// Which clients share a lane of the timeline.

import { clientNumber, endpointName, FIRST_OPERATOR_CLIENT } from '../../../sim/index.ts';
import { isProbeEndpoint } from './decisive-event.ts';
import type { ClientRequest } from './timeline.ts';

export interface ClientLane {
  readonly name: string;
  /** In the order in which they were sent. They overlap if the lane has several clients. */
  readonly requests: readonly ClientRequest[];
}

const OPERATOR = 'operator';

/** The name of a client's own lane. Each request of the operator has a client of its own. */
function laneNameOf(client: number): string {
  if (isProbeEndpoint(client)) return 'final check';
  return clientNumber(client) >= FIRST_OPERATOR_CLIENT ? OPERATOR : endpointName(client);
}

/**
 * Puts requests into `room` lanes. The clients of the `accused` requests come first, and always have
 * their own. The operator comes last. Other clients share one lane if they do not fit.
 */
export function clientLanesOf(
  requests: readonly ClientRequest[],
  accused: readonly string[],
  room: number,
): ClientLane[] {
  const namesOf = (some: readonly ClientRequest[]): string[] => [
    ...new Set(
      some.toSorted((a, b) => a.client - b.client).map(({ client }) => laneNameOf(client)),
    ),
  ];
  const first = namesOf(requests.filter(({ name }) => accused.includes(name)));
  const rest = namesOf(requests).filter((name) => !first.includes(name));
  const last = rest.filter((name) => name === OPERATOR);
  const middle = rest.filter((name) => name !== OPERATOR);
  const free = Math.max(1, room - first.length - last.length);
  const shared = middle.length > free ? middle.splice(free - 1) : [];
  const laneOf = (name: string, members = [name]): ClientLane => ({
    name,
    requests: requests.filter(({ client }) => members.includes(laneNameOf(client))),
  });
  const own = [...first, ...middle];
  const sharedName = `${shared.length} ${own.length > 0 ? 'more' : 'clients'}`;
  return [
    ...own.map((name) => laneOf(name)),
    ...(shared.length > 0 ? [laneOf(sharedName, shared)] : []),
    ...last.map((name) => laneOf(name)),
  ];
}
