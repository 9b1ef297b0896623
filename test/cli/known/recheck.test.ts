// The three answers of a recheck, on runs whose results are given.

import { expect, test } from 'vitest';
import {
  recheckBug,
  runsNeededToRuleOutBug,
  type BugToRecheck,
} from '../../../apps/bugs/failures/recheck.ts';
import type { Failure, TestResult } from '../../../dsl/index.ts';
import { type Finding, type Implementation, World } from '../../../sim/index.ts';

const BUG: Finding = {
  property: 'durable-promises',
  rule: 'vote-not-durable',
  facts: [],
  after: [],
};
const BUILT_IN = new World({ nodes: 1, seed: '1' }).raft.about;

function failing(finding?: Partial<Finding>, more: Partial<Failure> = {}): Partial<TestResult> {
  const own = finding && { finding: { ...BUG, ...finding } };
  return { verdict: 'violated', failure: { message: 'no answer', ...own, ...more } as Failure };
}

const PANIC = failing({ property: 'assertion', rule: 'crash', facts: ['index out of range'] });
const STALL = failing({ property: 'convergence', rule: 'no-leader' }, { inFinalCheck: true });

/** `runs`: by `SCENARIO SEED`, or by scenario, the runs that do not simply pass. */
async function ask(
  runs: Record<string, Partial<TestResult> | string>,
  changed: Partial<BugToRecheck<string>> = {},
) {
  const made: string[] = [];
  const answer = await recheckBug<string>({
    rule: BUG,
    checks: {},
    scenarios: ['a', 'b'],
    needsSeed: () => false,
    isMetElsewhere: false,
    run: (scenario, seed = '1') => {
      made.push(`${scenario} ${seed}`);
      const given = runs[`${scenario} ${seed}`] ?? runs[scenario];
      if (typeof given === 'string') return Promise.resolve(given);
      return Promise.resolve({ seed, verdict: 'passed', ...given } as TestResult);
    },
    shows: ({ failure }) => JSON.stringify(failure?.finding) === JSON.stringify(BUG),
    ...changed,
  });
  return { ...answer, made };
}

test('a bug is fixed if each scenario passes on eleven seeds, and the recorded run on its own', async () => {
  const { answer, made } = await ask({}, { recordedRun: 'plan' });
  expect(answer).toBe('fixed');
  const count = (name: string) => new Set(made.filter((run) => run.startsWith(name))).size;
  expect(['a', 'b', 'plan'].map(count)).toEqual([11, 11, 1]);
});

test.each(['a 1', 'b 1', 'plan 1', 'b 11'])('a bug still fails if %s shows it', async (run) => {
  const found = await ask({ a: PANIC, [run]: failing({}) }, { recordedRun: 'plan' });
  expect(found).toMatchObject({ answer: 'still-fails', shown: { scenario: run.split(' ')[0] } });
  expect(found.made.at(-1)).toBe(run);
});

test('a bug that the command has met needs no run', async () => {
  expect(await ask({}, { isMetElsewhere: true })).toEqual({ answer: 'still-fails', made: [] });
});

test('another bug matters only if it ends the run too early', async () => {
  expect((await ask({ a: STALL })).answer).toBe('fixed');
  const known = { ...BUG, facts: ['other'], tick: 1, message: 'a known bug with the same rule' };
  expect((await ask({ a: { tolerated: [known] } })).answer).toBe('fixed');
  expect((await ask({ 'a 4': PANIC })).made).toContain('a 12');
  expect((await ask({ 'a 4': PANIC })).answer).toBe('fixed');
  expect((await ask({ 'a 1': PANIC })).answer).toBe('cannot-tell');
  expect((await ask({ a: PANIC, 'a 1': {} })).answer).toBe('cannot-tell');
  const rule = { property: 'linearizability', rule: 'stale-read' };
  expect((await ask({ a: STALL }, { rule })).answer).toBe('cannot-tell');
});

test.each<[string, Partial<TestResult> | string]>([
  ['a killed process', failing({ property: 'assertion', rule: 'crash' })],
  ['a timeout', failing()],
  ['an interruption', { verdict: 'interrupted' }],
  ['a skipped test', { verdict: 'skipped', skipped: { reason: 'it cannot', line: 1 } }],
  ['a missing file', 'there is no file a.raft'],
  ['the rule with other facts', failing({ facts: ['other'] }, { inFinalCheck: true })],
  ['a warning', { warnings: [{ rule: BUG.rule, message: 'a vote' }] } as object],
  ['a waiver', { waived: [`${BUG.rule}/by-user`] }],
  ['a skipped line', { gaps: [{ kind: 'skipped', code: 'statements/needs-writes', text: '' }] }],
])('%s on any seed is no fix', async (_, run) => {
  for (const name of ['b 1', 'b 7'])
    expect((await ask({ [name]: run })).answer).toBe('cannot-tell');
});

test('a rule that cannot fail a run shows no fix', async () => {
  const blackBox: Implementation = { ...BUILT_IN, reports: new Set() };
  const all = [{ failOn: 'outcome' }, { waive: [BUG.rule] }, { implementation: blackBox }] as const;
  for (const checks of all) {
    const found = await ask({}, { checks });
    expect(found.answer === 'cannot-tell' && found.reason).toContain(BUG.rule);
  }
  expect((await ask({}, { checks: { failOn: 'act' } })).answer).toBe('fixed');
});

test('after Ctrl-C, not even a failure counts', async () => {
  const stop = new AbortController();
  const run = () => {
    stop.abort();
    return Promise.resolve(failing({}) as TestResult);
  };
  expect((await ask({}, { run, signal: stop.signal })).answer).toBe('cannot-tell');
});

test('if all scenarios need their seed, a fix takes a search that is long enough', async () => {
  const rate = { count: 5, runs: 1000 };
  const needed = runsNeededToRuleOutBug(rate);
  const answerAfter = async (
    search: BugToRecheck<string>['search'],
    needsSeed = (_: string) => true,
  ) => (await ask({}, { search, needsSeed })).answer;
  expect(needed).toBe(1155);
  expect(await answerAfter({ runs: needed, rate })).toBe('fixed');
  expect(await answerAfter({ runs: needed - 1, rate })).toBe('cannot-tell');
  expect(await answerAfter({ runs: 1e6 })).toBe('cannot-tell');
  expect(await answerAfter(undefined, (name) => name === 'a')).toBe('fixed');
});
