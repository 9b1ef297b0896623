// The tables of protocol cases, and what the suite says about them.

import { expect, test } from 'vitest';
import { estimatedTicksOf } from '../../apps/cli/shared/suite/cheap-first.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { allCases, reachableCasesOn, CORE, matchesCase } from '../../sim/index.ts';
import { reachOf } from '../../tools/designs/reach.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';

function casesIn(...lines: string[]) {
  const text = [
    'cluster of 3 with preVote off, checkQuorum off',
    'elect 0',
    'tick until all follow 0',
    ...lines,
    'no convergence',
  ];
  const result = runTest(parseFile('a.raft', text.join('\n')).tests[0], { coverage: true });
  expect(result.failure).toBeUndefined();
  return Object.keys(result.coverage?.cases ?? {});
}

test('there are fewer than 600 protocol cases, each with a unique id and description', () => {
  const cases = allCases();
  expect(cases.length).toBeLessThan(600);
  expect(new Set(cases.map(({ id }) => id)).size).toBe(cases.length);
  expect(new Set(cases.map(({ sentence }) => sentence)).size).toBe(cases.length);
  for (const { sentence } of cases) expect(sentence).toMatch(/^[A-Z]\S*( [^ ,]\S*)+\.$/);
});

test.each([
  ['vote-request/leader/newer', ['time out 1', 'tick 3']],
  ['first-step/start/append-request', ['crash 1', 'restart 1', 'tick 5']],
  ['leader-contact/minority', ['isolate 0', 'tick 3 timeouts']],
])(
  'the protocol case %s is covered by a scenario with the matching fault, and not by an idle cluster',
  (id, lines) => {
    expect(casesIn(...lines)).toContain(id);
    expect(casesIn('tick 3 timeouts')).not.toContain(id);
  },
);

test('a protocol case applies to an adapter only if the adapter reports enough to detect it', () => {
  const idsWith = (...reports: ('status' | 'messages')[]) =>
    reachableCasesOn({ ...CORE.about, reports: new Set(reports) }).map(({ id }) => id);
  expect(idsWith()).toEqual([]);
  expect(idsWith('status')).not.toContain('vote-request/leader/newer');
  expect(idsWith('status', 'messages')).toContain('vote-request/leader/newer');
});

test('a pattern for case ids matches whole segments, with `*` and `|`', () => {
  const patterns = ['a', 'a/*/c', 'a/x|bb', 'a/b', 'a/bb/d'];
  expect(patterns.map((one) => matchesCase(one, 'a/bb/c'))).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});

test('a design’s coverage check reports both missed protocol cases and reached ones that are listed as impossible', () => {
  const cases = { 'append-request/leader/same': 1 };
  const { problems } = reachOf('hobby', [
    { coverage: { runs: 1, situations: {}, messages: {}, cases } },
  ]);
  expect(problems.join('\n')).toMatch(
    /vote-request\/leader\/newer was missed.*leader\/same was reached/s,
  );
});

test('suite --coverage lists the missed cases, and still passes', async () => {
  const { status, out } = await whitewater(folderWith({}), ['suite', 'requirements', '--coverage']);
  expect(out).toContain('A leader gets an InstallSnapshot of a later term.');
  expect(out).not.toContain('A follower gets an AppendEntries of its own term.');
  expect(out).toMatch(/^\d+ of \d+ cases of the protocol reached$/m);
  expect(status).toBe(0);
});

test('suite --bail runs cheap tests first', async () => {
  const words = [
    'suite',
    'elections/pre-vote-keeps-the-term.raft',
    'requirements/alone.raft',
    '--json',
  ];
  const first = async (...more: string[]) =>
    /"topic":"(\w+)"/.exec((await whitewater(folderWith({}), [...words, ...more])).out)?.[1];
  expect([await first(), await first('--bail')]).toEqual(['elections', 'requirements']);
  expect(estimatedTicksOf('# a\nrepeat 3 times\n  tick 2 timeouts\nend\ntick 5')).toBe(125);
});
