// A program may call `tick()` a million times, and parsing a line costs more than a tick. So a session builds
// the statement of a plain `tick N` itself.

import type { Statement } from '../syntax/ast.ts';
import { inputThrough, type ParsedChunk } from './pieces.ts';

/** The ticks of a plain `tick N`; infinite for any other text. */
export function plainTicksIn(text: string): number {
  return /^tick (0|[1-9][0-9]*)$/.test(text) ? Number(text.slice('tick '.length)) : Infinity;
}

/** What the parser makes of `tick N` in this line. */
export function tickLine(ticks: number, line: number): Pick<ParsedChunk, 'text' | 'statements'> {
  const text = `tick ${ticks}`;
  const span = { line, column: 1, endLine: line, endColumn: text.length + 1 };
  const number = { ...span, column: 'tick '.length + 1 };
  const count = { kind: 'number', value: ticks, text: `${ticks}`, span: number } as const;
  const statement: Statement = { span, action: { kind: 'tick', count } };
  return { text, statements: [statement] };
}

/**
 * The piece for `text`, if it and `last` are plain ticks. The parser has accepted `last`, so it could object only to a
 * larger number.
 */
export function tickAfter(last: ParsedChunk | undefined, text: string): ParsedChunk | undefined {
  if (!last?.test) return undefined;
  const [ticks, accepted] = [plainTicksIn(text), plainTicksIn(last.text)];
  if (ticks > accepted || accepted === Infinity) return undefined;
  const above = inputThrough(last);
  const sources = new Map(last.test.sources).set(last.test.file, `${above.text}${text}`);
  return { ...tickLine(ticks, above.lines + 1), test: { ...last.test, sources }, begins: 0, above };
}
