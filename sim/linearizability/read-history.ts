// Reads a history from the text of a file. The text shows its format: JSON or EDN, with one value
// per event or per operation or one list of them, or the lines of Jepsen's log.

import { assemble, START } from './assemble.ts';
import { type Cursor, fieldOf, type Form, type FormProblem } from './form.ts';
import type { HistoryOperation } from './operation.ts';
import { areCallRecords, clientOf, readCalls } from './read-calls.ts';
import { type Event, ORDER_FIELDS, readEvent } from './read-event.ts';
import { readForm } from './read-form.ts';
import { type Occurrences, Remarks, theField } from './remarks.ts';
import { type HistoryFile, Source } from './source.ts';

/** Something in a file that its operations do not express, so that their check says nothing about it. */
export interface Unchecked {
  /** Such as `reads of several keys`. */
  readonly what: string;
  /** How often it occurs, and in which line first. */
  readonly count: number;
  readonly line: number;
  /** The file of that line, if there are several. */
  readonly file?: string;
}

/** A history, or what is wrong with its text. Lines and columns count from 1. */
export type HistoryRead =
  | {
      readonly ok: true;
      readonly operations: readonly HistoryOperation[];
      /** What the times of the operations refer to. */
      readonly unit: 'lines' | 'events';
      readonly unchecked: readonly Unchecked[];
      /** Fields that the reader does not understand. The operations are those of the history without them. */
      readonly ignored?: readonly Unchecked[];
      /** The answered reads whose values are not checked. Not all of them are among the operations. */
      readonly readsLeftOut?: number;
    }
  | {
      readonly ok: false;
      readonly line: number;
      readonly column: number;
      readonly message: string;
      /** The file of that line, if there are several. */
      readonly file?: string;
    };

/** How a history is read. */
export interface HistoryReadOptions {
  /**
   * Whether every value is a pair of a key and a value. If false, the values themselves show it.
   */
  readonly keyed: boolean;
  /** The value of every key at the start, in JSON or EDN. It becomes a write by the process `the start`. */
  readonly initial?: string | undefined;
  /** @internal Whether each key can have any value at the start. */
  readonly anyInitial?: boolean | undefined;
  /** Whether a read of nil says nothing about its key, as in the models of Knossos. It counts as stale then. */
  readonly ignoreNilReads?: boolean | undefined;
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

/** Reads one history from several files. That needs times in all of them, so `clientsIn` must know their clients. */
export function readHistoryFiles(
  files: readonly HistoryFile[],
  { keyed, initial, anyInitial = false, ignoreNilReads = false }: HistoryReadOptions,
): HistoryRead {
  const source = new Source(files);
  const { forms, problem } = source.read();
  if (problem !== undefined) return refusal(source, problem);
  const remarks = new Remarks();
  const { events, unit } = eventsOf(forms, source, remarks);
  const start = initial === undefined ? undefined : initialForm(initial);
  const all = assemble(events, { keyed, initial: start, anyInitial }, remarks);
  if (remarks.problem !== undefined) return refusal(source, remarks.problem);
  const listed = (occurrences: Occurrences): Unchecked[] =>
    [...occurrences]
      .sort(([, a], [, b]) => a.at - b.at)
      .map(([what, { count, at }]) => ({ what, count, ...source.placeOf(at) }));
  const operations = ignoreNilReads ? all.map(staleIfNil) : all;
  const lack = whyNoEvidence(events, operations, areCallRecords(forms));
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

/** Every store passes a history without a result that is checked. Undefined if there is such a result. */
function whyNoEvidence(
  events: readonly Event[],
  operations: readonly HistoryOperation[],
  hasOutputs: boolean,
): string | undefined {
  if (!events.some(({ type }) => type === 'ok'))
    return hasOutputs ? 'every `Output` has an error or is unknown' : 'no operation succeeded';
  const isEvidence = ({ process, outcome, stale, request }: HistoryOperation): boolean =>
    process !== START && ['ok', 'mismatch'].includes(outcome) && (!stale || request !== undefined);
  return operations.some(isEvidence) ? undefined : 'only reads that are left out succeeded';
}

/** The clients in a text whose operations have their own times. Undefined for the other forms, and for other texts. */
export function clientsIn(text: string): ReadonlySet<string> | undefined {
  if (!/["':]call\b/i.test(text)) return undefined;
  const { forms } = new Source([{ name: '', text }]).read();
  if (!areCallRecords(forms)) return undefined;
  return new Set(forms.map(clientOf).map((client) => ('text' in client ? client.text : '')));
}

function eventsOf(
  forms: readonly Form[],
  source: Source,
  remarks: Remarks,
): { events: readonly Event[]; unit: 'lines' | 'events' } {
  const places = forms.map(({ at }) => source.placeOf(at));
  if (areCallRecords(forms)) {
    const shown = places.map(({ file, line }) => ({
      line,
      shown: file === undefined ? `line ${line}` : `${file}:${line}`,
    }));
    return { events: readCalls(forms, shown, remarks), unit: 'events' };
  }
  const isLinewise = places.every(({ line }, at) => at === 0 || line > places[at - 1].line);
  const events = forms.map((form, offset) => {
    const { line } = places[offset];
    return readEvent(form, { time: isLinewise ? line : offset + 1, line }, remarks);
  });
  const unit = isLinewise ? 'lines' : 'events';
  const ofClients = forms.filter((_, offset) => events[offset] !== undefined);
  for (const name of ORDER_FIELDS) noteDisorder(ofClients, name, remarks);
  return { events: events.filter((event) => event !== undefined), unit };
}

/** The order of the events in the file counts. Names a field such as `time` where it gives another order. */
function noteDisorder(forms: readonly Form[], name: string, remarks: Remarks): void {
  let last: string | undefined;
  for (const event of forms) {
    const form = fieldOf(event, name);
    if (form === undefined || !('text' in form)) continue;
    const step = Number(form.text) - Number(last);
    if (last !== undefined && (Number.isNaN(step) ? form.text < last : step < 0))
      remarks.ignore(form.at, `${theField(name)}, which goes back; the order in the file counts`);
    last = form.text;
  }
}

/** What is not one value is a text, because a shell takes the quotes away. */
function initialForm(text: string): Form {
  const cursor: Cursor = { text: text.trim(), isJson: false, at: 0, problem: undefined };
  const form = readForm(cursor);
  if (cursor.text === 'null') return { kind: 'nil', at: 0 };
  return form !== undefined && cursor.at >= cursor.text.length
    ? form
    : { kind: 'text', text, at: 0 };
}

function staleIfNil(operation: HistoryOperation): HistoryOperation {
  const { call, outcome, result } = operation;
  const isNilRead = call.kind === 'read' && outcome === 'ok' && result === null;
  return isNilRead ? { ...operation, stale: true } : operation;
}

function refusal(source: Source, { at, message }: FormProblem): HistoryRead {
  return { ok: false, ...source.placeOf(at), column: source.columnOf(at), message };
}
