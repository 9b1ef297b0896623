// Reads JSON and EDN with the offsets of all parts, which `JSON.parse` does not return. Tags of EDN
// are skipped. Source: RFC 8259; github.com/edn-format/edn.

import {
  type ParseCursor,
  type ParsedValue,
  recordSyntaxError,
  recordUnclosedError,
} from './form.ts';

/** The deepest nesting allowed. A deeper file is refused, so that no file exhausts the stack. */
const DEPTH_MAX = 64;

const CLOSING_BRACKETS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/**
 * Reads the next value. Undefined at the end of the text, before a closing bracket of EDN, or after
 * a problem, which the cursor keeps.
 */
export function readForm(cursor: ParseCursor, depth = 0): ParsedValue | undefined {
  if (depth > DEPTH_MAX) return recordSyntaxError(cursor, cursor.at, 'this is nested too deeply');
  skipSpace(cursor);
  if (!skipDiscarded(cursor, depth)) return undefined;
  const { text, at, isJson } = cursor;
  const first = text.charAt(at);
  if (first === '') return undefined;
  if (first === '[') return readSequence(cursor, 'list', at, depth);
  if (first === '{') return readSequence(cursor, 'map', at, depth);
  if (first === '"') return readText(cursor);
  if (isJson) return readJsonToken(cursor);
  if (first === '(') return readSequence(cursor, 'list', at, depth);
  if (first === '#') return readTagged(cursor, depth);
  if (!')]}'.includes(first)) return readEdnToken(cursor);
  return depth === 0
    ? recordSyntaxError(cursor, at, `this ${first} has no opening bracket`)
    : undefined;
}

/** In EDN, commas count as white space, and so does the rest of a line after a semicolon. */
function skipSpace(cursor: ParseCursor): void {
  const { text, isJson } = cursor;
  for (;;) {
    const character = text.charAt(cursor.at);
    if (character === ';' && !isJson) {
      const newline = text.indexOf('\n', cursor.at);
      cursor.at = newline < 0 ? text.length : newline;
    } else if ((character === ',' && !isJson) || isSpace(text.charCodeAt(cursor.at))) {
      cursor.at += 1;
    } else {
      return;
    }
  }
}

/**
 * Whether a character is white space. Includes no-break spaces from copied text, and byte order marks in joined
 * files.
 */
function isSpace(code: number): boolean {
  if (code >= 0xa0) return /[\s\u200b]/.test(String.fromCharCode(code));
  return code === 32 || (code >= 9 && code <= 13);
}

/** Skips every `#_ x` of EDN. Returns false after a problem. */
function skipDiscarded(cursor: ParseCursor, depth: number): boolean {
  while (!cursor.isJson && cursor.text.startsWith('#_', cursor.at)) {
    const { at } = cursor;
    cursor.at += 2;
    if (readForm(cursor, depth + 1) === undefined)
      recordSyntaxError(cursor, at, 'nothing follows this #_');
    if (cursor.problem !== undefined) return false;
    skipSpace(cursor);
  }
  return true;
}

/** Reads up to the closing bracket. In JSON, there are colons and commas between the items. */
function readSequence(
  cursor: ParseCursor,
  kind: 'list' | 'map',
  at: number,
  depth: number,
): ParsedValue | undefined {
  const { text, isJson } = cursor;
  const close = CLOSING_BRACKETS[text.charAt(cursor.at)];
  const items: ParsedValue[] = [];
  cursor.at += 1;
  for (;;) {
    const last = cursor.at;
    skipSpace(cursor);
    const isValue = kind === 'map' && items.length % 2 === 1;
    const next = text.charAt(cursor.at);
    if (next === '')
      return recordUnclosedError(cursor, at, isJson && kind === 'map' ? 'object' : kind);
    if (next === close && !(isJson && isValue)) break;
    if (isJson && items.length > 0) {
      const wanted = isValue ? 'a colon' : `a comma or ${close}`;
      if (next !== (isValue ? ':' : ',')) {
        // Report a separator that is missing at the end of a line on that line, not on the next.
        const place = text.slice(last, cursor.at).includes('\n') ? last : cursor.at;
        return recordSyntaxError(cursor, place, `expected ${wanted}`);
      }
      cursor.at += 1;
      skipSpace(cursor);
    }
    const begin = text.charAt(cursor.at);
    if (isJson && kind === 'map' && !isValue && begin !== '"' && begin !== '') {
      return recordSyntaxError(cursor, cursor.at, 'a field name must be in double quotes');
    }
    const item = readForm(cursor, depth + 1);
    if (cursor.problem !== undefined) return undefined;
    const found = text.charAt(cursor.at);
    if (item !== undefined) items.push(item);
    else if (found !== '' && found !== close) {
      return recordSyntaxError(cursor, cursor.at, `expected ${close}, but found ${found}`);
    }
  }
  cursor.at += 1;
  if (kind === 'map' && items.length % 2 === 1) {
    return recordSyntaxError(cursor, at, 'this map has a key without a value');
  }
  return { kind, items, at };
}

function readText(cursor: ParseCursor): ParsedValue | undefined {
  const { text, at, isJson } = cursor;
  let end = at + 1;
  // A JSON string cannot span lines. Stop at the line's end, so that the error points at the incomplete line.
  while (end < text.length && text.charAt(end) !== '"' && !(isJson && text.charAt(end) === '\n')) {
    end += text.charAt(end) === '\\' ? 2 : 1;
  }
  if (text.charAt(end) !== '"') return recordUnclosedError(cursor, at, 'text');
  cursor.at = end + 1;
  if (!isJson) return { kind: 'text', text: unescaped(text.slice(at + 1, end)), at };
  try {
    return { kind: 'text', text: JSON.parse(text.slice(at, end + 1)) as string, at };
  } catch {
    const message = 'this text contains a character or an escape that JSON does not allow';
    return recordSyntaxError(cursor, at, message);
  }
}

function unescaped(text: string): string {
  return text.replace(/\\(u[0-9a-fA-F]{4}|[\s\S])/g, (_, escape: string) =>
    escape.length > 1
      ? String.fromCharCode(Number.parseInt(escape.slice(1), 16))
      : (ESCAPES[escape] ?? escape),
  );
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

/**
 * Reads EDN that starts with `#`. The set `#{…}` becomes a list, and `#tag x` becomes x. `##Inf`, `##NaN` and
 * Clojure's `#'name` are single tokens.
 */
function readTagged(cursor: ParseCursor, depth: number): ParsedValue | undefined {
  const { text, at } = cursor;
  if (/[#']/.test(text.charAt(at + 1))) return readEdnToken(cursor);
  cursor.at += 1;
  if (text.charAt(cursor.at) === '{') return readSequence(cursor, 'list', at, depth);
  skipToken(cursor, EDN_DELIMITERS);
  return readForm(cursor, depth + 1) ?? recordSyntaxError(cursor, at, 'nothing follows this #');
}

/** The characters that end a token, besides white space. */
const EDN_DELIMITERS = ',;()[]{}"';
const JSON_DELIMITERS = ',:[]{}"';

/** Moves to the end of a token. */
function skipToken(cursor: ParseCursor, stops: string): void {
  const { text } = cursor;
  while (cursor.at < text.length && !isSpace(text.charCodeAt(cursor.at))) {
    if (stops.includes(text.charAt(cursor.at))) return;
    cursor.at += 1;
  }
}

function readEdnToken(cursor: ParseCursor): ParsedValue {
  const { text, at } = cursor;
  // An EDN character literal: the character after the backslash belongs to it, even if it is a delimiter.
  if (text.charAt(at) === '\\') cursor.at += 2;
  skipToken(cursor, EDN_DELIMITERS);
  const token = text.slice(at, cursor.at);
  if (token === 'nil') return { kind: 'nil', at };
  if (token.startsWith('\\')) return { kind: 'text', text: token.slice(1), at };
  if (token.startsWith(':') && token.length > 1) {
    return { kind: 'keyword', text: token.slice(1), at };
  }
  // In EDN, 4.0 is not 4.
  const decimal = normalizedDecimal(token)?.replace(/^-?\d+$/, '$&.0');
  return { kind: 'plain', text: decimal ?? normalizedInteger(token), at };
}

/** Matches JSON's booleans and numbers, and the `NaN` and `Infinity` that Python writes. */
const JSON_NUMBER_OR_BOOLEAN =
  /^(true|false|NaN|-?Infinity|-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?)$/;

function readJsonToken(cursor: ParseCursor): ParsedValue | undefined {
  const { text, at } = cursor;
  skipToken(cursor, JSON_DELIMITERS);
  const token = text.slice(at, cursor.at);
  if (token === 'null') return { kind: 'nil', at };
  // JSON has one kind of number, so 4.0 is 4.
  if (JSON_NUMBER_OR_BOOLEAN.test(token))
    return { kind: 'plain', text: normalizedDecimal(token) ?? normalizedInteger(token), at };
  return recordSyntaxError(
    cursor,
    at,
    `${token.slice(0, 40) || text.charAt(at)} is not valid JSON`,
  );
}

/** Normalizes an integer for comparison: drops a plus sign, leading zeros and Clojure's suffix `N`. */
function normalizedInteger(text: string): string {
  if (text.charAt(0) > '0' && !text.endsWith('N')) return text;
  const whole = /^([+-]?)0*(\d+)N?$/.exec(text);
  if (whole === null) return text;
  const [, sign, digits] = whole;
  return sign === '-' && digits !== '0' ? `-${digits}` : digits;
}

/** A number with a fraction or an exponent. Four digits of an exponent are more than any float has. */
const DECIMAL = /^(?=[^.eE]*[.eE])([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d{1,4}))?$/;

/** The most zeros that are written out beside the digits of a number. Any double that is whole has fewer. */
const PADDING_MAX = { before: 5, after: 308 };

/**
 * One spelling for a number with a fraction or an exponent, so that `1.50` equals `1.5`, and `1e-07` equals `1e-7`.
 * It works on the digits, which a double would round. Undefined for any other text.
 */
function normalizedDecimal(text: string): string | undefined {
  const found = DECIMAL.exec(text);
  if (found === null) return undefined;
  const [, sign, whole, fraction = '', exponent = '0'] = found;
  const all = [...`${whole}${fraction}`];
  const first = all.findIndex((digit) => digit !== '0');
  if (first < 0) return '0';
  const digits = all.slice(first, all.findLastIndex((digit) => digit !== '0') + 1).join('');
  /** How many of the digits come before the point. */
  const point = whole.length - first + Number(exponent);
  const withPoint = (at: number): string =>
    at >= digits.length ? digits.padEnd(at, '0') : `${digits.slice(0, at)}.${digits.slice(at)}`;
  const minus = sign === '-' ? sign : '';
  if (-point > PADDING_MAX.before || point - digits.length > PADDING_MAX.after)
    return `${minus}${withPoint(1)}e${point - 1}`;
  return `${minus}${point > 0 ? withPoint(point) : `0.${'0'.repeat(-point)}${digits}`}`;
}
