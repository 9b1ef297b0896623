// What `whitewater lab` says about its own limits, about the machine, and about the lines of a scenario.

import { expect, test } from 'vitest';
import {
  type BuiltLabAdapter,
  CompileError,
  errorForBuildFailure,
} from '../../apps/cli/lab/build.ts';
import { hasNoEffectOnCourseRaft } from '../../apps/cli/lab/course-lines.ts';
import {
  listUncheckedRaftData,
  notCheckedSummarySentence,
} from '../../apps/cli/lab/not-checked.ts';
import { whyPartsAreTooFew } from '../../apps/cli/lab/search.ts';
import { buildFailureTimeline } from '../../apps/cli/lab/timeline.ts';
import { findingsFromTrialRuns } from '../../apps/cli/lab/trials.ts';
import { StudentWording } from '../../apps/cli/lab/wording.ts';
import { type Action, parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { LINES_LEFT_OUT, type TraceEvent, WORLD } from '../../sim/index.ts';

const builtWith = (fields: object): BuiltLabAdapter =>
  ({ timing: { timeoutMs: 300 }, ...fields }) as BuiltLabAdapter;
const wording = new StudentWording(builtWith({}));

function actionOf(line: string): Action {
  return parseFile('a.raft', `cluster of 3\n${line}\n`).tests[0].statements[0].action;
}

test.each([
  [['status', 'messages', 'writes'], [], []],
  [['status', 'messages', 'writes'], ['commitIndex'], ['commitIndex']],
  [['status', 'writes'], ['AppendEntries.prevLogTerm'], ['messages']],
  [['status'], ['votedFor'], ['writes', 'messages']],
  [[], [], ['status', 'writes', 'messages']],
])('with the reports %j and without %j, %j are not checked', (reports, unread, codes) => {
  const notChecked = listUncheckedRaftData(builtWith({ part: 'D', reports, unread }));
  expect(notChecked.map(({ code }) => code)).toEqual(codes);
  expect(notCheckedSummarySentence(notChecked, unread) === undefined).toBe(codes.length === 0);
});

test('what is not checked belongs to the tested parts', () => {
  const notChecked = listUncheckedRaftData(builtWith({ part: 'A', reports: ['status'] }));
  expect(notCheckedSummarySentence(notChecked, ['votedFor'])).toMatchInlineSnapshot(
    `"Not checked: votes; what RPCs and replies say. Whitewater cannot read your votedFor."`,
  );
});

test.each([
  ['C', 'A', 'C'],
  ['D', 'C', 'D'],
  ['B', 'B', undefined],
  ['A', 'D', undefined],
  [undefined, 'C', 'D'],
  [undefined, 'D', undefined],
])('a failure of part %s that passes in part %s still needs part %s', (then, now, needed) => {
  const rate = then ? { count: 1, runs: 1, options: `lab, part ${then}, edition 1.2` } : undefined;
  const reason = whyPartsAreTooFew(rate, { version: `part ${now}` });
  expect(reason?.match(/--part (\w)/)?.[1]).toBe(needed);
});

test('each kind of failure in a trial run is a finding, unless a scenario shows it', () => {
  const trialFailures = ['panic', 'deadlock', 'deadlock', 'endless loop'].map((kind, at) => ({
    kind,
    message: 'it fails',
    place: `raft.go:${at}`,
  }));
  expect(findingsFromTrialRuns({ trialFailures }, ['panic'])).toMatchObject([
    { id: 'deadlock', level: 'bug', place: 'raft.go:1' },
    { id: 'endless-loop', level: 'bug', place: 'raft.go:3' },
  ]);
});

test.each([
  ['compile', 'compile: writing output: write $WORK/b001/_pkg_.a: no space left on device'],
  ['compile', 'raft.go:3:8: open /cache/00/a-d: permission denied'],
  ['compile', 'course: /go/pkg/tool/linux_amd64/compile: signal: killed'],
  ['compile', 'link: mapping output file failed: disk quota exceeded'],
  ['compile', 'go: cannot find GOROOT directory: /go'],
  ['builder', 'mkdir /out: read-only file system\nexit status 1'],
  ['trial', 'Your Raft compiles, but it ended: panic: write adapter.json: no space left on device'],
])('the student is not blamed for %s: %s', (kind, message) => {
  const error = errorForBuildFailure({ kind, message });
  expect(error).not.toBeInstanceOf(CompileError);
  expect(error.message).toMatch(/^cannot build the adapter: (?!Your)/);
});

test.each([
  'election.go:43:11: undefined: one',
  'go: errors parsing go.mod:\ngo.mod:3: usage: go 1.23',
])('%s is a mistake in the code', (message) => {
  expect(errorForBuildFailure({ kind: 'compile', message })).toEqual(new CompileError(message));
});

test.each([
  ['aim for 2 has foo else "no"', ''],
  ['isolate 1 for 2', '60 ms'],
])('the remark on `%s` names only a time that the line lasts', (line, remark) => {
  expect(wording.remarkOn(actionOf(line), line)).toBe(remark);
});

test('each setting has its own explanation', () => {
  const lines = ['snapshot.every to 5', 'snapshot.every to 0', 'client.timeout to 30']
    .concat('client.retry to 3', 'network.queue to 2', 'network.latency to 1..2')
    .concat('all.heartbeat to 2')
    .map((setting) => `set ${setting}`);
  expect(lines.map((line) => wording.remarkOn(actionOf(line), line))).toMatchInlineSnapshot(`
    [
      "the service calls Snapshot() after this many entries",
      "the service calls Snapshot() only where a line says so",
      "a client gives up after 900 ms",
      "a client tries another server after 90 ms",
      "a link carries at most this many RPCs and replies at once",
      "an RPC or a reply takes 30 ms to 60 ms",
      "",
    ]
  `);
});

test.each([
  ['hold timeout-now', true],
  ['drop next 2 pre-vote-response', true],
  ['when 0.state is leader: deliver all read-request', true],
  ['set snapshot.keep to 2', true],
  ['resume apply on 1', true],
  ['hold append-response from 1', false],
  ['hold from 1', false],
  ['drop next client-response', false],
  ['set snapshot.every to 2', false],
  ['release', false],
])('`%s` means nothing in the course: %s', (line, isSo) => {
  expect(hasNoEffectOnCourseRaft(actionOf(line))).toBe(isSo);
});

/** A failure about some servers, after each of three servers has printed five lines. */
function failedAbout(nodes: number[], last = 'line 5'): TestResult {
  const result = runTest(parseFile('a.raft', 'cluster of 3\ncheck one leader\n').tests[0]);
  const printed = [0, 1, 2].flatMap((node) =>
    ['line 1', 'line 2', 'line 3', 'line 4', last].map((text) => ({
      kind: 'note',
      said: 'log',
      node,
      text,
    })),
  );
  const events = [...printed, { kind: 'phase', node: WORLD }].map(
    (event, i) => ({ ...event, i, tick: i, message: null }) as TraceEvent,
  );
  return { ...result, failure: { ...result.failure!, events, about: { nodes } } };
}

test.each([
  [[0], ['n0 prints: line 4', 'n0 prints: line 5']],
  [
    [1, 0],
    ['n0 prints: line 5', 'n1 prints: line 5'],
  ],
  [[], ['n2 prints: line 4', 'n2 prints: line 5']],
])('a timeline about %j has the last lines of those servers, and the recovery', (nodes, lines) => {
  const texts = buildFailureTimeline(failedAbout(nodes), wording, 2).map(({ text }) => text);
  expect(texts).toEqual([...lines, expect.stringContaining('final recovery begins')]);
});

test('the note that lines are left out is not quoted as a line of the student', () => {
  const [{ text }] = buildFailureTimeline(failedAbout([0], LINES_LEFT_OUT), wording, 1);
  expect(text).toMatchInlineSnapshot(`"n0 prints so much that lines are left out here"`);
});
