// Which packets a rule or a delay applies to, and how that reads in a trace.

import { type Endpoint, endpointNames, isClient, FUTURE_NODES } from '../common/endpoint.ts';
import type { Range } from '../common/latency.ts';
import type { Packet, PacketKind } from '../common/packet.ts';
import { isOfTransferHeartbeat } from '../common/transfer-heartbeats.ts';

/** Selects packets. An absent field matches every packet. */
export interface PacketFilter {
  readonly kind?: PacketKind | undefined;
  readonly from?: readonly Endpoint[] | undefined;
  readonly to?: readonly Endpoint[] | undefined;
  /** The term that a packet names. Packets without a term do not match. */
  readonly term?: Range | undefined;
  /** How many log entries a packet carries. `max` may be Infinity. */
  readonly entries?: Range | undefined;
  /** Leaves out the heartbeats of a snapshot transfer, and their responses. */
  readonly needsChunk?: true;
}

/** Whether a list includes an endpoint. A list with the placeholder `FUTURE_NODES` includes every node. */
export function isAmong(ends: readonly Endpoint[], end: Endpoint): boolean {
  return ends.includes(end) || (ends.includes(FUTURE_NODES) && !isClient(end));
}

export function matches(filter: PacketFilter, packet: Packet): boolean {
  return (
    (filter.kind === undefined || filter.kind === packet.kind) &&
    (filter.from === undefined || isAmong(filter.from, packet.from)) &&
    (filter.to === undefined || isAmong(filter.to, packet.to)) &&
    (filter.term === undefined || ('term' in packet && isIn(filter.term, packet.term))) &&
    (filter.entries === undefined ||
      isIn(filter.entries, 'entries' in packet ? packet.entries.length : 0)) &&
    (filter.needsChunk === undefined || !isOfTransferHeartbeat(packet))
  );
}

/** Whether a filter may match only some of the packets of a link. */
export function isSelective({ kind, term, entries }: PacketFilter): boolean {
  return (kind ?? term ?? entries) !== undefined;
}

function isIn({ min, max }: Range, value: number): boolean {
  return value >= min && value <= max;
}

function rangeText({ min, max }: Range): string {
  if (max === Infinity) return `${min} or more`;
  return min === max ? `${min}` : `${min} to ${max}`;
}

function entriesText(entries: Range): string {
  if (entries.max === 0) return 'without entries';
  return entries.min === 1 && entries.max === Infinity
    ? 'with entries'
    : `with ${rangeText(entries)} entries`;
}

/** A filter in words: `the next 2 append-request from n0 to n1`. */
export function filterText(filter: PacketFilter, count: number): string {
  const amount = count === Infinity ? 'all' : count === 1 ? 'the next' : `the next ${count}`;
  const from = filter.from === undefined ? '' : ` from ${endpointNames(filter.from)}`;
  const to = filter.to === undefined ? '' : ` to ${endpointNames(filter.to)}`;
  const term = filter.term === undefined ? '' : ` of term ${rangeText(filter.term)}`;
  const entries = filter.entries === undefined ? '' : ` ${entriesText(filter.entries)}`;
  return `${amount} ${filter.kind ?? 'message'}${term}${entries}${from}${to}`;
}
