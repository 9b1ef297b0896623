// Reads a history file, and detects its format from the content. It may be JSON or EDN, with one value per
// event or per operation, or with one list of such values. It may also be Jepsen's log.

import { assembleOperations, INITIAL_VALUE_PROCESS } from './assemble.ts';
import { type ParseCursor, fieldOf, type ParsedValue, type ParseProblem } from './form.ts';
import type { HistoryOperation, HistoryValue } from './operation.ts';
import { arePorcupineRecords, clientOf, readPorcupineRecords } from './read-calls.ts';
import { type ParsedEvent, ORDER_FIELDS, readEvent } from './read-event.ts';
import { readForm } from './read-form.ts';
import { saysWhetherKeyExists } from './read-output.ts';
import { type Occurrences, ReadDiagnostics } from './remarks.ts';
import { type HistoryFile, HistorySource } from './source.ts';

/** A feature of a history file that the check does not cover. */
export interface Unchecked {
  /** A description of the feature, such as `reads of several keys`. */
  readonly what: string;
  /** How often the feature occurs. `line` is its first occurrence. */
  readonly count: number;
  readonly line: number;
  /** The file that `line` is in, if the history has several files. */
  readonly file?: string;
  /** Set if ignoring the feature cannot change the verdict. */
  readonly harmless?: true;
  /** @internal Set for a field such as `time` that goes back: its name, for `orderedBy`. */
  readonly orderField?: string | undefined;
}

/** A history, or what is wrong with its text. Lines and columns count from 1. */
export type HistoryRead =
  | {
      readonly ok: true;
      readonly operations: readonly HistoryOperation[];
      /** Whether the operations' times are line numbers or event numbers. */
      readonly unit: 'lines' | 'events';
      readonly unchecked: readonly Unchecked[];
      /** Fields that the reader does not understand. The operations are those of the history without them. */
      readonly ignored?: readonly Unchecked[];
      /**
       * The number of successful reads whose values are not checked, including range reads that are not in
       * `operations`.
       */
      readonly readsLeftOut?: number;
    }
  | {
      readonly ok: false;
      readonly line: number;
      readonly column: number;
      readonly message: string;
      /** The file that `line` is in, if the history has several files. */
      readonly file?: string;
    };

/** How a history is read. */
export interface HistoryReadOptions {
  /** Whether every value is a `[key value]` pair. If false, the reader detects such pairs by itself. */
  readonly keyed: boolean;
  /** The value of every key at the start, in JSON or EDN. It becomes a write by the process `the start`. */
  readonly initial?: string | undefined;
  /** @internal Whether each key can have any value at the start. */
  readonly anyInitial?: boolean | undefined;
  /** Whether a read of nil says nothing about its key, as in the models of Knossos. It counts as stale then. */
  readonly ignoreNilReads?: boolean | undefined;
  /** @internal A field such as `time` whose order counts, instead of the order in the file. */
  readonly orderedBy?: string | undefined;
}

/**
 * Reads a history in one of the forms of docs/reference/histories.md. Never throws. If every event starts on its
 * own line, times are line numbers, otherwise event numbers. Both count from 1.
 */
export function readHistory(
  text: string,
  options: HistoryReadOptions = { keyed: false },
): HistoryRead {
  return readHistoryFiles([{ name: '', text }], options);
}

/**
 * Reads one history from one or more files. Several files can be merged only if their operations have
 * timestamps, which is the case if `clientsIn` is defined for each.
 */
export function readHistoryFiles(
  files: readonly HistoryFile[],
  { keyed, initial, anyInitial = false, ignoreNilReads = false, orderedBy }: HistoryReadOptions,
): HistoryRead {
  const source = new HistorySource(files);
  const { forms, problem } = source.read();
  if (problem !== undefined) return failedRead(source, problem);
  const remarks = new ReadDiagnostics();
  const ordered = orderedBy === undefined ? forms : inOrderOf(orderedBy, forms);
  if (ordered === undefined)
    return failedRead(source, { at: 0, message: 'an event lacks the field that gives the order' });
  const { events, unit } = eventsOf(ordered, source, remarks);
  const start = initial === undefined ? undefined : initialForm(initial);
  const assembled = assembleOperations(events, { keyed, initial: start, anyInitial }, remarks);
  if (remarks.problem !== undefined) return failedRead(source, remarks.problem);
  const listed = (occurrences: Occurrences): Unchecked[] =>
    [...occurrences]
      .sort(([, a], [, b]) => a.at - b.at)
      .map(([what, { count, at }]) => ({
        what,
        count,
        ...source.placeOf(at),
        ...(remarks.harmless.has(what) && { harmless: true }),
        ...(remarks.orderFields.has(what) && { orderField: remarks.orderFields.get(what) }),
      }));
  const all = isEmptyTextNil(forms, assembled) ? assembled.map(withEmptyTextAsNil) : assembled;
  const operations = ignoreNilReads ? all.map(staleIfNil) : all;
  const lack = whyNoEvidence(events, operations, arePorcupineRecords(forms));
  if (lack !== undefined) remarks.skip(events.at(0)?.at ?? 0, `any result, because ${lack}`);
  const leftOut = operations.filter(
    ({ stale, outcome, implied }) => stale && outcome === 'ok' && !implied,
  );
  return {
    ok: true,
    operations,
    unit,
    unchecked: listed(remarks.unchecked),
    ignored: listed(remarks.ignored),
    readsLeftOut: leftOut.length + remarks.scans,
  };
}

/** Why a history has no checkable result, so that any store would pass it. Undefined if it has one. */
function whyNoEvidence(
  events: readonly ParsedEvent[],
  operations: readonly HistoryOperation[],
  hasOutputs: boolean,
): string | undefined {
  if (!events.some(({ type }) => type === 'ok'))
    return hasOutputs ? 'every `Output` has an error or is unknown' : 'no operation succeeded';
  const isEvidence = ({ process, outcome, stale, request }: HistoryOperation): boolean =>
    process !== INITIAL_VALUE_PROCESS &&
    ['ok', 'mismatch'].includes(outcome) &&
    (!stale || request !== undefined);
  return operations.some(isEvidence) ? undefined : 'only reads that are left out succeeded';
}

/** The client ids in a file of timestamped Porcupine records. Undefined for any other text. */
export function clientsIn(text: string): ReadonlySet<string> | undefined {
  if (!/["':]call(?:[-_]?time)?\b/i.test(text)) return undefined;
  const { forms } = new HistorySource([{ name: '', text }]).read();
  if (!arePorcupineRecords(forms)) return undefined;
  return new Set(forms.map(clientOf).map((client) => ('text' in client ? client.text : '')));
}

function eventsOf(
  forms: readonly ParsedValue[],
  source: HistorySource,
  remarks: ReadDiagnostics,
): { events: readonly ParsedEvent[]; unit: 'lines' | 'events' } {
  const places = forms.map(({ at }) => source.placeOf(at));
  if (arePorcupineRecords(forms)) {
    const shown = places.map(({ file, line }) => ({
      line,
      shown: file === undefined ? `line ${line}` : `${file}:${line}`,
    }));
    return { events: readPorcupineRecords(forms, shown, remarks), unit: 'events' };
  }
  const isLinewise = places.every(({ line }, at) => at === 0 || line > places[at - 1].line);
  const events = forms.map((form, offset) => {
    const { line } = places[offset];
    return readEvent(form, { time: isLinewise ? line : offset + 1, line }, remarks);
  });
  const unit = isLinewise ? 'lines' : 'events';
  const ofClients = forms.filter((_, offset) => events[offset] !== undefined);
  for (const name of ORDER_FIELDS) noteDecreasingField(ofClients, name, remarks);
  return { events: events.filter((event) => event !== undefined), unit };
}

/** Reports each place where a field such as `time` decreases. The check still uses the order in the file. */
function noteDecreasingField(
  forms: readonly ParsedValue[],
  name: string,
  remarks: ReadDiagnostics,
): void {
  let last: string | undefined;
  for (const event of forms) {
    const form = fieldOf(event, name);
    if (form === undefined || !('text' in form)) continue;
    if (last !== undefined && compareTimes(form.text, last) < 0) remarks.ignoreOrder(form.at, name);
    last = form.text;
  }
}

/** The events, sorted by a field. Undefined if one of a client lacks it. Equal times keep their order. */
function inOrderOf(name: string, forms: readonly ParsedValue[]): ParsedValue[] | undefined {
  const timed: (readonly [string, ParsedValue])[] = [];
  for (const event of forms) {
    const form = fieldOf(event, name);
    if (form !== undefined && 'text' in form) timed.push([form.text, event]);
    else if (readEvent(event, { time: 0, line: 0 }, new ReadDiagnostics()) !== undefined)
      return undefined;
  }
  return timed.sort(([one], [other]) => compareTimes(one, other)).map(([, event]) => event);
}

/** Nanoseconds since 1970 are too large for a `number`. */
function compareTimes(one: string, other: string): number {
  if ([one, other].every((text) => /^\d+$/.test(text))) return Number(BigInt(one) - BigInt(other));
  const step = Number(one) - Number(other);
  return Number.isNaN(step) ? Number(one > other) - Number(one < other) : step;
}

/**
 * Parses the initial value. Input that is not a single value is taken as a string, because a shell strips the
 * quotes.
 */
function initialForm(text: string): ParsedValue {
  const cursor: ParseCursor = { text: text.trim(), isJson: false, at: 0, problem: undefined };
  const form = readForm(cursor);
  if (cursor.text === 'null') return { kind: 'nil', at: 0 };
  return form !== undefined && cursor.at >= cursor.text.length
    ? form
    : { kind: 'text', text, at: 0 };
}

/**
 * Porcupine's key-value model has no nil: a missing key reads as "". That holds for a history of its records
 * unless an `Output` tells the two apart.
 */
function isEmptyTextNil(
  forms: readonly ParsedValue[],
  operations: readonly HistoryOperation[],
): boolean {
  return (
    arePorcupineRecords(forms) &&
    !forms.some((record) => saysWhetherKeyExists(fieldOf(record, 'output'))) &&
    operations.every(({ versions }) => versions === undefined)
  );
}

function withEmptyTextAsNil(operation: HistoryOperation): HistoryOperation {
  const convert = (value: HistoryValue): HistoryValue => (value === '""' ? null : value);
  let { call } = operation;
  if (call.kind === 'write') call = { ...call, value: convert(call.value) };
  if (call.kind === 'cas') call = { ...call, from: convert(call.from), to: convert(call.to) };
  return { ...operation, call, result: convert(operation.result) };
}

function staleIfNil(operation: HistoryOperation): HistoryOperation {
  const { call, outcome, result } = operation;
  const isNilRead = call.kind === 'read' && outcome === 'ok' && result === null;
  return isNilRead ? { ...operation, stale: true } : operation;
}

function failedRead(source: HistorySource, { at, message }: ParseProblem): HistoryRead {
  return { ok: false, ...source.placeOf(at), column: source.columnOf(at), message };
}
