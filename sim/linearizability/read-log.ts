// Reads the lines that Jepsen logs during a test, `INFO  jepsen.util - 0 :invoke :write 3` with
// tabs between the parts, and those of its `history.txt`, which start with the process.

import { type ParseCursor, type ParsedValue, keyword, recordSyntaxError } from './form.ts';
import { JEPSEN_EVENT_TYPES } from './read-event.ts';
import { readForm } from './read-form.ts';

/** The text before an operation in a log: the name of the logger, which depends on Jepsen's version. */
const JEPSEN_LOGGER_PREFIX =
  /\bjepsen\.(?:util|print)(?:\s-|:)?\s+(?=\d+(?:\s|$)|:\S|\S+\s+:(?:invoke|ok|fail|info)\b)/;

/**
 * Matches the text before an operation for any other logger. Only a type such as `:invoke` then marks an event.
 */
const OTHER_LOGGER_PREFIX = /\S[ \t]+(?=\d+[ \t]+:(?:invoke|ok|fail|info)\b)/;

/** Captures the process, the type and the function of a logged event. The value follows. */
const LOGGED_EVENT_HEAD = /^(\S+)\s+:([^\s:]+)\s+:(\S+)(?:\s+|$)/;

/** How an event of `history.txt` begins, even if it is cut off. */
const HISTORY_LINE_START = /^\d+(?:\s+:|\t)/;

/** Whether a text is a log, although it may begin with a bracket, as in `[2024-01-02 10:00:00] INFO`. */
export function isJepsenLog(text: string): boolean {
  return /^\s*(?:[^\s[({#;]|\[\w|#\s)/.test(text) && loggerPrefixOf(text) !== undefined;
}

/** The pattern of the logger's prefix in this log. Undefined for `history.txt`, whose lines have no prefix. */
function loggerPrefixOf(text: string): RegExp | undefined {
  if (JEPSEN_LOGGER_PREFIX.test(text)) return JEPSEN_LOGGER_PREFIX;
  return !/^\s*\S+\s+:/.test(text) && OTHER_LOGGER_PREFIX.test(text)
    ? OTHER_LOGGER_PREFIX
    : undefined;
}

/** Reads lines as maps with the same fields as in the other formats. */
export function readLog(cursor: ParseCursor): readonly ParsedValue[] {
  const { text } = cursor;
  const mark = loggerPrefixOf(text);
  const events: ParsedValue[] = [];
  /** The line of the last event. */
  let last = '';
  for (let end = cursor.at - 1; end < text.length && cursor.problem === undefined;) {
    const start = end + 1;
    const newline = text.indexOf('\n', start);
    end = newline < 0 ? text.length : newline;
    const line = text.slice(start, end).trimEnd();
    if (line === '') continue;
    const skip = mark === undefined ? startOfEvent(line, last) : endOfLoggerPrefix(line, mark);
    if (skip !== undefined) {
      events.push(...readLine(cursor, line, start, skip));
      last = line;
    } else if (newline < 0 && withDigitsZeroed(last).startsWith(withDigitsZeroed(line))) {
      recordSyntaxError(cursor, start, 'this line is not complete; the file seems to be cut off');
    }
  }
  if (text.trim() === '') recordSyntaxError(cursor, 0, 'the file is empty');
  else if (events.length === 0)
    recordSyntaxError(cursor, 0, 'there are no operations in this file');
  return events;
}

function endOfLoggerPrefix(line: string, mark: RegExp): number | undefined {
  const found = mark.exec(line);
  return found === null ? undefined : found.index + found[0].length;
}

/**
 * The offset of the event in a line of `history.txt`. Undefined if the line continues the error of the `last`
 * event.
 */
function startOfEvent(line: string, last: string): number | undefined {
  const own = line.trimStart();
  const type = LOGGED_EVENT_HEAD.exec(last.trimStart())?.[2];
  const isEvent =
    HISTORY_LINE_START.test(line) ||
    JEPSEN_EVENT_TYPES.includes(LOGGED_EVENT_HEAD.exec(own)?.[2] ?? '');
  return isEvent || (type !== 'info' && type !== 'fail') ? line.length - own.length : undefined;
}

/** Replaces each digit by 0, so that the beginnings of log lines can be compared without their timestamps. */
function withDigitsZeroed(line: string): string {
  return line.replace(/\d/g, '0');
}

function readLine(
  cursor: ParseCursor,
  line: string,
  start: number,
  skip: number,
): readonly ParsedValue[] {
  const at = start + skip;
  const found = LOGGED_EVENT_HEAD.exec(line.slice(skip));
  if (found === null) {
    recordSyntaxError(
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

function plain(text: string, at: number): ParsedValue {
  return { kind: 'plain', text, at };
}

/** Reads a logged event's value, which must end on its line. Any text after it becomes the field `error`. */
function readValue(
  cursor: ParseCursor,
  line: string,
  start: number,
  at: number,
): readonly ParsedValue[] {
  const end = start + line.length;
  if (at >= end)
    return recordSyntaxError(cursor, end, 'the value is missing; is the file cut off?') ?? [];
  const text = cursor.text.slice(at, end);
  const isLast = cursor.text.slice(end, end + 80).trim() === '';
  const inLine: ParseCursor = {
    text,
    isJson: false,
    at: 0,
    problem: undefined,
    ...(!isLast && { isLine: true }),
  };
  const value = readForm(inLine);
  if (inLine.problem !== undefined)
    return recordSyntaxError(cursor, at, inLine.problem.message) ?? [];
  if (value === undefined) return recordSyntaxError(cursor, at, 'the value is missing') ?? [];
  const rest = text.slice(inLine.at).trim();
  const error = rest === '' ? [] : [ERROR, plain(rest, at + inLine.at)];
  return [VALUE, withShiftedOffsets(value, at), ...error];
}

/**
 * Reads the error that follows a failed event's value. A log may have any text there, so syntax errors are
 * ignored.
 */
function readError(text: string, at: number): readonly ParsedValue[] {
  const inLine: ParseCursor = { text, isJson: false, at: 0, problem: undefined };
  const error = readForm(inLine) && readForm(inLine);
  return error === undefined ? [] : [ERROR, withShiftedOffsets(error, at)];
}

/** Shifts all offsets in a parsed value, so that they count from the start of the file. */
function withShiftedOffsets(form: ParsedValue, by: number): ParsedValue {
  const at = form.at + by;
  if (form.kind !== 'list' && form.kind !== 'map') return { ...form, at };
  return { ...form, items: form.items.map((item) => withShiftedOffsets(item, by)), at };
}
