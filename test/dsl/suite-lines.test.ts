// Whether a failed line fails, warns or skips a suite test, and the `--fail-on` level of each kind
// of check.

import { describe, expect, test } from 'vitest';
import {
  isInconclusive,
  dependsOnSuiteLeniency,
  type RunOptions,
  TestRun,
} from '../../dsl/index.ts';
import type { FindingPattern, World } from '../../sim/index.ts';
import { breakTimers } from '../sim/broken-timers.ts';
import { parse } from './helpers.ts';

const LED = 'cluster of 3\nelect 0\nclient foo\ntick until all has applied foo\n';
const STUCK = 'tick until 1.state is leader within 2';

interface Options extends RunOptions {
  readonly knownLines?: readonly FindingPattern[];
  readonly isOwn?: boolean;
  readonly prepare?: (world: World) => void;
}

function run(text: string, { knownLines = [], isOwn, prepare, ...options }: Options = {}) {
  const { tests, diagnostics } = parse(text);
  expect(diagnostics).toEqual([]);
  const one = isOwn === true ? tests[0] : { ...tests[0], suite: { knownLines } };
  const running = new TestRun(one, { failOn: 'act', ...options });
  prepare?.(running.scope.world);
  while (!running.advance(500));
  return running.result();
}

describe('in a suite test, a setup line that cannot be carried out', () => {
  test.each([
    STUCK,
    'crash candidates',
    'client 1 sends bar to 1 without redirects\ntick 5',
    'when 0 has bar: crash candidates\nclient bar\ntick 5',
  ])('skips the rest of the test as inconclusive, including its `never` conditions: %s', (line) => {
    const result = run(
      `${LED}never 0.lastApplied > 9 or 0.data is converged\n${line}\ncheck no leader`,
    );
    expect(result).toMatchObject({ verdict: 'skipped', unreached: { line: 6 } });
    expect(result.warnings).toBeUndefined();
    expect(isInconclusive(result)).toBe(true);
    expect(dependsOnSuiteLeniency(result)).toBe(true);
  });

  test('still lets the final check report a stalled cluster', () => {
    const result = run('cluster of 3\ntick until one leader within 5', { prepare: breakTimers });
    expect(result).toMatchObject({ verdict: 'stalled', failure: { evidence: 'outcome' } });
    expect(isInconclusive(result)).toBe(false);
    expect(dependsOnSuiteLeniency(result)).toBe(true);
  });

  test('fails the test under `--fail-on convention`, as it does outside the suite', () => {
    const { unreached, ...result } = run(LED + STUCK, { failOn: 'convention' });
    expect(unreached?.statement).toBe(STUCK);
    expect(result.verdict).toBe('failed');
    expect(result).toEqual(run(LED + STUCK, { isOwn: true }));
  });

  test('fails the test at that line if it matches a known bug', () => {
    const knownLines = [{ property: 'statement', rule: STUCK, facts: [], after: [] }];
    expect(run(LED + STUCK, { knownLines }).failure?.statement).toBe(STUCK);
  });
});

describe('in a suite test, a false check of a node’s role or term', () => {
  test.each(['check 1.state is leader', 'eventually 0.term > 5 within 2', 'never 0.term > 0'])(
    'warns once, and the test goes on: %s',
    (claim) => {
      const result = run(`${LED}${claim}\nclient bar\neventually all has applied bar\nshow state`);
      expect(result).toMatchObject({ verdict: 'passed', warnings: [{ rule: 'status-claim' }] });
      expect(result.output).toHaveLength(1);
    },
  );

  test('fails under `--fail-on convention`, as it does outside the suite', () => {
    for (const options of [{ failOn: 'convention' }, { isOwn: true }] as const) {
      const result = run(`${LED}check no leader`, options);
      expect(result).toMatchObject({ verdict: 'failed', failure: { evidence: 'convention' } });
      expect(isInconclusive(result)).toBe(false);
    }
  });

  test('lets a later false check of data fail, but makes a later false check of logs inconclusive', () => {
    expect(run(`${LED}check no leader\ncheck 0.data is bar`).verdict).toBe('failed');
    expect(isInconclusive(run(`${LED}check no leader\ncheck 0 has bar`))).toBe(true);
  });
});

test('in a suite test, an `eventually` that times out only warns if the cluster is still committing', () => {
  const wait = 'client a b c d e f g h\neventually all has applied h within 12';
  expect(run(LED + wait)).toMatchObject({
    verdict: 'passed',
    warnings: [{ rule: 'status-claim' }],
  });
  expect(run(`${LED}crash 1 2\n${wait}`).failure?.evidence).toBe('outcome');
});

test('in a suite test, a false check of a log fails under `--fail-on act`, and warns under `outcome`', () => {
  expect(run(`${LED}check 0 has bar`).verdict).toBe('failed');
  expect(run(`${LED}check 0 has bar`, { failOn: 'outcome' })).toMatchObject({
    verdict: 'passed',
    warnings: [{ rule: 'log-claim', evidence: 'act' }],
  });
});

test.each([
  ['check all.votedFor is 1', 'convention'],
  ['check leader in {1 2}', 'convention'],
  ['check 0 has not committed foo', 'convention'],
  ['check no node has committed foo', 'convention'],
  ['check 0.term is 7 and 0 has applied foo', 'convention'],
  ['eventually 1.state is leader within 1', 'convention'],
  ['eventually all follow 1 within 1', 'convention'],
  ['check 0.term is 7 or 0 has bar', 'act'],
  ['check 0.state is down', 'act'],
  ['check 0.lastTerm > 0.term', 'act'],
  ['never 0.state is leader and 0 has foo', 'act'],
  ['check 0.term is 7 and 0 has applied bar', 'outcome'],
  ['eventually all has committed bar within 1', 'outcome'],
  ['eventually 0.settledConfig is {0} within 1', 'outcome'],
  ['eventually leader.term > 1 within 1', 'outcome'],
  ['crash 0 1\neventually one leader within 1', 'outcome'],
  ['crash 0 1\neventually 2.state is leader', 'outcome'],
  ['client 1 reads x expecting 5', 'outcome'],
  ['client 1 reads x from 1 without redirects expecting 5', 'outcome'],
  ['expect error not-leader: client 1 sends bar', 'outcome'],
  [STUCK, undefined],
])('a failure of `%s` has the `--fail-on` level %s', (lines, evidence) => {
  const { verdict, failure } = run(LED + lines, { isOwn: true });
  expect([verdict, failure?.evidence]).toEqual(['failed', evidence]);
});
