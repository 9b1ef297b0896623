// A Raft reports the configuration that it uses. Without that report, no test passes by an assumption.

import { describe, expect, test } from 'vitest';
import { parseFile, Runner, type TestResult, type VerdictSteps } from '../../dsl/index.ts';
import { Adapter, checkConformance, connectionTo } from '../../sim/protocol/index.ts';
import type { Members } from '../../sim/protocol/messages.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { type Answer, answering, withoutConfiguration } from '../protocol/mistakes.ts';
import { slow } from '../setup/tier.ts';
import { type Edit, edited } from './planted.ts';

const LED = 'cluster of 3; elect 0; tick until all follow 0';
const TRUNCATED = `${LED}; isolate 0; allow error timed-out, superseded, not-leader: reconfigure to {0 1 2 3 4} through 0; tick until 0.oldConfig is {0 1 2}; elect 1; heal; tick until {0 2} follow 1; tick 5`;
const RESTARTED = `${LED}; add 3 as learner; tick until all.learners is {3}; tick 5; crash 1; restart 1`;
const INSTALLED = `${LED}; crash 2; add 3; tick until 0.settledConfig is {0 1 2 3}; compact 0; restart 2; tick until event snapshot-installed on 2; tick 5`;

const correct = (): Answer => createDesign('paper');
const silent = (): Answer => withoutConfiguration(correct());

function judge(create: () => Answer, lines: string, steps: VerdictSteps = {}): TestResult {
  const text = `seed 1\n${lines.replaceAll('; ', '\n')}\n`;
  const { tests, diagnostics } = parseFile('test.raft', text);
  expect(diagnostics).toEqual([]);
  const runner = new Runner({ raft: new Adapter(() => connectionTo(create)) });
  const run = runner.start(tests[0], { trace: true });
  while (!run.advance(1_000)) continue;
  const task = runner.verdict(tests[0], run.result(), steps);
  for (;;) {
    const step = task.next();
    if (step.done === true) return step.value.result;
  }
}

const traceOf = ({ trace = [] }: TestResult): string => trace.map(({ text }) => text).join('\n');

// prettier-ignore
const BUGS: [mistake: string, edit: Edit, lines: string, headline: string][] = [
  [
    'keeps a truncated configuration',
    ['log.ts', 'this.configurations.filter((one) => one.index < index)', 'this.configurations'],
    TRUNCATED,
    'n0 uses the joint configuration {0 1 2} to {0 1 2 3 4} after it has truncated its log',
  ],
  [
    'forgets the configurations in its log at a restart',
    ['node.ts', 'this.random = start.seed;', 'this.random = start.seed; this.log.configurations.length = 1;'],
    RESTARTED,
    'n1 uses the configuration {0 1 2} after a restart',
  ],
  [
    'ignores the configuration in a snapshot',
    ['follower.ts', 'new Log(snapshot)', 'new Log({ ...snapshot, members: node.members })'],
    INSTALLED,
    'n2 uses the configuration {0 1 2} after it has installed a snapshot',
  ],
];

slow.test.each(BUGS)('a Raft that %s fails at that step', async (_, edit, lines, headline) => {
  const faulty = await edited('paper', [edit]);
  const result = judge(faulty, lines);
  expect(result.failure?.finding?.rule).toBe('wrong-configuration');
  expect(result.failure?.headline).toBe(`Wrong configuration: ${headline}`);
  expect(traceOf(result)).not.toContain('goes back');
});

test('a joining node may not use a part of the founders’ configuration', () => {
  const knowing = answering(({ status }) => {
    if (status?.members?.voters.length === 0)
      Object.assign(status, { members: { voters: [0, 1] } });
  });
  const result = judge(() => knowing(createDesign('empty-joiners')), `${LED}; add 3; tick 9`);
  expect(result.failure?.finding?.rule).toBe('wrong-configuration');
});

describe.each([
  ['truncation', TRUNCATED, 'check 0.config is {0 1 2}'],
  ['truncation', TRUNCATED, 'check event configuration-rolled-back'],
  ['restart', RESTARTED, 'eventually 1.learners is {3}'],
  ['restart', RESTARTED, 'never 1.config is {0}; tick'],
  ['snapshot', INSTALLED, 'tick until 3 in 2.config'],
])('after a %s, %#', (_, before, line) => {
  const lines = `${before}; ${line}; no convergence`;

  test(`\`${line}\` passes only with the report, which leaves the hash alone`, () => {
    const reported = judge(correct, lines);
    expect(reported.failure?.message ?? reported.verdict).toBe('passed');
    expect(reported.notes.join()).not.toContain('assum');
    expect(traceOf(reported)).not.toContain('assumed');
    const assumed = judge(silent, lines, { keepsSkip: true });
    expect(assumed).toMatchObject({ verdict: 'skipped', hash: reported.hash });
    expect(assumed.skipped?.reason).toContain('is assumed to');
  });
});

test('a user’s test is told what the adapter must add, or which `needs` line to write', () => {
  const lines = `${TRUNCATED}; check 0.config is {0 1 2}`;
  const result = judge(silent, lines);
  expect(result).toMatchObject({ verdict: 'broken', failure: { statement: /^check 0/ } });
  expect([result.failure?.message, result.failure?.why]).toMatchInlineSnapshot(`
    [
      "this Raft cannot run the test: it cannot report the configuration that it uses (to declare it: \`members\` in each status, and \`reported-configuration\` in \`can\`), and the line depends on an assumption: n0 is assumed to use the configuration {0 1 2}, because Whitewater rolled it back when the log was truncated",
      [
        "to skip the test on such a Raft, put \`needs reported-configuration\` above its \`cluster of\`",
      ],
    ]
  `);
  expect(traceOf(result)).toContain('is assumed to go back to the members {0 1 2}');
  expect(judge(silent, `needs reported-configuration; ${lines}`).verdict).toBe('skipped');
});

test('without the report, other lines, failures and a known bug’s scenario run as before', () => {
  expect(judge(silent, `${TRUNCATED}; check 1.config is {0 1 2}; show config`).verdict).toBe(
    'passed',
  );
  const assuming = `${TRUNCATED}; check 0.config is {0 1 2}`;
  expect(judge(silent, `${assuming}; check 0.state is leader`).verdict).toBe('failed');
  const known = { isAccepted: false, isScenario: true };
  expect(judge(silent, assuming, { known }).verdict).toBe('passed');
});

test.each<[Members | undefined, string]>([
  [{ voters: [1, 2, 3] }, 'this cluster has no node 3'],
  [{ voters: [0, 1, 2], learners: [7] }, 'this cluster has no node 7'],
  [{ voters: [] }, 'has no voter, although n0 founded the cluster'],
  [{ voters: [1, 2] }, 'the cluster began with the voters [0,1,2]'],
  [undefined, 'without `members`'],
])('`check-adapter` explains the reported configuration %j', (members, explanation) => {
  const mistake = answering(({ status }) => Object.assign(status ?? {}, { members }));
  const connection = connectionTo(() => mistake(correct()));
  const [{ outcome, answered }] = checkConformance(connection, 'a reported configuration');
  expect(outcome).toBe('failed');
  expect(answered).toContain(explanation);
});
