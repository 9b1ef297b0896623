// Reads operations that have their call and their return in one record, with the times of both. That is
// `porcupine.Operation` as JSON. Source: github.com/anishathalye/porcupine, model.go.

import { fieldOf, type Form, isSet, keyword, nil, wordOf } from './form.ts';
import { etcdEvents, isEtcdRequest } from './read-etcd.ts';
import { type Event, readEvent, type Remarks, type Stamp } from './read-event.ts';

/** Whether a value is such a record. */
export function isCallRecord(form: Form | undefined): boolean {
  if (form === undefined || fieldOf(form, 'type') !== undefined) return false;
  return ['input', 'call'].every((name) => fieldOf(form, name) !== undefined);
}

/** The client of a record. Porcupine needs it only for drawing, so it may be missing. */
export function clientOf(record: Form): Form {
  return fieldOf(record, 'clientid') ?? { kind: 'plain', text: '0', at: record.at };
}

/** Where a record stands. */
export interface Place {
  readonly line: number;
  /** Such as `line 3`, or `client-1/operations.json:3`. */
  readonly shown: string;
}

/**
 * The events of records. Each return follows its call at once, because a client's operations may overlap. Their times
 * are ranks, because nanoseconds since 1970 do not fit into a number.
 */
export function readCalls(
  records: readonly Form[],
  places: readonly Place[],
  remarks: Remarks,
): readonly Event[] {
  const spans = records.map((record) => spanOf(record, remarks));
  const times = [...new Set(spans.flatMap((span) => span ?? []))].sort((a, b) => (a < b ? -1 : 1));
  const ranks = new Map(times.map((time, offset) => [time, offset + 1]));
  return records.flatMap((record, offset) => {
    const span = spans[offset];
    if (span === undefined) return [];
    const { line, shown } = places[offset];
    const origin = `${shown}, time ${span.join('-')}`;
    const [call, end] = span.map((time) => ({ time: ranks.get(time) ?? 0, line, origin }));
    return eventsOf(record, call, end, remarks);
  });
}

function spanOf(record: Form, remarks: Remarks): readonly bigint[] | undefined {
  const span: bigint[] = [];
  for (const name of ['Call', 'Return']) {
    const form = fieldOf(record, name.toLowerCase());
    if (form === undefined || !('text' in form) || !/^-?\d{1,20}$/.test(form.text)) {
      const message = `an operation needs \`${name}\`, a time as a whole number`;
      return remarks.refuse(form?.at ?? record.at, message);
    }
    span.push(BigInt(form.text));
  }
  if (span[0] <= span[1]) return span;
  return remarks.refuse(record.at, 'this operation returns before its call');
}

/** Fields of an `Output` that say that the client does not know the result. */
const UNANSWERED = ['error', 'unknown', 'clienterror', 'persisted', 'partialresponse'];

function eventsOf(record: Form, call: Stamp, end: Stamp, remarks: Remarks): readonly Event[] {
  const { at } = record;
  const input = fieldOf(record, 'input');
  const output = fieldOf(record, 'output') ?? nil(at);
  if (input?.kind !== 'map') {
    const message = '`Input` must be an object, such as {"Op":"put","Key":"x","Value":1}';
    return remarks.refuse(input?.at ?? at, message) ?? [];
  }
  const event = (type: string, f: Form, fields: readonly Form[], stamp: Stamp): Event[] => {
    const own = { process: clientOf(record), type: keyword(type, at), f };
    const items = Object.entries(own).flatMap(([name, form]) => [keyword(name, at), form]);
    const read = readEvent({ kind: 'map', items: [...fields, ...items], at }, stamp, remarks);
    return read === undefined ? [] : [read];
  };
  const isUnknown = UNANSWERED.some((name) => isSet(fieldOf(output, name)));
  if (isEtcdRequest(input)) {
    const blank = event('info', keyword('read', at), [], call).at(0);
    if (blank === undefined) return [];
    return etcdEvents({ input, output, isUnknown, blank, end }, remarks);
  }
  const f = ['f', 'op', 'type', 'kind'].map((name) => fieldOf(input, name)).find(Boolean);
  if (f === undefined || wordOf(f) === undefined) {
    const message =
      'the `Input` needs an `Op` that is a word, such as "get", "put" or "append"; what a number means differs from model to model';
    return remarks.refuse(f?.at ?? input.at, message) ?? [];
  }
  const calls = event('invoke', f, input.items, call);
  const kind = calls.at(0)?.f;
  // Go writes every field of a struct, also those that mean nothing for this operation.
  if (kind === 'delete') calls[0].value = undefined;
  const fields = output.kind === 'map' ? output.items : [keyword('value', at), output];
  const returns = event(isUnknown ? 'info' : 'ok', f, fields, end);
  for (const each of returns) {
    if (kind !== 'read') each.value = undefined;
    const flag =
      output.kind === 'map' ? fieldOf(output, kind === 'read' ? 'exists' : 'ok') : output;
    if (flag?.kind !== 'plain' || flag.text !== 'false') continue;
    if (kind === 'read' && flag !== output) each.value = nil(at);
    if (kind !== 'read' && kind !== 'delete') each.succeeded = false;
  }
  return [...calls, ...returns];
}
