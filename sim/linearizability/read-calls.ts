// Reads operations that have their call and their return in one record, with the times of both. That is
// `porcupine.Operation` as JSON. Source: github.com/anishathalye/porcupine, model.go.

import {
  fieldOf,
  fieldsOf,
  type ParsedValue,
  isNonZeroValue,
  keyword,
  nil,
  normalizedName,
  keywordOrStringOf,
} from './form.ts';
import { etcdEvents, isEtcdRequest } from './read-etcd.ts';
import {
  type ParsedEvent,
  FUNCTION_BY_SPELLING,
  IRRELEVANT_FIELD,
  readEvent,
  type EventStamp,
} from './read-event.ts';
import { hasSuccess, isUnanswered, readOutput } from './read-output.ts';
import { type ReadDiagnostics, fieldPhrase } from './remarks.ts';

/** The known fields of a Porcupine record. `Metadata` only serves Porcupine's visualization. */
const PORCUPINE_RECORD_FIELDS = [
  'clientid',
  'input',
  'call',
  'calltime',
  'output',
  'return',
  'returntime',
  'metadata',
];

/**
 * Whether the values are Porcupine records. A vote of the first three decides, so one damaged record cannot
 * mislead.
 */
export function arePorcupineRecords(forms: readonly ParsedValue[]): boolean {
  const first = forms.slice(0, 3);
  return first.length > 0 && 2 * first.filter(isPorcupineRecord).length >= first.length;
}

function isPorcupineRecord(form: ParsedValue): boolean {
  if (fieldOf(form, 'type') !== undefined) return false;
  return fieldOf(form, 'input') !== undefined && timeFieldOf(form, 'call') !== undefined;
}

/** The field `call` or `return`. Most languages reserve one of these words, so `return_time` counts too. */
function timeFieldOf(record: ParsedValue, name: string): ParsedValue | undefined {
  return fieldOf(record, name) ?? fieldOf(record, `${name}time`);
}

/** The client of a record. Porcupine needs it only for drawing, so it may be missing. */
export function clientOf(record: ParsedValue): ParsedValue {
  return fieldOf(record, 'clientid') ?? { kind: 'plain', text: '0', at: record.at };
}

/** The location of a record in the input files. */
export interface RecordLocation {
  readonly line: number;
  /** The location as reports print it: `line 3`, or `client-1/operations.json:3`. */
  readonly shown: string;
}

/**
 * Converts Porcupine records into call and return events. Each return is listed right after its call, so that
 * they pair up even if a client's operations overlap. Timestamps are replaced by their ranks, because
 * nanoseconds since 1970 do not fit into a double.
 */
export function readPorcupineRecords(
  records: readonly ParsedValue[],
  places: readonly RecordLocation[],
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const spans = records.map((record) => callAndReturnTimes(record, remarks));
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
      if (
        !PORCUPINE_RECORD_FIELDS.includes(field) &&
        !IRRELEVANT_FIELD.test(field) &&
        form.kind !== 'nil'
      )
        remarks.ignore(form.at, fieldPhrase(name));
    return eventsOf(record, call, end, flagged, remarks);
  });
}

function callAndReturnTimes(
  record: ParsedValue,
  remarks: ReadDiagnostics,
): readonly bigint[] | undefined {
  const span: bigint[] = [];
  for (const name of ['Call', 'Return']) {
    const form = timeFieldOf(record, name.toLowerCase());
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
function functionFieldOf(input: ParsedValue | undefined): ParsedValue | undefined {
  return ['f', 'op', 'type', 'kind'].map((name) => fieldOf(input, name)).find(Boolean);
}

function functionOf(input: ParsedValue | undefined): ParsedEvent['f'] | undefined {
  return FUNCTION_BY_SPELLING.get(normalizedName(keywordOrStringOf(functionFieldOf(input)) ?? ''));
}

/**
 * Converts one Porcupine record into events. `flagged` has the functions for which some record has `Ok: true`.
 */
function eventsOf(
  record: ParsedValue,
  call: EventStamp,
  end: EventStamp,
  flagged: ReadonlySet<string | undefined>,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const { at } = record;
  const input = fieldOf(record, 'input');
  const output = fieldOf(record, 'output') ?? nil(at);
  if (input?.kind !== 'map') {
    const message = '`Input` must be an object, such as {"Op":"put","Key":"x","Value":1}';
    return remarks.refuse(input?.at ?? at, message) ?? [];
  }
  const event = (
    type: string,
    f: ParsedValue,
    fields: readonly ParsedValue[],
    stamp: EventStamp,
  ): ParsedEvent[] => {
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
  const f = functionFieldOf(input);
  if (f === undefined || keywordOrStringOf(f) === undefined) {
    const message =
      'the `Input` needs an `Op` that is a word, such as "get", "put" or "append"; what a number means differs from model to model';
    return remarks.refuse(f?.at ?? input.at, message) ?? [];
  }
  const rest = fieldsOf(input).flatMap(({ label, form }) => (form === f ? [] : [label, form]));
  const invoked = event('invoke', f, rest, call).at(0);
  if (invoked === undefined) return [];
  // Go writes every field of a struct, also those that mean nothing for this operation.
  if (invoked.f === 'delete') {
    if (isNonZeroValue(invoked.value)) remarks.ignore(input.at, 'the `Value` of a delete');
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
