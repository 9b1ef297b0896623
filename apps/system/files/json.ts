// Parses JSON that people edit, and locates mistakes. Node gives a position for only some mistakes,
// and before version 22 never a line.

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
    mistake = describeJsonMistakeAt(text, validJsonPrefixLength(text));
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

function describeJsonMistakeAt(text: string, offset: number): { offset: number; problem: string } {
  const end = text.slice(0, offset).trimEnd().length;
  if (offset === text.length)
    return { offset: end, problem: end === 0 ? 'the file is empty' : 'the file ends too early' };
  const found = String.fromCodePoint(text.codePointAt(offset) ?? 0);
  if (text[end - 1] === ',' && ']}'.includes(found))
    return { offset: end - 1, problem: `a comma must not come before ${found}` };
  if (/^\/[/*]/.test(text.slice(offset, offset + 2)))
    return { offset, problem: 'comments are not allowed' };
  if (/[\r\n]/.test(found)) return { offset, problem: 'the line ends inside a value' };
  const isSeparable = isJsonPrefix(`${text.slice(0, offset)},${found}`);
  if (isSeparable && '"{['.includes(found)) return { offset: end, problem: 'a comma is missing' };
  return { offset, problem: `${JSON.stringify(found)} is not expected here` };
}

/** The length of the longest prefix of a text that could still become valid JSON. */
function validJsonPrefixLength(text: string): number {
  let [low, high] = [0, text.length];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (isJsonPrefix(text.slice(0, middle))) low = middle;
    else high = middle - 1;
  }
  return low;
}

function isJsonPrefix(start: string): boolean {
  try {
    JSON.parse(start);
    return true;
  } catch (error) {
    const { message } = error as Error;
    const position = / at position (\d+)(?: \(line \d+ column \d+\))?$/.exec(message)?.[1];
    return message === 'Unexpected end of JSON input' || Number(position) >= start.length;
  }
}
