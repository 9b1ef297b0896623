// Which runs make one finding of `whitewater lab`, and which finding comes first.

import { expect, test } from 'vitest';
import {
  type LabBug,
  groupBugsIntoFindings,
  withExampleRunAdded,
} from '../../apps/cli/lab/found.ts';
import { type FindingReportItem, LabReport, type LabSummary } from '../../apps/cli/lab/report.ts';
import { problemsInRun } from '../../apps/cli/lab/observations.ts';
import type { TestResult } from '../../dsl/index.ts';
import { findRule, labTopicOf, levelOf } from '../../sim/index.ts';
import { hostIn } from '../cli/surroundings.ts';

/** A run that a rule has ended, or with `~` one that went on past the rule. */
function resultOf(code: string): TestResult {
  const rule = code.replace('~', '');
  const { property, evidence } = findRule(rule)!;
  const warnings = [{ property, rule, evidence, guardsSafety: false, message: rule }];
  const failure = {
    property: { name: property },
    message: rule,
    level: levelOf(property, rule),
    evidence,
    finding: { property, rule, facts: [], after: [] },
  };
  const end = code === rule ? { verdict: 'violated', failure } : { verdict: 'passed', warnings };
  return { ticks: 10, ...end } as unknown as TestResult;
}

/** The findings of 100 runs, of which so many have broken each rule. */
function findingsAfter(counts: Record<string, number>): string[] {
  let bugs: LabBug[] = [];
  for (const [index, [code, runs]] of Object.entries(counts).entries()) {
    const result = resultOf(code);
    const [observation] = problemsInRun(result);
    bugs = withExampleRunAdded(
      bugs,
      { index, observation, result, text: 'cluster of 3\n', restart: () => expect.unreachable() },
      runs,
    );
  }
  return groupBugsIntoFindings(bugs, 100).map(
    ({ runs, examples }) => `${examples[0].observation.key} ${runs}`,
  );
}

test('wrong data comes before a panic, a stall, a broken invariant and a warning', () => {
  const rules = ['~candidate-stays', 'term-not-durable', 'no-leader', 'crash', 'commands-differ'];
  expect(findingsAfter(Object.fromEntries(rules.map((rule) => [rule, 2])))).toEqual([
    'different-commands 2',
    'panic 2',
    'no-leader 2',
    'term-not-saved 2',
    'candidate-stays 2',
  ]);
});

test('the bugs of a topic are one finding', () => {
  expect(findingsAfter({ 'vote-not-durable': 2, crash: 1, 'own-vote-not-durable': 3 })).toEqual([
    'panic 1',
    'vote-not-saved 5',
  ]);
});

test('the cause of a stall decides its topic, because it comes before the rule', () => {
  const codes = ['unknown-fact', 'leader-repeats-snapshot', 'member-behind'];
  expect(labTopicOf(codes)).toBe('snapshot-repeated');
});

test('bugs that fail many runs come first, but no warning does', () => {
  const counts = {
    '~candidate-stays': 100,
    'commands-differ': 19,
    'term-not-durable': 20,
    '~vote-cleared': 100,
  };
  expect(findingsAfter(counts)).toEqual([
    'two-votes 100',
    'term-not-saved 20',
    'different-commands 19',
    'candidate-stays 100',
  ]);
});

test('three bugs get their timeline, and the summary says how to see the others', () => {
  const { out } = hostIn('/');
  const report = new LabReport(out, { runs: 0, seed: '1' });
  const plain = { type: 'finding', level: 'bug', title: 'Bug', happened: [], commands: {} };
  const add = (texts: readonly string[]): void => {
    const timeline = texts.map((text) => ({ time: '0 ms', text }));
    report.add({ ...plain, scenario: [], timeline } as unknown as FindingReportItem);
  };
  // A finding without a timeline does not count toward the three that get one.
  add([]);
  for (const number of [1, 2, 3, 4]) add([`moment ${number}`]);
  const counts = { tests: 0, runs: 0, failed: 0, bugs: 5, warnings: 0, milliseconds: 0, status: 1 };
  const rest = { type: 'summary', part: 'D', notChecked: [], unread: [], results: 'out' };
  report.add({ ...counts, ...rest } as unknown as LabSummary);
  expect(out.text().match(/moment \d|--verbose/g)).toEqual([
    'moment 1',
    'moment 2',
    'moment 3',
    '--verbose',
  ]);
});
