// Reads operations that have their call and their return in one record, with the times of both. That is
// `porcupine.Operation` as JSON. Source: github.com/anishathalye/porcupine, model.go.

import { fieldOf, fieldsOf, type Form, isSet, keyword, nil, plainName, wordOf } from './form.ts';
import { etcdEvents, isEtcdRequest } from './read-etcd.ts';
import { type Event, FUNCTIONS, readEvent, type Stamp } from './read-event.ts';
import { hasSuccess, isUnanswered, readOutput } from './read-output.ts';
import { type Remarks, theField } from './remarks.ts';

/** The known fields of a Porcupine record. `Metadata` only serves Porcupine's visualization. */
const FIELDS = ['clientid', 'input', 'call', 'output', 'return', 'metadata'];

/**
 * Whether the values are Porcupine records. A vote of the first three decides, so one damaged record cannot
 * mislead.
 */
export function areCallRecords(forms: readonly Form[]): boolean {
  const first = forms.slice(0, 3);
  return first.length > 0 && 2 * first.filter(isCallRecord).length >= first.length;
}

function isCallRecord(form: Form): boolean {
  if (fieldOf(form, 'type') !== undefined) return false;
  return ['input', 'call'].every((name) => fieldOf(form, name) !== undefined);
}

/** The client of a record. Porcupine needs it only for drawing, so it may be missing. */
export function clientOf(record: Form): Form {
  return fieldOf(record, 'clientid') ?? { kind: 'plain', text: '0', at: record.at };
}

/** The location of a record in the input files. */
export interface Place {
  readonly line: number;
  /** The location as reports print it: `line 3`, or `client-1/operations.json:3`. */
  readonly shown: string;
}

/**
 * Converts Porcupine records into call and return events. Each return is listed right after its call, so that
 * they pair up even if a client's operations overlap. Timestamps are replaced by their ranks, because
 * nanoseconds since 1970 do not fit into a double.
 */
export function readCalls(
  records: readonly Form[],
  places: readonly Place[],
  remarks: Remarks,
): readonly Event[] {
  const spans = records.map((record) => spanOf(record, remarks));
  const times = [...new Set(spans.flatMap((span) => span ?? []))].sort((a, b) => (a < b ? -1 : 1));
  const ranks = new Map(times.map((time, offset) => [time, offset + 1]));
  const succeeding = records.filter((record) => hasSuccess(fieldOf(record, 'output')));
  const flagged = new Set(succeeding.map((record) => functionOf(fieldOf(record, 'input'))));
  return records.flatMap((record, offset) => {
    const span = spans[offset];
    if (span === undefined) return [];
    const { line, shown } = places[offset];
    const origin = `${shown}, time ${span.join('-')}`;
    const [call, end] = span.map((time) => ({ time: ranks.get(time) ?? 0, line, origin }));
    for (const { name, field, form } of fieldsOf(record))
      if (!FIELDS.includes(field) && form.kind !== 'nil') remarks.ignore(form.at, theField(name));
    return eventsOf(record, call, end, flagged, remarks);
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

/** The field of an `Input` that names its function. */
function nameOf(input: Form | undefined): Form | undefined {
  return ['f', 'op', 'type', 'kind'].map((name) => fieldOf(input, name)).find(Boolean);
}

function functionOf(input: Form | undefined): Event['f'] | undefined {
  return FUNCTIONS.get(plainName(wordOf(nameOf(input)) ?? ''));
}

/**
 * Converts one Porcupine record into events. `flagged` has the functions for which some record has `Ok: true`.
 */
function eventsOf(
  record: Form,
  call: Stamp,
  end: Stamp,
  flagged: ReadonlySet<string | undefined>,
  remarks: Remarks,
): readonly Event[] {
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
  if (isEtcdRequest(input)) {
    const blank = event('info', keyword('read', at), [], call).at(0);
    if (blank === undefined) return [];
    return etcdEvents({ input, output, isUnknown: isUnanswered(output), blank, end }, remarks);
  }
  const f = nameOf(input);
  if (f === undefined || wordOf(f) === undefined) {
    const message =
      'the `Input` needs an `Op` that is a word, such as "get", "put" or "append"; what a number means differs from model to model';
    return remarks.refuse(f?.at ?? input.at, message) ?? [];
  }
  const rest = fieldsOf(input).flatMap(({ label, form }) => (form === f ? [] : [label, form]));
  const invoked = event('invoke', f, rest, call).at(0);
  if (invoked === undefined) return [];
  // Go writes every field of a struct, also those that mean nothing for this operation.
  if (invoked.f === 'delete') {
    if (isSet(invoked.value)) remarks.ignore(input.at, 'the `Value` of a delete');
    invoked.value = undefined;
  }
  const { type, fields, value, succeeded } = readOutput(
    output,
    invoked,
    flagged.has(invoked.f),
    remarks,
  );
  const returns = event(type, f, fields, end);
  for (const each of returns) {
    each.value = value;
    each.succeeded &&= succeeded;
  }
  return [invoked, ...returns];
}
