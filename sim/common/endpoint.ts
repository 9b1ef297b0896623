// An endpoint is the network address of a node or a client. Nodes are numbered from 0 and clients from 4096, so
// one network, one set of packet rules and one trace serve both.

import type { LogIndex, RequestId, Term } from '../../core/index.ts';

/** A node's id, or a client's as `clientEndpoint(number)`. */
export type Endpoint = number;

/** The pseudo-endpoint of events that concern no particular node or client. */
export const WORLD: Endpoint = -1;

/** Endpoints from here on are clients. Nodes lie below. */
const FIRST_CLIENT = 4096;

/**
 * A pseudo-endpoint in network faults that stands for all nodes not created yet. A new node inherits its
 * faults.
 */
export const FUTURE_NODES: Endpoint = FIRST_CLIENT - 1;

/**
 * The number of the client that sends the final check's write. A probe is a client that the checks own, not the
 * test. Scenarios can name clients only up to c999.
 */
export const PROBE_CLIENT = 1023;

/** The client number of the first operator. An operator is a client that requests membership changes. */
export const FIRST_OPERATOR_CLIENT = 1024;
export const OPERATORS_MAX = 2048;

/**
 * The highest client number of an extra probe. The checks take extra probes from the top of the operators'
 * range, counting down, when a probe's session has expired.
 */
export const LAST_EXTRA_PROBE = FIRST_OPERATOR_CLIENT + OPERATORS_MAX - 1;
const EXTRA_PROBES_MAX = 64;
/** The lowest client number of an extra probe. */
export const FIRST_EXTRA_PROBE = LAST_EXTRA_PROBE - EXTRA_PROBES_MAX + 1;
/** The clients from `PROBES_FIRST + 1` up to this number send the final check's reads. */
export const LAST_READ_PROBE = FIRST_EXTRA_PROBE + 5;
/** The next clients, up to this number, send the reads of a calm cluster. Its writes come from those after it. */
export const LAST_CALM_READ_PROBE = LAST_READ_PROBE + 4;
const LAST_CALM_PROBE = LAST_CALM_READ_PROBE + 4;

/** Whether a client sends the final check's requests that may be retried, and that have rules of their own. */
export function isRetryingProbe(client: number): boolean {
  return isProbe(client) && (client <= LAST_READ_PROBE || client > LAST_CALM_PROBE);
}

/** Whether the checks, not the test, own this client. */
export function isProbe(client: number): boolean {
  return client === PROBE_CLIENT || client > LAST_EXTRA_PROBE - EXTRA_PROBES_MAX;
}

/** Whether the named client sends the final check's read or its write. Undefined for the test's own clients. */
export function probeRequestOf(name: string): 'read' | 'write' | undefined {
  const client = clientNamed(name) ?? 0;
  if (!isProbe(client)) return undefined;
  return client > FIRST_EXTRA_PROBE && client <= LAST_CALM_READ_PROBE ? 'read' : 'write';
}

/** The maximum number of nodes in a cluster. */
export const NODES_MAX = 1001;

/** The endpoint of client `number` (from 0). */
export function clientEndpoint(number: number): Endpoint {
  return FIRST_CLIENT + number;
}

export function isClient(endpoint: Endpoint): boolean {
  return endpoint >= FIRST_CLIENT;
}

/** The inverse of `clientEndpoint`. */
export function clientNumber(endpoint: Endpoint): number {
  return endpoint - FIRST_CLIENT;
}

/** The name of an endpoint in reports: `n0`, `c1`, `probe` or `world`. */
export function endpointName(endpoint: Endpoint): string {
  if (endpoint < 0) return 'world';
  if (endpoint === FUTURE_NODES) return 'later nodes';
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

/**
 * The name of a client in reports: `c1`, `probe`, `operator`, or `operator2` for a second concurrent operator.
 */
export function clientName(client: number): string {
  if (client < PROBE_CLIENT) return `c${client}`;
  if (client === PROBE_CLIENT) return 'probe';
  return client === FIRST_OPERATOR_CLIENT
    ? 'operator'
    : `operator${client - FIRST_OPERATOR_CLIENT + 1}`;
}

/** The client of a name, the inverse of `clientName`; undefined when there is none. */
export function clientNamed(name: string): number | undefined {
  if (name === 'probe') return PROBE_CLIENT;
  const [, kind, digits = ''] = /^(c|operator)(0|[1-9]\d{0,3})?$/.exec(name) ?? [];
  let number = -1;
  if (kind === 'c' && digits !== '') number = Number(digits);
  else if (kind === 'operator')
    number = FIRST_OPERATOR_CLIENT + (digits === '' ? 0 : Number(digits) - 1);
  return number >= 0 && clientName(number) === name ? number : undefined;
}

/** The name of a client request: `c1.3` is the third request of client c1. */
export function requestName({ client, sequence }: RequestId): string {
  return `${clientName(client)}.${sequence}`;
}

/** The request of a name, the inverse of `requestName`; undefined when no request has it. */
export function requestNamed(name: string): RequestId | undefined {
  const [, who = '', sequence = ''] = /^(.+)\.([1-9]\d{0,8})$/.exec(name) ?? [];
  const client = clientNamed(who);
  return client === undefined ? undefined : { client, sequence: Number(sequence) };
}

/** Lists endpoints in prose: `n0`, `n0 and n1`, `n0, n1 and n2`, or `nobody`. */
export function endpointNames(endpoints: readonly Endpoint[]): string {
  const names = endpoints.map(endpointName);
  if (names.length === 0) return 'nobody';
  if (names.length === 1) return names[0];
  return `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`;
}

/** Lists endpoints as `n0 n1`, for the code of a fault. Such codes are hashed, so the format must not change. */
export function endpointCodes(endpoints: readonly Endpoint[]): string {
  return endpoints.map(endpointName).join(' ');
}

/** Formats a log position: `3@2` is index 3, term 2. */
export function positionName(index: LogIndex, term: Term): string {
  return `${index}@${term}`;
}
