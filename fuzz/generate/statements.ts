// Parses the generator's lines, with a cache. Parsing a line costs as much as a few ticks, so lines that
// differ only in numbers or values are parsed once. The resulting statements have no meaningful spans.

import { NOWHERE, parseStatement, type Statement } from '../../dsl/index.ts';

const NUMBERS = /\d+/g;
const WRITE_LINE_PATTERN = /^(client \d+ (?:writes \w =|sends) )(v[\w-]+)(.*)$/;
const GENERATED_LINE_CACHE_MAX = 4_000;

const generatedLineCache = new Map<string, Statement>();

/** Parses a generated line, or takes it from the cache. Throws if the line is not a statement. */
export function statementOf(line: string): Statement {
  return generatedLineCache.get(line) ?? parseWriteLine(line) ?? parseAndCache(line);
}

/**
 * Builds `tick to TIME` without parsing. It makes up a third of all statements, and would rarely hit the
 * cache.
 */
export function tickTo(value: number): Statement {
  const span = NOWHERE;
  const time = { kind: 'number', value, text: `${value}`, span } as const;
  return { action: { time, kind: 'tickTo' }, span };
}

/**
 * Parses a write by way of a cached line with a placeholder, since every value is new. Undefined for other
 * lines.
 */
function parseWriteLine(line: string): Statement | undefined {
  const write = WRITE_LINE_PATTERN.exec(line);
  if (write === null) return undefined;
  const { action, span } = statementOf(`${write[1]}x${write[3]}`);
  const value = { kind: 'word', text: write[2], span } as const;
  if (action.kind === 'clientWrites') return { action: { ...action, value }, span };
  return action.kind === 'clientSends'
    ? { action: { ...action, command: value }, span }
    : undefined;
}

function parseAndCache(line: string): Statement {
  const statement = line.includes('"') ? parseStatement(line) : parseViaTemplate(line);
  // Clearing the whole cache is good enough, because the common lines soon return.
  if (generatedLineCache.size >= GENERATED_LINE_CACHE_MAX) generatedLineCache.clear();
  generatedLineCache.set(line, statement);
  return statement;
}

/** Parses `clog 3 -> 0 for 15` as `clog 1 -> 2 for 3`, and puts its own numbers back. */
function parseViaTemplate(line: string): Statement {
  const numbers: string[] = [];
  const { action, span } = parseStatement(line.replace(NUMBERS, (one) => `${numbers.push(one)}`));
  return { action: withNumbers(action, numbers), span };
}

function withNumbers<Part>(part: Part, numbers: readonly string[]): Part {
  if (typeof part !== 'object' || part === null) return part;
  if (Array.isArray(part)) return part.map((item: unknown) => withNumbers(item, numbers)) as Part;
  const copy = { ...part } as Record<string, unknown>;
  if (typeof copy['text'] === 'string') {
    copy['text'] = copy['text'].replace(NUMBERS, (place) => numbers[Number(place) - 1]);
    // Without `|| 0`, V8 would box this field; see the parser.
    if (copy['kind'] === 'number') copy['value'] = Number(copy['text']) || 0;
  } else {
    for (const name of Object.keys(copy)) {
      if (name !== 'span') copy[name] = withNumbers(copy[name], numbers);
    }
  }
  return copy as Part;
}
