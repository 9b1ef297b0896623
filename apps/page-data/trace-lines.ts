// Checks the lines of a trace file, and reverses sim/view/text/trace-json.ts. Unknown fields pass through.

import { NO_REQUEST } from '../../core/index.ts';
import type { Failure } from '../../dsl/index.ts';
import { completeEvent, completeFailure, completeName } from '../../dsl/migrations/index.ts';
import {
  type Command,
  encodeCommand,
  endpointNamed,
  MESSAGE_FATE_TEXTS,
  requestNamed,
  type TraceEvent,
} from '../../sim/index.ts';

/** A JSON object. */
export type Line = Record<string, unknown>;

/** Whether a value has at least the fields of a sample, with their types. Numbers must be whole. */
export function fits<Sample>(value: unknown, sample: Sample): value is Sample & Line {
  if (Array.isArray(sample)) {
    return Array.isArray(value) && value.every((item) => fits(item, sample[0]));
  }
  if (typeof sample === 'number') return Number.isSafeInteger(value);
  if (typeof value !== typeof sample || value === null) return false;
  if (typeof sample !== 'object') return true;
  return Object.entries(sample as Line).every(([name, field]) =>
    fits((value as Line)[name], field),
  );
}

const PLACE = { index: 0, term: 0 };
const CHANGES: Readonly<Record<string, object>> = {
  term: { to: 0 },
  vote: { candidate: 0 },
  role: { to: '', term: 0 },
  append: PLACE,
  truncate: { from: 0 },
  commit: { from: 0, to: 0 },
  start: { role: '', term: 0, votedFor: 0, end: PLACE, commitIndex: 0 },
  install: { ...PLACE, end: PLACE },
  stop: { condition: '' },
  fault: { code: '' },
  core: { event: { kind: '' } },
};
const EVENT = { i: 0, tick: 0, node: '', kind: '', text: '' };
const FAILURE = {
  file: '',
  span: { line: 0 },
  statement: '',
  message: '',
  expected: '',
  observed: '',
  why: [''],
  state: [{}],
};
const CAUSE = {
  sentence: '',
  facts: [['']],
  lines: [{ line: 0, text: '' }],
  steps: [{ event: 0, tick: 0, text: '' }],
};
const EDIT = { lines: CAUSE.lines, options: CAUSE.lines, dependent: CAUSE.lines };

/** The event in a line. Undefined if the line is none. */
export function eventOf(line: Line): TraceEvent | undefined {
  try {
    const { i, tick, node, kind, text, change, message, request, requests } = checked(line, EVENT);
    const event = {
      i,
      tick,
      node: endpointOf(node),
      kind,
      cause: checked(line.cause ?? -1, 0),
      line: checked(line.line ?? 0, 0),
      request: requestNamed(completeName(String(request))) ?? null,
      message: message ? packetOf(message) : null,
      text,
      ...(typeof line.fate === 'string' &&
        Object.hasOwn(MESSAGE_FATE_TEXTS, line.fate) && { fate: line.fate }),
      ...((line.said === 'log' || line.said === 'view' || line.said === 'own') && {
        said: line.said,
      }),
      ...(typeof line.service === 'string' && { service: line.service }),
      ...(requests ? { requests: checked(requests, ['']).map(requestOf) } : {}),
      ...(change
        ? { change: checked(change, CHANGES[checked(change, { kind: '' }).kind] ?? {}) }
        : {}),
    };
    for (const name of ['content', 'answer', 'found']) checked(event.change?.[name] ?? '', '');
    return event.cause < i ? completeEvent(event as unknown as TraceEvent) : undefined;
  } catch {
    return undefined;
  }
}

/** The `failure` of a last line. Undefined if it is none. */
export function failureOf(value: unknown): Failure | undefined {
  if (!fits(value, FAILURE) || !fits(value.cause ?? CAUSE, CAUSE)) return undefined;
  const { doubt: noteKind, ...written } = value as unknown as Failure & {
    readonly doubt?: Failure['noteKind'];
  };
  const failure = { ...written, ...(noteKind && { noteKind }), events: [] };
  return hasSoundData(failure) ? completeFailure(failure) : undefined;
}

/** Checks the fields that older traces lack. */
function hasSoundData(failure: Failure): boolean {
  const { reasons = [], about = {}, symptom = '', headline = '', story = '', cause } = failure;
  const { symptom: start = '', blame = '', edits = [], otherEdits = [], reference } = cause ?? {};
  const { text: comparison = '' } = reference ?? {};
  return (
    fits([symptom, headline, story, start, blame, comparison], ['']) &&
    fits([edits, otherEdits], [[EDIT]]) &&
    fits(cause?.covered ?? [], ['']) &&
    fits(cause?.others ?? [], CAUSE.lines) &&
    fits(about, {}) &&
    fits(about.nodes ?? [], [0]) &&
    fits(about.requests ?? [], [NO_REQUEST]) &&
    fits<unknown>(reasons, [[{ code: '', text: '' }]]) &&
    reasons
      .flat()
      .every(({ event }) => fits({ verbs: [], link: [], ...event }, { verbs: [''], link: [0] }))
  );
}

function packetOf(message: unknown): Line {
  const packet = checked(message, { kind: '', from: '', to: '' });
  const { ask, entries, request } = packet;
  const hasEntries = ['append-request', 'fetch-response'].includes(packet.kind);
  return {
    ...packet,
    from: endpointOf(packet.from),
    to: endpointOf(packet.to),
    ...(typeof request === 'string' && { request: requestOf(request) }),
    ...(fits(ask, { command: {} }) && { ask: { ...ask, command: commandOf(ask.command) } }),
    ...(hasEntries && { entries: checked(entries, [PLACE]).map(entryOf) }),
  };
}

function entryOf(entry: Line): Line {
  return { ...entry, command: commandOf(entry.command), request: requestOf(entry.request) };
}

function commandOf(command: unknown): string {
  return command === null ? '' : checked(encodeCommand(command as Command), '');
}

function requestOf(name: unknown): typeof NO_REQUEST {
  return requestNamed(completeName(String(name))) ?? NO_REQUEST;
}

function endpointOf(name: string): number {
  return checked(endpointNamed(completeName(name)), 0);
}

function checked<Sample>(value: unknown, sample: Sample): Sample & Line {
  if (fits(value, sample)) return value;
  throw new TypeError('not a field of a trace');
}
