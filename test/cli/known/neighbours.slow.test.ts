// Before an entry is called fixed, its scenarios are edited and continued at random, and only a failure that is like it counts.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RECHECK_BUDGETS } from '../../../apps/bugs/failures/budget.ts';
import { formatRecheckCounts } from '../../../apps/bugs/failures/verdict-words.ts';
import { KNOWN_BUGS_FILE_FORMAT } from '../../../apps/bugs/known/format.ts';
import type { KnownBugSummary } from '../../../apps/bugs/known/summary.ts';
import {
  AMBIGUOUS_CAUSE_DETAIL,
  reproductionOfKnownBug,
  type Finding,
  type KnownPattern,
  type World,
} from '../../../sim/index.ts';
import { objectsOf } from '../odd-library.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { inject } from './injected.ts';

const CASE = {
  property: 'term-and-vote-monotone',
  rule: 'term-falls',
  scenario: 'own.raft',
  seenWith: '2.0.0',
};

function project(edits: number, related: number) {
  const before = structuredClone(RECHECK_BUDGETS);
  [RECHECK_BUDGETS.faults.runs, RECHECK_BUDGETS.edits.runs, RECHECK_BUDGETS.related.runs] = [
    3,
    edits,
    related,
  ];
  onTestFinished(() => void Object.assign(RECHECK_BUDGETS, before));
  const findings = [{ title: 'A', reason: 'a reason', cases: [CASE] }];
  const folder = folderWith({
    'own.raft': 'cluster of 2\nelect 0\nremove 1\ntick 10\n',
    'k.json': JSON.stringify({
      ...KNOWN_BUGS_FILE_FORMAT,
      implementation: { name: 'whitewater' },
      findings,
    }),
  });
  const summary = async (...typed: string[]) => {
    const words = ['run', 'own.raft', '--known', 'k.json', '--no-cause', '--json', ...typed];
    return objectsOf(await whitewater(folder, words)).at(-1)!.knownFindings as KnownBugSummary;
  };
  return { folder, summary };
}

/**
 * Plants a bug that shows only if `isOpen` holds, which the listed scenario with its `remove` does
 * not reach.
 */
function breaksIf(isOpen: (world: World) => boolean): void {
  inject(() => [CASE.rule], isOpen);
}

const hasLearner = (world: World) => (world.leader()?.core.configuration.learners.length ?? 0) > 0;

describe('an entry', () => {
  test('is fixed after as many runs as the budgets allow, and the report counts them', async () => {
    const { fixed } = await project(5, 2).summary();
    expect(fixed).toMatchObject([{ checked: { faults: 3, edits: 5, related: 2 } }]);
    expect(formatRecheckCounts(fixed![0].checked!)).toMatchInlineSnapshot(
      `"not seen in its scenario on 11 seeds, in 3 runs with one more fault, in 5 edited scenarios, or in 2 random runs with related faults"`,
    );
  });

  test('is not fixed if an edit shows it, and the command and an update keep that run', async () => {
    breaksIf(hasLearner);
    const { folder, summary } = project(60, 0);
    const { fixed, unfixed } = await summary();
    expect([fixed, unfixed]).toMatchObject([[], [{ entry: 0 }]]);
    const words = [...unfixed![0].command!.split(' ').slice(1), '--no-cause'];
    const shown = await whitewater(folder, words);
    expect([shown.status, shown.out]).toEqual([
      1,
      expect.stringContaining('term-falls is violated'),
    ]);
    expect(await summary('--update-known')).toMatchObject({ added: 1, unfixed });
    expect((await summary('--update-known')).unfixed).toBeUndefined();
  });

  test('is not fixed if a random run shows it, which is saved as the statements that it drew', async () => {
    breaksIf(({ nodes }) => nodes.length > 2);
    const { folder, summary } = project(0, 20);
    const { unfixed } = await summary();
    const [, verb, file] = unfixed![0].command!.split(' ');
    expect(readFileSync(join(folder, file), 'utf8')).not.toContain('run random');
    expect((await whitewater(folder, [verb, file, '--no-cause'])).status).toBe(1);
  });

  test('is not fixed although its run cannot be saved', async () => {
    breaksIf(hasLearner);
    const { folder, summary } = project(60, 0);
    writeFileSync(join(folder, 'whitewater-out'), '');
    const { unfixed } = await summary();
    expect(unfixed?.map(({ entry, command }) => [entry, command])).toEqual([[0, undefined]]);
  });
});

describe('a failure of a neighbour', () => {
  const found = (name: string, ...facts: string[]): Finding => {
    const [property, rule] = name.split('/');
    return { property, rule, facts, after: [] };
  };
  const stale = (...facts: string[]) => found('linearizability/stale-read', ...facts);
  const stall = (...facts: string[]) => found('convergence/no-write', ...facts);
  const falls = found('term-and-vote-monotone/term-falls');
  const read = found('confirmed-reads/read-without-quorum');

  /** The first of `listed` is the entry in question, and the last of `findings` ends the run. */
  function likeness(listed: Finding[], findings: Finding[], isEdit: boolean): string {
    const patterns = listed.map((one, entry): KnownPattern => ({
      ...one,
      entry,
      version: 2,
      path: '',
      test: '',
    }));
    const result = { tolerated: findings.slice(0, -1), failure: { finding: findings.at(-1) } };
    const answer = reproductionOfKnownBug(0, patterns, result, isEdit ? 'edits' : 'related');
    return typeof answer === 'string' ? answer : 'doubt';
  }

  test.each<[string, string, Finding[], Finding[]]>([
    ['its own signature', 'shows', [stale('a'), stale('a', 'b')], [stale('a')]],
    [
      'the signature of another entry',
      'other-bug',
      [stale('a'), stale('a', 'b')],
      [stale('a', 'b')],
    ],
    [
      'a read that several mistakes explain',
      'other-bug',
      [read],
      [{ ...read, details: [AMBIGUOUS_CAUSE_DETAIL] }],
    ],
    [
      'its own after such a read',
      'shows',
      [stale('a'), read],
      [{ ...read, details: [AMBIGUOUS_CAUSE_DETAIL] }, stale('a')],
    ],
    ['its own after an unconfirmed read', 'shows', [stale('a'), read], [read, stale('a')]],
    ['its own after another violation', 'other-bug', [stale('a'), falls], [falls, stale('a')]],
    ['its rule with other facts', 'doubt', [stale('a', 'b'), stale('c', 'd')], [stale('a', 'e')]],
    [
      'facts more like another entry’s',
      'other-bug',
      [stale('a', 'b'), stale('c', 'd')],
      [stale('c', 'e')],
    ],
    ['an unlisted rule', 'other-bug', [stale('a')], [falls]],
    ['a stall with facts of its own', 'shows', [stall('a'), stall('b')], [stall('a')]],
    ['a stall like that of another entry', 'doubt', [stall('a'), stall('a', 'b')], [stall('a')]],
  ])('with %s: %s', (_, wanted, listed, findings) => {
    expect([true, false].map((isEdit) => likeness(listed, findings, isEdit))).toEqual([
      wanted,
      wanted,
    ]);
  });

  test('that two entries list alike is a doubt only in an edited scenario', () => {
    const answers = [true, false].map((isEdit) =>
      likeness([stale('a'), stale('a')], [stale('a')], isEdit),
    );
    expect(answers).toEqual(['doubt', 'other-bug']);
  });
});
