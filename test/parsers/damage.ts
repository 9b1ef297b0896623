// Ways to damage valid input, for the properties of all parsers.

import * as fc from 'fast-check';
import { sweep } from '../setup/sweep.ts';

export const SEEDED = { seed: 1, numRuns: sweep(200, 30) };

const PIECES = [...'{}[]()":,#\\;=&%\n\r\t 0-.\0\u00a0\uFEFF', 'null', '1e999', '__proto__', '😀'];

/** A text of which a part is missing, or replaced by pieces of syntax. */
export function damagedText(text: string): fc.Arbitrary<string> {
  const put = fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 4 });
  const length = fc.oneof(fc.nat(8), fc.nat(text.length));
  return fc
    .tuple(fc.noBias(fc.nat(text.length)), length, put)
    .map(([at, cut, by]) => text.slice(0, at) + by + text.slice(at + cut));
}

/** A copy of data in which one part, at any depth, is missing or is any other value. It stays valid JSON. */
export function damagedData(data: unknown): fc.Arbitrary<unknown> {
  const other = fc.oneof(
    fc.constantFrom(undefined, null, -1, 1e300, '', [], {}, [null]),
    fc.jsonValue({ maxDepth: 1 }),
  );
  return fc.tuple(fc.noBias(fc.constantFrom(...pathsIn(data))), other).map(([path, by]) => {
    return JSON.parse(JSON.stringify(replaced(data, path, by)) ?? 'null') as unknown;
  });
}

/** Both kinds of damage to lines of JSON. */
export function damagedLines(text: string): fc.Arbitrary<string> {
  const data = text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
  const rewritten = damagedData(data).map((all) =>
    [all]
      .flat()
      .map((line) => `${JSON.stringify(line)}\n`)
      .join(''),
  );
  return fc.oneof(damagedText(text), rewritten, rewritten);
}

function pathsIn(data: unknown): string[][] {
  const parts = typeof data === 'object' && data !== null ? Object.entries(data) : [];
  return [[], ...parts.flatMap(([name, part]) => pathsIn(part).map((path) => [name, ...path]))];
}

function replaced(data: unknown, [name, ...rest]: string[], by: unknown): unknown {
  if (name === undefined) return by;
  const whole = data as Record<string, unknown>;
  return Object.assign(Array.isArray(data) ? [] : {}, whole, {
    [name]: replaced(whole[name], rest, by),
  });
}
