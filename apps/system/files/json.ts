// Parses JSON that people edit, and locates mistakes. Node gives a position for only some mistakes,
// and before version 22 never a line.

import { parse, type ParseError, printParseErrorCode } from 'jsonc-parser';

/** Why a text is not JSON, and where. Lines and columns count from 1. */
interface JsonMistake {
  readonly line: number;
  readonly column: number;
  /** What is wrong, such as `a comma must not come before ]`. */
  readonly problem: string;
}

/** Parses JSON, and returns its value or its first syntax error with line and column. */
export function parseJson(
  text: string,
): { readonly ok: true; readonly value: unknown } | ({ readonly ok: false } & JsonMistake) {
  let mistake: { offset: number; problem: string } | undefined;
  try {
    const value: unknown = JSON.parse(text);
    mistake = findTooDeepNesting(text);
    if (mistake === undefined) return { ok: true, value };
  } catch {
    mistake = findTooDeepNesting(text) ?? findSyntaxError(text);
  }
  const { offset, problem } = mistake;
  const lines = text.slice(0, offset).split(/\r\n|\n|\r/);
  return { ok: false, line: lines.length, column: lines[lines.length - 1].length + 1, problem };
}

/** Far more than any of our formats has, and little enough for code that recurses. */
const JSON_DEPTH_MAX = 100;

function findTooDeepNesting(json: string): { offset: number; problem: string } | undefined {
  let [depth, isInString] = [0, false];
  for (const { 0: sign, index: offset } of json.matchAll(/\\.|["[\]{}]/g)) {
    if (sign === '"') isInString = !isInString;
    else if (!isInString) depth += '[{'.includes(sign) ? 1 : -1;
    if (depth > JSON_DEPTH_MAX)
      return { offset, problem: `it is nested more than ${JSON_DEPTH_MAX} levels deep` };
  }
  return undefined;
}

const PROBLEMS: Partial<Record<string, string>> = {
  CommaExpected: 'a comma is missing',
  ColonExpected: 'a colon is missing',
  InvalidCommentToken: 'comments are not allowed',
  UnexpectedEndOfString: 'the line ends inside a value',
  InvalidEscapeCharacter: 'a backslash in this text must be written twice',
};

function findSyntaxError(text: string): { offset: number; problem: string } {
  const errors: ParseError[] = [];
  parse(text, errors, { disallowComments: true });
  const [{ offset, length, error }] = errors;
  const end = text.slice(0, offset).trimEnd().length;
  if (offset === text.length)
    return { offset: end, problem: end === 0 ? 'the file is empty' : 'the file ends too early' };
  const found = text.slice(offset, offset + Math.min(length, 40));
  if (text[end - 1] === ',' && ']}'.includes(found))
    return { offset: end - 1, problem: `a comma must not come before ${found}` };
  const code = printParseErrorCode(error);
  const problem = PROBLEMS[code] ?? `${JSON.stringify(found)} is not expected here`;
  return { offset: code === 'CommaExpected' ? end : offset, problem };
}
