// A server with a view: correct designs pass, and each bug fails by the rule that names it.

import { expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { failureLine, inSuite, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { outcomeOf } from '../checks/case.ts';
import { sampleOf } from '../setup/sweep.ts';
import { long, slow } from '../setup/tier.ts';
import { RPCS, type Shape, viewedServer } from './kit.ts';
import { SHAPES } from './shapes.ts';

function run(shape: Shape, lines: string) {
  const text = `cluster of 3; elect 0; ${lines}\n`.replaceAll('; ', '\n');
  const { tests, diagnostics } = parseFile('server.raft', text);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return runTest(tests[0], { raft: new Adapter(() => connectionTo(viewedServer(shape))) });
}

const WRITE = 'client 1 writes x = 1; tick until client 1 is answered';
const UNTIDY = 'client 1 writes x = "a b"; tick 20';
const BEHIND = `crash 2; ${WRITE}; client a b c d e f g; tick 60; restart 2; tick 20`;
const LATE_SNAPSHOT = `delay next snapshot-request to 2 by 60; clock 2 runs 1%; isolate 2; client a; tick 9; compact 0; heal; tick 20; client b c; tick 60`;
const DEPOSED = `${WRITE}; isolate 0; elect 1; client 2 writes x = 2 to 1; tick until client 2 is answered`;
const ANY = 'allow error not-leader, refused, timed-out:';
const STALE = `${DEPOSED}; ${ANY} client 3 reads x from 0 without redirects; tick 5`;
const REPEAT = `${WRITE}; client 2 writes x = 2; tick 9; client 1 retries; tick 9; client 2 reads x; tick 9`;

it.each<[Shape, string, string]>([
  [{ bug: 'vote not saved' }, 'tick', 'vote-not-durable'],
  [
    { bug: 'ignores write errors' },
    `tick 9; disk 1 fails next write; ${WRITE}`,
    'entries-not-durable',
  ],
  [{ bug: 'stores another term' }, WRITE, 'disk-differs'],
  [{ bug: 'cuts values at a space', declares: { anyValues: true } }, UNTIDY, 'store-differs'],
  [{ bug: 'vote erased' }, WRITE, 'sent-vote-erased'],
  [{ bug: 'keeps leading', savesMidUpdate: true }, `${DEPOSED}; heal; tick 9`, 'two-leaders'],
  [{ bug: 'snapshot saved before the log' }, BEHIND, 'cannot-recover'],
  [{ bug: 'snapshot not loaded' }, BEHIND, 'store-differs'],
  [{ bug: 'old snapshot loaded' }, LATE_SNAPSHOT, 'store-differs'],
  [{ bug: 'no InstallSnapshot' }, BEHIND, 'member-behind'],
  [{ bug: 'stops at a missing key' }, `client 1 deletes y; ${WRITE}; tick 9`, 'store-differs'],
  [
    { bug: 'stores garbage', hidesStore: true },
    `${WRITE}; client 1 reads x; tick 9`,
    'unexplained-answer',
  ],
  [
    { bug: 'reads another key' },
    `client 1 writes y = 1; ${WRITE}; client 1 reads x; tick 9`,
    'unexplained-answer',
  ],
  [{ bug: 'applies repeats', sessions: true, hidesStore: true }, REPEAT, 'unexplained-answer'],
  [{ bug: 'confirms at once' }, `isolate 0; ${WRITE}`, 'uncommitted-write-confirmed'],
  [{ bug: 'reads at once' }, STALE, 'read-without-quorum'],
  [{ bug: 'reads at once', reads: 'log' }, STALE, 'unexplained-answer'],
])('%j fails, and passes without that bug', (shape, lines, rule) => {
  const { bug: _, ...sound } = shape;
  expect([outcomeOf(run(shape, lines)), outcomeOf(run(sound, lines))]).toEqual([rule, 'passed']);
});

it('the suite fails a leader that refuses reads right after a snapshot', () => {
  const tests = suiteTests(/deletes-last/).slice(1);
  const [{ failure }] = runSuite(viewedServer({ bug: 'no read without a log' }), tests);
  expect(failure?.why.join()).toContain('no commit in this term');
});

long.test('the suite fails a leader whose batches exceed its framework’s limit of 100 kB', () => {
  const shape = { neverCompacts: true, requestBytesMax: 102_400 } as const;
  const tests = suiteTests(/large-backlog/);
  expect(outcomeOf(runSuite(viewedServer(shape), tests)[0])).toBe('passed');
  // The follower hears nothing more, so it campaigns again and again.
  const [result] = runSuite(viewedServer({ ...shape, bug: 'unlimited batches' }), tests);
  expect(outcomeOf(result)).toBe('idle-leader-deposed');
});

it('a stored membership change that takes effect when applied is no command after a restart', () => {
  const shape = {
    contract: { configuration: 'apply' },
    declares: { functions: ['change'] },
  } satisfies Shape;
  expect(outcomeOf(run(shape, 'tick 9; add 3; tick 20; crash 1; restart 1; tick 20'))).toBe(
    'passed',
  );
});

it.each([
  ['of the log', 'passed'],
  ['of the snapshot', 'wrong-configuration'],
] as const)('a view that has the members %s after a restart: %s', (showsMembers, outcome) => {
  const shape = { showsMembers, declares: { functions: ['change'] } } satisfies Shape;
  const lines = 'tick 9; add 3; tick 20; crash 1; restart 1; tick 20; check 3 in 1.config';
  expect(outcomeOf(run(shape, lines))).toBe(outcome);
});

it.each([
  ['committed', 'add 3; tick 20', 'passed'],
  ['uncommitted', 'isolate 0; add 3; tick 3', 'other-entry-applied'],
])('a server restarts with a %s configuration beyond its applied index', (_, change, outcome) => {
  const shape = {
    showsMembers: 'of the log',
    contract: { configuration: 'apply' },
    declares: { functions: ['change'] },
  } satisfies Shape;
  expect(outcomeOf(run(shape, `tick 9; ${change}; crash 0; restart 0; tick 20`))).toBe(outcome);
});

it('a test is skipped, and sends no tidier value than its line says', () => {
  const shape = { bug: 'cuts values at a space' } as const;
  for (const line of [UNTIDY, 'client "a b"'])
    expect(run(shape, line).skipped?.reason).toContain('cannot be sent "a b"');
  for (const value of ['""', '" a"']) {
    const { skipped } = run({ declares: { anyValues: true } }, `client 1 writes x = ${value}`);
    expect(skipped?.reason).toContain('empty or begins with a space');
  }
  const cut = run({ ...shape, declares: { anyValues: true } }, 'client "a b"; tick 20');
  expect(outcomeOf(cut)).toBe('store-differs');
  const [result] = runSuite(viewedServer(shape), suiteTests(/untidy-values/).slice(0, 1));
  expect(JSON.stringify(result)).toContain('its adapter has `anyValues` off');
});

it.each([true, false])(
  'with sessions %s, a late copy of an untidy put is no false alarm',
  (has) => {
    const shape = { ...(has && { sessions: true as const }), declares: { anyValues: true } };
    const late = `duplicate next client-request; hold client-request from c1 to 0; client 1 writes x = "a b"; tick 2; deliver 1 client-request; tick 9`;
    const read = `client 2 reads x expecting ${has ? '2' : '"a b"'}`;
    const lines = `${late}; client 2 writes x = 2; tick 9; release; tick 9; ${read}; tick 20`;
    expect(outcomeOf(run(shape, lines))).toBe('passed');
  },
);

it('`elect` replaces a leader that appends a no-op with each heartbeat', () => {
  expect(outcomeOf(run({ logsHeartbeats: true }, 'crash 2; elect 1'))).toBe('passed');
});

it('a wrong value of a command without a key is reported by that command', () => {
  const { failure } = run({ bug: 'stores garbage' }, 'client foo; tick 20');
  expect(failure?.message).toContain('including the command foo, but in its store');
});

it('without sessions, a late copy of a write takes effect again', () => {
  const late = `hold client-request from c1 to 0; client 1 writes x = 1; tick 2; deliver 1 client-request; tick 9`;
  const lines = `duplicate next client-request; ${late}; client 2 writes x = 2; tick 9; release; tick 9`;
  expect(outcomeOf(run({}, `${lines}; client 2 reads x expecting 1`))).toBe('passed');
  expect(outcomeOf(run({ sessions: true }, `${lines}; client 2 reads x expecting 2`))).toBe(
    'passed',
  );
});

it('any key and value comes back as the scenario has it', () => {
  const lines = 'client 1 writes "a_b-1-" = "é _ 😀"; client 1 reads "a_b-1-" expecting "é _ 😀"';
  expect(outcomeOf(run({ declares: { anyValues: true } }, lines))).toBe('passed');
});

it('`needs messages` skips only a server whose RPCs have no names', () => {
  const { tests } = parseFile('a.raft', 'needs messages\ntest "a"\ncluster of 3\ntick\n');
  const verdictOn = (shape: Shape) =>
    runTest(tests[0], { raft: new Adapter(() => connectionTo(viewedServer(shape))) }).verdict;
  expect(verdictOn({})).toBe('passed');
  expect(verdictOn({ declares: { rpcs: {} } })).toBe('skipped');
});

it('a server without files runs a crash, but no restart', () => {
  const verdicts = ['crash 0; elect 1', 'crash 0; restart 0'].map(
    (lines) => run({ inMemory: true }, lines).verdict,
  );
  expect(verdicts).toEqual(['passed', 'skipped']);
});

it.each<[NonNullable<Shape['declares']>, RegExp]>([
  [
    { rpcs: { ...RPCS, vote: { name: 'vote' } } },
    /no field `lastLogIndex`, but is .*"logTerm".*`rpcs.vote`/,
  ],
  [{ ids: [['0'], ['1'], ['2']] }, /"localhost:800\d", which names no node.*`id`/],
])('a wrong declaration is an error of the adapter: %#', (declares, message) => {
  expect(run({ declares }, 'tick').failure?.message).toMatch(message);
});

slow.describe('the suite', () => {
  it.each(Object.entries(SHAPES))('passes with %s', (_, shape) => {
    const tests = sampleOf(suiteTests(), 40, 'full').map(inSuite);
    const results = runSuite(viewedServer(shape), tests);
    expect(results.flatMap((result) => failureLine(result) ?? [])).toEqual([]);
    expect(results.some(({ verdict }) => verdict === 'passed')).toBe(true);
  });
});
