// The conformance checks pass on correct servers, and say what to write for each mistake of an adapter.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import {
  Adapter,
  type Call,
  checkConformance,
  connectionTo,
  VIEW_CHECK_NAME_PREFIX,
} from '../../sim/protocol/index.ts';
import type { KitHello, KitItem, KitOutput, KitView } from '../../sim/protocol/schema/server.ts';
import type { KitAnswer } from '../../sim/protocol/server/requests.ts';
import { slow } from '../setup/tier.ts';
import { RPCS, type Shape, viewedServer } from './kit.ts';
import { SHAPES } from './shapes.ts';

/** What an adapter gives in the place of the truth. */
interface Mistake extends Shape {
  readonly hello?: Partial<KitHello>;
  readonly view?: (view: KitView) => object;
  readonly entry?: (item: KitItem) => object;
  /** Further fields of each vote request. */
  readonly vote?: object;
  readonly answer?: (answer: KitAnswer) => object;
  /** Like `answer`, but only for gets. */
  readonly get?: () => object;
}

function open(mistake: Mistake) {
  const server = viewedServer(mistake)();
  const gets = new Set<string>();
  const answerTo = (call: Call): unknown => {
    const { op, request = '' } = call as { op?: string; request?: string };
    if (op === 'get') gets.add(request);
    const answer = server(call) as KitOutput & { outputs?: KitOutput[] };
    if (call.call === 'hello') return { ...answer, ...mistake.hello };
    for (const { raft, answers = [], messages = [] } of answer.outputs ?? [answer]) {
      for (const { rpc } of messages) {
        if (rpc?.name !== 'vote' || rpc.response) continue;
        rpc.fields = JSON.stringify({ ...(JSON.parse(rpc.fields) as object), ...mistake.vote });
      }
      if (raft !== undefined) Object.assign(raft, mistake.view?.(raft));
      for (const item of raft?.log ?? []) Object.assign(item, mistake.entry?.(item));
      for (const one of answers)
        Object.assign(one, mistake.answer?.(one), gets.has(one.request) && mistake.get?.());
    }
    return JSON.parse(JSON.stringify(answer));
  };
  return connectionTo(() => answerTo);
}

function resultsOf(mistake: Mistake, grep = '') {
  return [...checkConformance(open(mistake), grep)];
}

function failuresOf(mistake: Mistake, grep?: string): string[] {
  return resultsOf(mistake, grep)
    .filter(({ outcome }) => outcome === 'failed')
    .map(({ name, answered = '', advice = '' }) => `${name}: ${answered}; ${advice}`);
}

slow.test.each(Object.entries(SHAPES))('a correct server passes: %s', (_, shape) => {
  // Unlike a kit, this server does not stretch its heartbeats with the election timeout.
  const failures = failuresOf(shape).filter((one) => !one.startsWith('contract.heartbeatsPer'));
  expect(failures).toEqual([]);
});

const rpc = (kind: keyof typeof RPCS, names: object): Mistake => ({
  declares: { rpcs: { ...RPCS, [kind]: { ...RPCS[kind], ...names } } },
});
const FROM_ONE: Mistake = {
  declares: { ids: Array.from({ length: 32 }, (_, id) => [String(id)]) },
  view: ({ vote }) => ({ vote: vote && String(Number(vote.at(-1)) + 1) }),
};

// prettier-ignore
const MISTAKES: [string, Mistake, string][] = [
  ['a log from 0', { firstIndex: 0, declares: { firstIndex: 1 } }, 'declare `firstIndex: 0`'],
  ['a log from 1', { declares: { firstIndex: 0 } }, 'declare `firstIndex: 1`'],
  ['a sentinel', { hasSentinel: true, view: () => ({ logStart: undefined }) }, '`logStart` in the view: that is 0'],
  ['a sentinel as the first entry', { hasSentinel: true, declares: { firstIndex: 0 } }, 'declare `firstIndex: 1`'],
  ['a fixed start', { hasSentinel: true, view: () => ({ logStart: 0 }) }, 'as `logStart`'],
  ['a hidden snapshot', { view: () => ({ snapshotIndex: 0, snapshotTerm: 0 }) }, 'as `snapshotIndex`'],
  ['an index as the snapshot’s term', { view: (view) => ({ snapshotTerm: view.snapshotIndex }) }, 'as `snapshotTerm`'],
  ['a number as the role', { view: () => ({ role: '0' }) }, 'translate it'],
  ['a fixed role', { view: () => ({ role: 'follower' }) }, 'as `role`'],
  ['a fixed term', { view: () => ({ term: 0 }) }, 'as `term`'],
  ['the term as the commit index', { view: ({ term }) => ({ commit: term }) }, 'as `commit`'],
  ['the next index to apply', { view: ({ commit }) => ({ applied: commit + 1 }) }, 'as `applied`'],
  ['no vote', { view: () => ({ vote: '' }) }, 'as `vote`'],
  ['ids from 1', FROM_ONE, 'as `n + 1` does'],
  ['unknown ids', { view: () => ({ vote: 'alpha' }) }, 'declare the function `id`'],
  ['an encoded value', { entry: ({ value }) => ({ value: value && btoa(value) }) }, 'must give a `value`'],
  ['a hidden delete', { entry: () => ({ deletes: undefined }) }, 'just the key as `deletes`'],
  ['a put as a delete', { entry: () => ({ deletes: 'x' }) }, '`deletes` only for a delete'],
  ['a wrapped value', { answer: ({ value }) => ({ value: JSON.stringify({ value }) }) }, 'take the bare value'],
  ['words for a missing key', { answer: ({ value = 'nil' }) => ({ value }) }, 'let `get` return nothing'],
  ['another map as the store', { view: () => ({ store: {} }) }, 'as `store`'],
  ['a swallowed rejection', { answer: () => ({ error: undefined }) }, 'let `put` throw'],
  ['a wrong path for puts', { answer: () => ({ error: '404' }) }, '`put` fails with: 404'],
  ['an unknown RPC', rpc('vote', { name: 'elect' }), 'the names seen are "vote", "append", "snapshot"'],
  ['a pre-vote as a vote', { vote: { is_pre_vote: true } }, '`preVote: "is_pre_vote"`'],
  ['another RPC', rpc('snapshot', { name: 'vote' }), 'give `rpcs.snapshot` the name "snapshot"'],
  ['a missing field', rpc('vote', { voteGranted: 'granted' }), '`voteGranted: "ok"`'],
  ['a field that is off by one', rpc('append', { prevLogIndex: 'index-1' }), '`prevLogIndex: "index"`'],
  ['the request’s term as the snapshot’s', rpc('snapshot', { lastIncludedTerm: 'term' }), '`lastIncludedTerm: "logTerm"`'],
  ['swapped terms', rpc('append', { term: 'logTerm', prevLogTerm: 'term' }), '`term: "term"` and `prevLogTerm: "logTerm"`'],
  ['swapped indexes', rpc('append', { prevLogIndex: 'commit', leaderCommit: 'index' }), '`prevLogIndex: "index"` and `leaderCommit: "commit"`'],
];

slow.test.each(MISTAKES)('one check fails, and says what to write: %s', (_, mistake, advice) => {
  expect(failuresOf(mistake)).toEqual([expect.stringContaining(advice)]);
});

test('a wrong no-op declaration names the bug that looks the same', () => {
  const [failure] = failuresOf({ hello: { fixed: { noOp: false } } }, 'fixed.noOp');
  expect(failure).toContain('declare `fixed: { noOp: true }` in the adapter');
  expect(failure).toContain('a bug that looks the same');
});

test('a lease that never runs out fails', () => {
  expect(failuresOf({ reads: 'local', declares: { reads: 'lease' } }, 'a read')).toEqual([
    expect.stringContaining('no other node had answered'),
  ]);
});

const ERRORS = `${VIEW_CHECK_NAME_PREFIX}errors`;

test.each(['quorum', 'lease', 'log'] as const)(
  'a `get` that swallows a rejection fails if the server reads by %s',
  (reads) => {
    expect(failuresOf({ reads, get: () => ({ error: undefined }) }, ERRORS)).toEqual([
      expect.stringContaining('let `get` throw'),
    ]);
  },
);

test('a follower that is cut off may answer with an old value if reads are local', () => {
  const get = () => ({ value: 'old' });
  expect(resultsOf({ reads: 'local', get }, ERRORS)).toMatchObject([{ outcome: 'passed' }]);
});

test('a report begins its reasons with the leader’s last refusal', () => {
  const text = 'cluster of 3\nelect 0\nclient 1 writes x = 1\nclient 1 reads x expecting 1\n';
  const answer = ({ value }: KitAnswer) => (value ? { error: 'out of tea' } : {});
  const raft = new Adapter(() => open({ answer }));
  const { failure } = runTest(parseFile('a.raft', text).tests[0], { raft });
  expect(failure?.why[0]).toMatch(
    /^n0 last refused a client in tick \d+, as the leader: out of tea$/,
  );
});

test('no check of the Raft runs on a wrong view', () => {
  const ran = resultsOf(FROM_ONE).filter(({ outcome }) => outcome !== 'skipped');
  expect(ran.map(({ name }) => name)).toEqual([
    `${VIEW_CHECK_NAME_PREFIX}role and term`,
    `${VIEW_CHECK_NAME_PREFIX}ids`,
  ]);
});
