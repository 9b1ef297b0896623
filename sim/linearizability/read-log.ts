// Reads the lines that Jepsen logs during a test, `INFO  jepsen.util - 0 :invoke :write 3` with
// tabs between the parts, and those of its `history.txt`, which start with the process.

import { type Cursor, type Form, keyword, refuse } from './form.ts';
import { TYPES } from './read-event.ts';
import { readForm } from './read-form.ts';

/** The text before an operation in a log: the name of the logger, which depends on Jepsen's version. */
const MARK =
  /\bjepsen\.(?:util|print)(?:\s-|:)?\s+(?=\d+(?:\s|$)|:\S|\S+\s+:(?:invoke|ok|fail|info)\b)/;

/**
 * Matches the text before an operation for any other logger. Only a type such as `:invoke` then marks an event.
 */
const OTHER_MARK = /\S[ \t]+(?=\d+[ \t]+:(?:invoke|ok|fail|info)\b)/;

/** Captures the process, the type and the function of a logged event. The value follows. */
const EVENT = /^(\S+)\s+:([^\s:]+)\s+:(\S+)(?:\s+|$)/;

/** How an event of `history.txt` begins, even if it is cut off. */
const BEGINNING = /^\d+(?:\s+:|\t)/;

/** Whether a text is a log, although it may begin with a bracket, as in `[2024-01-02 10:00:00] INFO`. */
export function isLog(text: string): boolean {
  return /^\s*(?:[^\s[({#;]|\[\w|#\s)/.test(text) && markOf(text) !== undefined;
}

/** The pattern of the logger's prefix in this log. Undefined for `history.txt`, whose lines have no prefix. */
function markOf(text: string): RegExp | undefined {
  if (MARK.test(text)) return MARK;
  return !/^\s*\S+\s+:/.test(text) && OTHER_MARK.test(text) ? OTHER_MARK : undefined;
}

/** Reads lines as maps with the same fields as in the other formats. */
export function readLog(cursor: Cursor): readonly Form[] {
  const { text } = cursor;
  const mark = markOf(text);
  const events: Form[] = [];
  /** The line of the last event. */
  let last = '';
  for (let end = cursor.at - 1; end < text.length && cursor.problem === undefined;) {
    const start = end + 1;
    const newline = text.indexOf('\n', start);
    end = newline < 0 ? text.length : newline;
    const line = text.slice(start, end).trimEnd();
    if (line === '') continue;
    const skip = mark === undefined ? startOfEvent(line, last) : endOfMark(line, mark);
    if (skip !== undefined) {
      events.push(...readLine(cursor, line, start, skip));
      last = line;
    } else if (newline < 0 && withoutDigits(last).startsWith(withoutDigits(line))) {
      refuse(cursor, start, 'this line is not complete; the file seems to be cut off');
    }
  }
  if (text.trim() === '') refuse(cursor, 0, 'the file is empty');
  else if (events.length === 0) refuse(cursor, 0, 'there are no operations in this file');
  return events;
}

function endOfMark(line: string, mark: RegExp): number | undefined {
  const found = mark.exec(line);
  return found === null ? undefined : found.index + found[0].length;
}

/**
 * The offset of the event in a line of `history.txt`. Undefined if the line continues the error of the `last`
 * event.
 */
function startOfEvent(line: string, last: string): number | undefined {
  const own = line.trimStart();
  const type = EVENT.exec(last.trimStart())?.[2];
  const isEvent = BEGINNING.test(line) || TYPES.includes(EVENT.exec(own)?.[2] ?? '');
  return isEvent || (type !== 'info' && type !== 'fail') ? line.length - own.length : undefined;
}

/** Replaces each digit by 0, so that the beginnings of log lines can be compared without their timestamps. */
function withoutDigits(line: string): string {
  return line.replace(/\d/g, '0');
}

function readLine(cursor: Cursor, line: string, start: number, skip: number): readonly Form[] {
  const at = start + skip;
  const found = EVENT.exec(line.slice(skip));
  if (found === null) {
    refuse(
      cursor,
      at,
      'this is not an event: expected JSON, EDN or a log line such as `0 :invoke :write 3`',
    );
    return [];
  }
  const [head, process, type, f] = found;
  const isNumber = /^-?\d+$/.test(process);
  const items = [
    PROCESS,
    isNumber ? plain(process, at) : keyword(process.replace(/^:/, ''), at),
    TYPE,
    keyword(type, at),
    F,
    keyword(f, at),
  ];
  if (type === 'invoke' || type === 'ok') {
    items.push(...readValue(cursor, line, start, at + head.length));
  } else items.push(...readError(line.slice(skip + head.length), at + head.length));
  return [{ kind: 'map', items, at }];
}

const PROCESS = keyword('process', 0);
const TYPE = keyword('type', 0);
const F = keyword('f', 0);
const VALUE = keyword('value', 0);
const ERROR = keyword('error', 0);

function plain(text: string, at: number): Form {
  return { kind: 'plain', text, at };
}

/** Reads a logged event's value, which must end on its line. Any text after it becomes the field `error`. */
function readValue(cursor: Cursor, line: string, start: number, at: number): readonly Form[] {
  const end = start + line.length;
  if (at >= end) return refuse(cursor, end, 'the value is missing; is the file cut off?') ?? [];
  const text = cursor.text.slice(at, end);
  const isLast = cursor.text.slice(end, end + 80).trim() === '';
  const inLine: Cursor = {
    text,
    isJson: false,
    at: 0,
    problem: undefined,
    ...(!isLast && { isLine: true }),
  };
  const value = readForm(inLine);
  if (inLine.problem !== undefined) return refuse(cursor, at, inLine.problem.message) ?? [];
  if (value === undefined) return refuse(cursor, at, 'the value is missing') ?? [];
  const rest = text.slice(inLine.at).trim();
  const error = rest === '' ? [] : [ERROR, plain(rest, at + inLine.at)];
  return [VALUE, moved(value, at), ...error];
}

/**
 * Reads the error that follows a failed event's value. A log may have any text there, so syntax errors are
 * ignored.
 */
function readError(text: string, at: number): readonly Form[] {
  const inLine: Cursor = { text, isJson: false, at: 0, problem: undefined };
  const error = readForm(inLine) && readForm(inLine);
  return error === undefined ? [] : [ERROR, moved(error, at)];
}

/** Shifts all offsets in a parsed value, so that they count from the start of the file. */
function moved(form: Form, by: number): Form {
  const at = form.at + by;
  if (form.kind !== 'list' && form.kind !== 'map') return { ...form, at };
  return { ...form, items: form.items.map((item) => moved(item, by)), at };
}
