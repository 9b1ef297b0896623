// Writes a trace as JSON lines: a header, one line per event, and an end. docs/trace.schema.json
// describes the fields.

import {
  decodeCommand,
  endpointName,
  isReadCommand,
  readCommand,
  type Packet,
  requestName,
  type TraceEvent,
} from '../../index.ts';

/**
 * The version of the JSON trace format. Raise it when a field is removed or changes its meaning, not when one
 * is added.
 */
export const TRACE_FORMAT = 1;

/** What is known about a run before it starts. */
export interface TraceStart {
  readonly version: string;
  readonly file: string;
  readonly test: string;
  readonly seed: string;
  readonly nodes: number;
  /** How many of the nodes start as learners. They have the highest ids. */
  readonly learners?: number;
}

/** The first line of a trace. */
export function traceHeader({ version, file, test, seed, nodes }: TraceStart): object {
  return { type: 'trace', format: TRACE_FORMAT, version, file, test, seed, nodes };
}

/**
 * A trace event in its JSON form. Fields that can hold a client use names (`n0`, `c1`); configurations use node
 * ids.
 */
export function eventObject(event: TraceEvent): object {
  const { i, tick, node, kind, cause, line, request, requests, message, change, text } = event;
  return {
    type: 'event',
    i,
    tick,
    node: endpointName(node),
    kind,
    cause: cause < 0 ? null : cause,
    line: line === 0 ? null : line,
    request: request === null ? null : requestName(request),
    ...(requests === undefined ? {} : { requests: requests.map(requestName) }),
    message: message === null ? null : messageObject(message),
    change: change ?? null,
    ...(event.fate && { fate: event.fate }),
    ...(event.said && { said: event.said }),
    ...(event.service !== undefined && { service: event.service }),
    text,
  };
}

function messageObject(message: Packet): object {
  const { from, to } = message;
  // Drop `newestRequest`: the checks attach it to a library's response, and it is not part of the message.
  const { newestRequest: _noted, ...own } = message as Packet & { newestRequest?: number };
  const named = { ...own, from: endpointName(from), to: endpointName(to) };
  switch (message.kind) {
    case 'append-request':
    case 'fetch-response':
      return { ...named, entries: message.entries.map(entryObject) };
    case 'client-request': {
      const { ask, request } = message;
      const asked = ask.kind === 'command' ? { ...ask, command: decodeCommand(ask.command) } : ask;
      return { ...named, request: requestName(request), ask: asked };
    }
    case 'client-response':
    case 'read-request':
    case 'read-response':
      return { ...named, request: requestName(message.request) };
    default:
      return named;
  }
}

function entryObject(
  entry: Extract<Packet, { kind: 'append-request' }>['entries'][number],
): object {
  const { index, term, kind, command, configuration, request, checksum } = entry;
  return {
    index,
    term,
    kind,
    command: kind === 'command' ? commandJson(command) : null,
    configuration,
    request: request.sequence > 0 ? requestName(request) : null,
    checksum,
  };
}

function commandJson(text: string): object {
  if (!isReadCommand(text)) return decodeCommand(text);
  return { kind: 'read', key: text.slice(readCommand('').length) };
}
