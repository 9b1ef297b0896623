// Endpoints send and receive: nodes, numbered from 0, and clients, numbered in a range of their
// own, so that one network, one set of rules and one trace serve both.

import type { LogIndex, RequestId, Term } from '../../core/index.ts';

/** A node's id, or a client's as `clientEndpoint(number)`. */
export type Endpoint = number;

/** The world itself, where something happens to no endpoint in particular. */
export const WORLD: Endpoint = -1;

/** Endpoints from here on are clients. Nodes lie below. */
const FIRST_CLIENT = 4096;

/** In a fault, it stands for every node that does not exist yet. Such a node inherits the faults on it. */
export const LATER: Endpoint = FIRST_CLIENT - 1;

/** The probe: the client that makes the new write of a convergence. Scenarios name up to c999. */
export const PROBE = 1023;

/** The first operator (a client that changes the membership), and how many there can be. */
export const OPERATORS_FIRST = 1024;
export const OPERATORS_MAX = 2048;

/** More probes, for when a session is forgotten: the last numbers of operators, counting down. */
export const PROBES_LAST = OPERATORS_FIRST + OPERATORS_MAX - 1;
const PROBES_MAX = 64;
/** The lowest number of a probe among them. */
export const PROBES_FIRST = PROBES_LAST - PROBES_MAX + 1;
/** The probes after the first, up to this one, send the reads of the final check. */
export const READS_LAST = PROBES_FIRST + 5;

/** Whether a client is a probe. */
export function isProbe(client: number): boolean {
  return client === PROBE || client > PROBES_LAST - PROBES_MAX;
}

/** What the client with a name asks for in the final check; undefined if it is no probe. */
export function probeRequestOf(name: string): 'read' | 'write' | undefined {
  const client = clientNamed(name) ?? 0;
  if (!isProbe(client)) return undefined;
  return client > PROBES_FIRST && client <= READS_LAST ? 'read' : 'write';
}

/** Nodes a cluster may have at most. */
export const NODES_MAX = 1001;

/** The endpoint of client `number` (from 0). */
export function clientEndpoint(number: number): Endpoint {
  return FIRST_CLIENT + number;
}

/** Whether an endpoint is a client. */
export function isClient(endpoint: Endpoint): boolean {
  return endpoint >= FIRST_CLIENT;
}

/** The number of a client's endpoint. */
export function clientNumber(endpoint: Endpoint): number {
  return endpoint - FIRST_CLIENT;
}

/** `n0`, `c1`, `probe`, or `world`. */
export function endpointName(endpoint: Endpoint): string {
  if (endpoint < 0) return 'world';
  if (endpoint === LATER) return 'later nodes';
  return isClient(endpoint) ? clientName(clientNumber(endpoint)) : `n${endpoint}`;
}

/** The inverse of `endpointName`; undefined when no endpoint has the name. */
export function endpointNamed(name: string): Endpoint | undefined {
  if (name === 'world') return WORLD;
  const node = Number(/^n(\d+)$/.exec(name)?.[1]);
  if (node < NODES_MAX) return node;
  const client = clientNamed(name);
  return client === undefined ? undefined : clientEndpoint(client);
}

/** `c1`, `probe`, `operator`, or `operator2` for another at the same time. */
export function clientName(client: number): string {
  if (client < PROBE) return `c${client}`;
  if (client === PROBE) return 'probe';
  return client === OPERATORS_FIRST ? 'operator' : `operator${client - OPERATORS_FIRST + 1}`;
}

/** The client of a name, the inverse of `clientName`; undefined when there is none. */
export function clientNamed(name: string): number | undefined {
  if (name === 'probe') return PROBE;
  const [, kind, digits = ''] = /^(c|operator)(0|[1-9]\d{0,3})?$/.exec(name) ?? [];
  const number =
    kind === 'c' && digits !== ''
      ? Number(digits)
      : kind === 'operator'
        ? OPERATORS_FIRST + (digits === '' ? 0 : Number(digits) - 1)
        : -1;
  return number >= 0 && clientName(number) === name ? number : undefined;
}

/** A client's request: `c1.3`, `probe.1`. */
export function requestName({ client, sequence }: RequestId): string {
  return `${clientName(client)}.${sequence}`;
}

/** The request of a name, the inverse of `requestName`; undefined when no request has it. */
export function requestNamed(name: string): RequestId | undefined {
  const [, who = '', sequence = ''] = /^(.+)\.([1-9]\d{0,8})$/.exec(name) ?? [];
  const client = clientNamed(who);
  return client === undefined ? undefined : { client, sequence: Number(sequence) };
}

/** `n0`, `n0 and n1`, `n0, n1 and n2`; `nobody` for an empty list. */
export function endpointNames(endpoints: readonly Endpoint[]): string {
  const names = endpoints.map(endpointName);
  if (names.length === 0) return 'nobody';
  if (names.length === 1) return names[0];
  return `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`;
}

/** `n0 n1`: endpoints in the codes of faults, which hashes cover. */
export function endpointCodes(endpoints: readonly Endpoint[]): string {
  return endpoints.map(endpointName).join(' ');
}

/** A place in a log, `3@2`: index 3, term 2. */
export function positionName(index: LogIndex, term: Term): string {
  return `${index}@${term}`;
}
