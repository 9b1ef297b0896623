// Reads texts that are not histories.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readHistory } from '../../sim/linearizability/index.ts';

/** Adds the tests, with `runs` random texts each. */
export function testGarbage(runs: number): void {
  describe('the history parser never throws on input', () => {
    const pieces = [
      '{',
      '}',
      '[',
      ']',
      '(',
      '"',
      ':',
      ',',
      '#',
      '#_',
      '\\',
      ';',
      '\n',
      '\t',
      ' ',
      '0',
      '-',
    ];
    const words = [
      'nil',
      'process',
      ':process',
      ':type',
      ':invoke',
      'read',
      'INFO  jepsen.util - 0',
      '\u0000',
      '😀',
    ];
    const soup = fc
      .array(fc.constantFrom(...pieces, ...words), { maxLength: 60 })
      .map((all) => all.join(''));

    test('made of random pieces', async () => {
      await fc.assert(
        fc.property(fc.oneof(soup, fc.string({ unit: 'binary' })), fc.boolean(), (text, keyed) => {
          const found = readHistory(text, { keyed });
          if (!found.ok) expect(found.line).toBeGreaterThan(0);
        }),
        { numRuns: runs, seed: 4 },
      );
    });

    test('made of a valid file with one piece replaced', async () => {
      const names = ['stale-read.jsonl', 'register.edn', 'keyed.edn', 'flip-back.log'];
      const texts = names.map((name) => readFileSync(`fixtures/histories/${name}`, 'utf8'));
      await fc.assert(
        fc.property(
          fc.constantFrom(...texts),
          fc.nat(900),
          fc.nat(40),
          soup,
          (text, at, length, put) => {
            const damaged = text.slice(0, at) + put + text.slice(at + length);
            const found = readHistory(damaged);
            if (found.ok) return;
            const lines = damaged.split('\n');
            expect(found.line).toBeLessThanOrEqual(lines.length);
            expect(found.column).toBeLessThanOrEqual(lines[found.line - 1].length + 1);
          },
        ),
        { numRuns: runs, seed: 5 },
      );
    });

    test.each(['[', '{"a":', '#_', '#a ', ' ', '"', '[[', ';', '#_1 ', '0\t', '\\'])(
      'made of many %j',
      (piece) => {
        expect(typeof readHistory(`{${piece.repeat(300_000)}`).ok).toBe('boolean');
        expect(typeof readHistory(piece.repeat(300_000)).ok).toBe('boolean');
      },
    );
  });
}
