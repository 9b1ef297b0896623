// Formatting keeps the meaning of a text, and formatting it again changes nothing.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatSource, runTest } from '../../dsl/index.ts';
import { parse } from './helpers.ts';
import { program } from './programs.ts';
import { sweep } from '../setup/sweep.ts';

function formatted(text: string): string {
  const result = formatSource('test.raft', text);
  if (!result.ok) throw new Error(result.diagnostics[0].message);
  return result.text;
}

/** The meaning of tests: the tree without positions, and keywords in one case. */
function meaning(text: string): unknown {
  const { tests, diagnostics } = parse(text);
  // Drawn commands may happen to read as a statement, which older editions only warn of.
  expect(diagnostics.filter(({ message }) => !message.startsWith('this reads as'))).toEqual([]);
  const shaped = tests.map(({ cluster, statements, seed, convergence, variables }) => [
    ...[cluster, statements, seed, convergence, [...variables]],
  ]);
  return JSON.parse(
    JSON.stringify(shaped, (key, value: unknown) =>
      key === 'span' || key === 'line' ? undefined : value,
    ),
  );
}

function comments(text: string): string[] {
  return text
    .split('\n')
    .filter((line) => !/^\s*>/.test(line))
    .map((line) => /#.*$/.exec(line.replace(/"[^"]*"/g, ''))?.[0]?.trimEnd() ?? '')
    .filter((comment) => comment !== '');
}

describe('formatting', () => {
  it('is idempotent', async () => {
    await fc.assert(
      fc.property(program, (text) => {
        const once = formatted(text);
        expect(formatted(once)).toBe(once);
      }),
      { numRuns: sweep(300, 25) },
    );
  });

  it('keeps the meaning', async () => {
    await fc.assert(
      fc.property(program, (text) => {
        expect(meaning(formatted(text))).toEqual(meaning(text));
      }),
      { numRuns: sweep(300, 25) },
    );
  });

  it('keeps comments', async () => {
    await fc.assert(
      fc.property(program, (text) => {
        expect(comments(formatted(text))).toEqual(comments(text));
      }),
      { numRuns: sweep(100, 15) },
    );
  });

  it('keeps the hash of a run', async () => {
    await fc.assert(
      fc.property(program, (text) => {
        const limits = { ticks: 400, statements: 200 };
        const hashes = (source: string): string[] =>
          parse(source, limits).tests.map((test) => runTest(test).hash);
        expect(hashes(formatted(text))).toEqual(hashes(text));
      }),
      { numRuns: sweep(60, 5) },
    );
  });

  it('gives the canonical form', () => {
    const before = [
      '# A claim.',
      'TEST   "Name"',
      'Cluster Of 3 with PREVOTE On ,electiontimeout 10 ..20',
      '',
      '',
      'SET N0.LEADERTIMEOUT to 0 # at once',
      'Repeat 2 Times',
      'client  Foo "Bar  baz"   {1  2}',
      '',
      'show   State',
      '>n0  as printed # not a comment',
      'end',
      'Check  STATEMACHINE.Data IS  Foo AND( NOT 0.State Is leader)   # twice',
      'define Elect $Node',
      'campaign $Node',
      'END',
      'cluster of 1',
      'Elect 0',
    ].join('\r\n');
    expect(formatted(before)).toBe(
      [
        '# A claim.',
        'test "Name"',
        'cluster of 3 with preVote On, electionTimeout 10..20',
        '',
        'set n0.leaderTimeout to 0  # at once',
        'repeat 2 times',
        '  client Foo "Bar  baz" {1 2}',
        '',
        '  show state',
        '  > n0  as printed # not a comment',
        'end',
        'check stateMachine.Data is Foo and (not 0.state is leader)  # twice',
        '',
        'define Elect $Node',
        '  campaign $Node',
        'end',
        'cluster of 1',
        'Elect 0',
        '',
      ].join('\n'),
    );
  });

  it('reports the errors of a text that does not parse', () => {
    const result = formatSource('test.raft', 'cluster of 3\ntik\n');
    expect(result).toMatchObject({ ok: false, diagnostics: [{ code: 'unknown-command' }] });
  });

  it('does not read the files that `use` imports', () => {
    expect(formatted('USE "gone.raft"\ncluster of 1\nelect  0\n')).toBe(
      'use "gone.raft"\ncluster of 1\nelect 0\n',
    );
  });
});
