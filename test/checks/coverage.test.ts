// The commands say for each rule whether it was checked, waived or off.

import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { CORE, EXEMPTIONS, type RuleCoverage, RULES, rulesOff, WAIVERS } from '../../sim/index.ts';
import { reachableCoverageOf, ruleCoverageIn } from '../../apps/cli/shared/fuzzing/coverage.ts';
import { EMPTY_TOTALS, sumTotals } from '../../apps/cli/shared/session/totals.ts';
import type { TestOutcome } from '../../apps/cli/shared/report/reporter.ts';
import { ResultTotals } from '../../apps/cli/shared/testing/tally.ts';
import type { TestResult } from '../../dsl/index.ts';
import { fuzzSession } from '../cli/fuzz/local-workers.ts';
import { merge, shards } from '../cli/shards/sharded.ts';
import { folderWith, hostIn, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';
import { LED } from './bugs.ts';
import { runCase } from './case.ts';

const scenario = (lines: string): string => `${LED}; ${lines}\n`.replaceAll('; ', '\n');
const HURRIED = scenario('set 1.leaderTimeout to 3; isolate 1; tick 5');
const { when, still } = EXEMPTIONS.get('times-out-early/hurried')!;

function summaryIn({ out }: { out: string }): { rules?: readonly RuleCoverage[] } {
  const objects = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { type: string; rules?: RuleCoverage[] });
  return objects.findLast(({ type }) => type === 'summary')!;
}

function having(rules: readonly RuleCoverage[] = [], wanted: RuleCoverage['status']) {
  return rules.filter(({ status }) => status === wanted);
}

/** The codes of rules in a text. */
function codesIn({ out }: { out: string }): Set<string> {
  const words = new Set(out.split(/[\s,]+/));
  return new Set(RULES.map(({ code }) => code).filter((code) => words.has(code)));
}

it('the summary of `run` lists every rule, and counts the runs that used an exemption', async () => {
  const folder = folderWith({ 'a.raft': HURRIED, 'b.raft': HURRIED, 'c.raft': scenario('tick') });
  const { rules } = summaryIn(await whitewater(folder, ['run', '.', '--json']));
  expect(rules?.map(({ rule }) => rule)).toEqual(RULES.map(({ code }) => code));
  expect(having(rules, 'waived')).toEqual([
    {
      rule: 'times-out-early',
      evidence: 'convention',
      property: 'no-disruption',
      status: 'waived',
      waivers: [{ waiver: 'hurried', reason: when, stillChecked: still, runs: 2 }],
    },
  ]);
  expect(
    Object.fromEntries(having(rules, 'off').map(({ rule, reason }) => [rule, reason])),
  ).toEqual(rulesOff(CORE.about));
});

it('only `--verbose` prints the exemptions that were used', async () => {
  const folder = folderWith({ 'a.raft': HURRIED, 'b.raft': HURRIED });
  const line = 'exempt in 2 runs: times-out-early/hurried';
  expect((await whitewater(folder, ['run', '.', '--verbose'])).out).toContain(line);
  expect((await whitewater(folder, ['run', '.'])).out).not.toContain(line);
});

it('a rule is listed as `waived` if some tests turn it off, and as `off` if all do', async () => {
  const folder = folderWith({ 'a.raft': scenario('no convergence'), 'b.raft': scenario('tick') });
  const stall = async (path: string) =>
    summaryIn(await whitewater(folder, ['run', path, '--json'])).rules?.find(
      ({ rule }) => rule === 'no-leader',
    );
  expect(await stall('.')).toMatchObject({
    status: 'waived',
    waivers: [{ waiver: 'turned-off', runs: 1 }],
  });
  expect(await stall('a.raft')).toMatchObject({ status: 'off', reason: WAIVERS['turned-off'] });
});

it('a skipped test adds nothing to the rule coverage', () => {
  const result = runCase({ given: `${LED}; set 1.leaderTimeout to 3; isolate 1; tick 5` });
  const rulesAfter = (...results: TestResult[]) => {
    const tally = new ResultTotals({ now: () => 0 });
    for (const one of results) tally.countRun({ result: one } as TestOutcome);
    return tally.rulesOn();
  };
  const skipped = { ...result, skipped: { reason: 'it cannot take snapshots', line: 1 } };
  expect(having(rulesAfter(result), 'waived')).toHaveLength(1);
  expect(rulesAfter(result, skipped)).toEqual(rulesAfter(result));
  expect(having(rulesAfter(skipped), 'off')).toHaveLength(RULES.length);
});

slow.it.each([
  ['run', ['run', 'a.raft']],
  ['suite', ['suite', 'transfer']],
])('`%s --coverage` lists every rule', async (_name, words) => {
  const folder = folderWith({ 'a.raft': HURRIED });
  const plain = await whitewater(folder, words);
  const listing = await whitewater(folder, [...words, '--coverage']);
  expect([plain.status, listing.status]).toEqual([0, 0]);
  expect([codesIn(plain).size, codesIn(listing).size]).toEqual([0, RULES.length]);
});

const FUZZ = { runs: 6, ticks: '60' };

it('`fuzz --coverage` lists every rule', async () => {
  const done = await fuzzSession(hostIn(folderWith({})), { runs: 1, ticks: '10', coverage: true });
  expect(codesIn(done).size).toBe(RULES.length);
});

slow.it('merged shards have the same rule coverage as one unsharded fuzz session', async () => {
  const folder = folderWith({});
  const { rules } = summaryIn(await fuzzSession(hostIn(folder), { ...FUZZ, json: true }));
  expect(having(rules, 'waived')).not.toEqual([]);
  const merged = await merge(folder, await shards(folder, 2, FUZZ), { json: true });
  expect(summaryIn(merged).rules).toEqual(rules);
});

it('merged shards of 0.6.0 have no rule coverage, because that release counted no exemptions', async () => {
  const merged = await merge(folderWith({}), [resolve('fixtures/released/0.6.0/shards/passing')], {
    json: true,
  });
  expect(merged.status).toBe(0);
  expect(summaryIn(merged)).not.toHaveProperty('rules');
});

it('totals have no rule coverage if some of their runs counted no exemptions', () => {
  const old = { ...EMPTY_TOTALS, runs: 1 };
  const counted = { ...EMPTY_TOTALS, runs: 1, waived: {} };
  expect(ruleCoverageIn(sumTotals(EMPTY_TOTALS, counted), reachableCoverageOf())).toHaveLength(
    RULES.length,
  );
  expect(
    ruleCoverageIn(sumTotals(sumTotals(old, counted), counted), reachableCoverageOf()),
  ).toBeUndefined();
});
