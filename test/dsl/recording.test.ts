// A recorded run can always be read back, and so can those that earlier releases saved.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeFileText } from '../../apps/system/files/read.ts';
import { checksumMismatchWarning, withStatementChecksum } from '../../apps/system/files/seal.ts';
import { formatSource, recordingText, runTest, TestRun } from '../../dsl/index.ts';
import { quoted } from '../../dsl/syntax/operands.ts';
import { vocabulary } from '../../dsl/syntax/tokens.ts';
import { EDITION_NAMES } from '../../sim/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { parse } from './helpers.ts';

const AWKWARD = ['\n', '\r', '\t', ' ', '\u2028', '\u0085', '\ufffd', '"', '\\', '#', '$', '//'];
const piece = fc.oneof(
  fc.constantFrom(...AWKWARD, 'edition 0.7', 'end', 'use "a"', '> a', 'x'),
  fc.string({ unit: 'binary', maxLength: 3 }),
);
const message = fc.oneof(
  { weight: 9, arbitrary: fc.string({ unit: fc.oneof(piece, fc.constantFrom('\0', '\ud800')) }) },
  { weight: 1, arbitrary: piece.map((text) => text.repeat(120_000)) },
);
/** Any text that a string of the language can hold. */
const text = fc
  .string({ unit: piece, maxLength: 4 })
  // eslint-disable-next-line no-control-regex -- the parser rejects these, so no run has them
  .map((all) => all.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/g, ''));

parse('cluster of 1');
const keywords = vocabulary().flatMap(({ name }) => /^Keyword ([a-z]+)$/.exec(name)?.[1] ?? []);
const value = fc.oneof(
  text.map(quoted),
  fc.constantFrom(...keywords),
  fc.constantFrom('7', '007', '-1', 'é', 'a-b'),
);

describe('a recorded run', () => {
  slow.test('parses, and repeats the run, whatever its message, names and values', async () => {
    const edition = fc.constantFrom(...EDITION_NAMES);
    const seed = text.filter((one) => one !== '');
    const parts = fc.record({ edition, message, name: text, seed, key: value, value });
    const property = fc.property(parts, (given) => {
      const written = parse(`edition ${given.edition}
        define put $key $value
          client 1 writes $key = $value
          client $value $key
        end
        test ${quoted(given.name)}
        for $value in ${given.value}
        no convergence
        cluster of 1
        elect 0
        put ${given.key} $value
        client 2 reads $value
        when 0 has committed $value: client 3 sends $value
        tick 3
        check 0.stateMachine.x is not $value`).tests.at(0);
      fc.pre(written !== undefined);
      const run = new TestRun(written, { seed: given.seed, record: true });
      while (!run.advance(100));
      const comments = [`assertion: ${given.message}`, given.name];
      const saved = withStatementChecksum(recordingText(written, run.recording, { comments }));
      const file = decodeFileText(Buffer.from(saved), 'saved.raft');
      expect(file).toEqual({ ok: true, text: saved });
      const { tests, diagnostics } = parse(saved);
      expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
      expect(runTest(tests[0]).hash).toBe(run.result().hash);
      expect(saved).toMatch(/\nedition \S+ {2}# saved by .*\nplan\n/);
      expect(checksumMismatchWarning('saved.raft', saved)).toBeUndefined();
    });
    await fc.assert(property, { seed: 1, numRuns: sweep(1_000, 60) });
  });

  test('only warns of an ambiguous line in canonical syntax, but rejects an ambiguous alternative wording', () => {
    const severities = (head: string, line: string): string[] =>
      parse(`edition 1.2\n${head}\ncluster of 3\nclient 1 writes x = 7\n${line}`).diagnostics.map(
        (one) => one.severity,
      );
    expect(severities('', 'client 2 reads 7')).toEqual(['error']);
    expect(severities('plan', 'client 2 reads 7')).toEqual(['warning']);
    expect(severities('plan', '2 are killed')).toEqual(['error']);
  });

  test('cannot have a seed with a control character, which `shrink --seed` rejects', async () => {
    const folder = folderWith({ 'a.raft': 'cluster of 1\n' });
    expect((await whitewater(folder, ['shrink', 'a.raft', '--seed', 'a\u0001'])).err).toContain(
      'cannot be a seed',
    );
  });
});

describe.each(['0.6.0', '0.7.0'])(
  'a multi-line failure message in a run saved by release %s',
  (version) => {
    const saved = readFileSync(`fixtures/stored/${version}.panic.plan.raft`, 'utf8');
    const codesOf = (text: string): string[] => parse(text).diagnostics.map(({ code }) => code);

    test.each(['\n', '\r\n'])('is parsed as a comment, with line ends %j', async (ending) => {
      const folder = folderWith({ 'a.raft': saved.replaceAll('\n', ending) });
      for (const command of ['check', 'run']) {
        const { status, out, err } = await whitewater(folder, [command, 'a.raft']);
        expect(out + err).not.toMatch(/warning|error:/);
        expect(status).toBe(0);
      }
    });

    test('keeps the line numbers, and the file’s checksum survives `fmt`', () => {
      const formatted = formatSource('a.raft', saved);
      expect(parse(saved).tests[0].clusterSpan.line).toBe(10);
      expect(formatted.ok && formatted.text).toMatch(/\n# +left: 1\n/);
      expect(formatted.ok && checksumMismatchWarning('a.raft', formatted.text)).toBeUndefined();
    });

    test('is a syntax error once the file was edited or truncated', () => {
      const changed = [
        saved.replace('\n', '\nseed 5\n'),
        saved.replace(/.*\n$/, ''),
        saved.replace(/ +# saved by.*/, ''),
        `stray\n${saved}`,
      ];
      for (const text of changed) expect(codesOf(text)).toContain('unknown-command');
    });
  },
);
