// Every rule fires when a node misbehaves, and the same lines pass when none does.

import { describe, expect, it } from 'vitest';
import { NO_CONFIGURATION } from '../../core/index.ts';
import { RULES, type World } from '../../sim/index.ts';
import { reportOpeningOf } from '../../sim/view/index.ts';
import { LED, takesSnapshotsWith } from './bugs.ts';
import { type Case, outcomeOf, runCase, UNCHANGED } from './case.ts';
import { CASES } from './cases/index.ts';
import { paper } from './exemptions/progress/edits.ts';
import { runTrial } from './exemptions/trial.ts';

it('every rule has a test case that violates it, and every test case belongs to a rule', () => {
  expect(RULES.map(({ code }) => code).sort()).toEqual(Object.keys(CASES).sort());
});

const {
  'shutdown-hangs': hangs,
  'open-after-shutdown': leavesOpen,
  'rejected-write-applied': rejects,
  'uncommitted-write-confirmed': confirms,
  'operation-hangs': waits,
  'failing-disk': keepsLeading,
  'stalls-under-delays': dropsVotes,
  'rejection-restarts-timer': keepsWaiting,
  'blocked-majority': losesPromotion,
  'deposed-leader-keeps-request': keepsRequest,
  ...OF_THE_CORE
} = CASES;

describe('a majority that a lost promotion blocks, on a library without the barrier', () => {
  const sendsEverything = ['replication.ts', 'sendableEnd(node, peer)', 'log.last.index'] as const;

  it.each([
    ['the final check', losesPromotion.given],
    ['`recover alone`', losesPromotion.given.replace('wipe 1', 'check {0 2 3} recover alone')],
  ])('fails %s, even with the most lenient `fail on`', async (_, lines) => {
    const results = await runTrial(paper(`fail on outcome; ${lines}`, sendsEverything), [true]);
    expect(results.map(outcomeOf)).toEqual(['blocked-majority']);
  });

  it('recovers with the barrier', async () => {
    const [{ verdict, gaps }] = await runTrial(paper(losesPromotion.given), [true]);
    expect(verdict).toBe('passed');
    expect(gaps?.filter(({ kind }) => kind === 'excused') ?? []).toEqual([]);
  });
});

it('a lost promotion blocks no majority of the built-in Raft', () => {
  const { verdict, warnings, gaps = [] } = runCase(losesPromotion);
  expect([verdict, warnings, gaps]).toEqual(['passed', undefined, []]);
});

it('a shutdown that never returns fails, and one that leaves a request open only warns', () => {
  expect(outcomeOf(runCase(hangs))).toBe('shutdown-hangs');
  const { verdict, warnings } = runCase(leavesOpen);
  expect([verdict, warnings?.map(({ rule }) => rule)]).toEqual(['passed', ['open-after-shutdown']]);
});

it.each([
  ['rejection-restarts-timer', keepsWaiting],
  ['failing-disk', keepsLeading],
  ['stalls-under-delays', dropsVotes],
  ['deposed-leader-keeps-request', keepsRequest],
])('a violation of the rule %s gives a warning, and the run passes', (code, one) => {
  const results = [one, { ...one, ...('server' in one && { server: {} }), bug: {} }].map((each) =>
    runCase(each),
  );
  expect(results.map(outcomeOf)).toEqual(['passed', 'passed']);
  expect(results.map(({ warnings }) => warnings?.map(({ rule }) => rule))).toEqual([
    [code],
    undefined,
  ]);
});

it('the rule operation-hangs fails an operation that never returns, and passes one that does', () => {
  const returns: Case['adapter'] = (answer, call) =>
    call.call === 'operate'
      ? { returned: [{ request: call.request }] }
      : waits.adapter!(answer, call);
  const outcomes = [waits, { ...waits, adapter: returns }].map((one) => outcomeOf(runCase(one)));
  expect(outcomes).toEqual(['operation-hangs', 'passed']);
});

it.each([
  ['rejected-write-applied', rejects],
  ['uncommitted-write-confirmed', confirms],
])('the rule %s fails a buggy adapter, and passes a correct one', (code, faulty) => {
  const outcomes = [faulty, { ...faulty, adapter: UNCHANGED }].map((one) =>
    outcomeOf(runCase(one)),
  );
  expect(outcomes).toEqual([code, 'passed']);
});

it.each(Object.entries(OF_THE_CORE))(
  'the rule %s fails a Raft with its bug, and passes the same scenario without the bug',
  (code, one) => {
    const sound = runCase({
      ...one,
      ...(one.server && { server: { declares: one.server.declares ?? {} } }),
      bug: {},
      hostBug: () => undefined,
      off: [],
      isStrict: true,
    });
    expect([outcomeOf(runCase(one)), outcomeOf(sound)]).toEqual([code, 'passed']);
  },
);

it('a livelock is reported as the library’s violation, not as an internal assertion', () => {
  const result = runCase(CASES['endless-exchange'], 'adapter');
  expect([result.verdict, outcomeOf(result)]).toEqual(['violated', 'endless-exchange']);
  const { title, facts } = reportOpeningOf(result.failure!, { columns: Infinity });
  expect(title).toBe('Livelock');
  expect(facts.join()).not.toContain('assertion');
});

it('the report of `no-quorum` says so if the disks have the entry but not its term', () => {
  const hostBug = ({ nodes }: World): void => {
    for (const { disk } of nodes)
      Object.defineProperty(disk, 'term', { get: () => 0, set: Number });
  };
  const lines = 'client a; tick 9';
  const { failure } = runCase({
    given: LED,
    lines,
    hostBug,
    off: ['durable-promises', 'term-and-vote-monotone'],
  });
  expect([failure?.finding?.rule, failure?.observed]).toMatchInlineSnapshot(`
    [
      "no-quorum",
      "n0, n1 and n2 have stored the entry, but not term 1; no disk has both",
    ]
  `);
});

it('a snapshot without voters violates `snapshot-has-other-members`', () => {
  const bug = takesSnapshotsWith({ configuration: NO_CONFIGURATION });
  expect(runCase({ ...CASES['snapshot-has-other-members'], bug }).failure?.finding).toMatchObject({
    rule: 'snapshot-has-other-members',
    facts: ['no-voters'],
  });
});
