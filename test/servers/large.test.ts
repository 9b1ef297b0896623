// What Whitewater adds for large servers: patches of files, checked replays, and declarations about files and stores.

import { expect, test } from 'vitest';
import { finished, parseFile, Runner, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import type { KitOutput } from '../../sim/protocol/schema/server.ts';
import { KitNode, Rebuilds } from '../../sim/protocol/server/kit-node.ts';
import { withWholeImages } from '../../sim/protocol/server/patches.ts';
import { Transcript } from '../../sim/protocol/server/transcript.ts';
import { RecoveryTwins } from '../../sim/protocol/server/twins.ts';
import { outcomeOf } from '../checks/case.ts';
import { type Shape, viewedServer } from './kit.ts';

const step = (body: string, node = 1) => ({ call: 'step', node, body }) as const;
const START = { call: 'start', node: 1, id: 0, members: { voters: [0] } } as Call<'start'>;
const HELLO = { call: 'hello' } as Call<'hello'>;
const WRITE = 'client 1 writes x = 1; tick until client 1 is answered';

/** Runs lines on the small server, whose kit's answers `change` may edit. */
function run(lines: string, change: (answer: KitOutput, call: Call) => object, shape: Shape = {}) {
  const { tests } = parseFile(
    'large.raft',
    `cluster of 3; elect 0; ${lines}\n`.replaceAll('; ', '\n'),
  );
  const create = () => {
    const answer = viewedServer(shape)() as (call: Call) => KitOutput & { outputs?: KitOutput[] };
    return (call: Call) => {
      const given = answer(call);
      if (given.outputs === undefined) return change(given, call);
      return { ...given, outputs: given.outputs.map((one) => change(one, call)) };
    };
  };
  return runTest(tests[0], { raft: new Adapter(() => connectionTo(create)) });
}

test.each([
  { patchesFiles: true, last: 'start\na\nb' },
  { patchesFiles: false, last: '\nb' },
])('with patchesFiles $patchesFiles, the last image is $last', ({ patchesFiles, last }) => {
  const answer = (call: Call) => {
    if (call.call === 'hello') return { ...viewedServer()()(call), patchesFiles };
    if (call.call !== 'step') return {};
    const state = `\n${String(call.body)}`;
    return { write: { state, partialState: state }, killStates: [{ state, after: 'a write' }] };
  };
  const kit = withWholeImages(connectionTo(() => answer));
  kit.call(HELLO);
  kit.repeat([{ ...START, state: 'start' }, step('a'), { ...START, node: 2 }, step('other', 2)]);
  expect(kit.call(step('b'))).toEqual({
    write: { state: last, partialState: last },
    killStates: [{ state: last, after: 'a write' }],
  });
});

test.each([
  { lines: 'crash 2; check 1.term > 99', formsWithAll: true, verdict: 'skipped' },
  { lines: 'lose 20%; check 1.term > 99', formsWithAll: true, verdict: 'skipped' },
  { lines: 'check 1.term > 99', formsWithAll: true, verdict: 'failed' },
  { lines: 'crash 2; check 1.term > 99', formsWithAll: false, verdict: 'failed' },
  { lines: 'elect 0; tick 5; crash 2; check 1.term > 99', formsWithAll: true, verdict: 'failed' },
])('with formsWithAll $formsWithAll, the suite’s `$lines` is $verdict', (given) => {
  const lines = given.lines.replaceAll('; ', '\n');
  const [parsed] = parseFile('large.raft', `fail on convention\ncluster of 3\n${lines}\n`).tests;
  const server = viewedServer({ declares: { formsWithAll: given.formsWithAll } });
  const raft = new Adapter(() => connectionTo(server));
  const inSuite = { ...parsed, suite: { knownLines: [] } };
  expect(runTest(inSuite, { raft }).verdict).toBe(given.verdict);
});

test('a twin gets the files only if its kit has forgotten their digest', () => {
  const starts: unknown[] = [];
  const raft = { role: 'follower', term: 7, vote: '', commit: 0, kept: 0, log: [] };
  const answer = (call: Call & { digest?: string }) => {
    if (call.call !== 'start') return {};
    starts.push(call.digest ?? call.state);
    return call.digest === 'old' ? { refused: 'forgotten' } : { raft };
  };
  const server = { reads: 'log' as const, functions: [], ids: [] };
  const twins = new RecoveryTwins(
    connectionTo(() => answer),
    server,
    true,
    true,
  );
  for (const digest of ['new', 'old', 'old'])
    expect(twins.recover({ start: START, files: 'files', digest })).toMatchObject({ term: 7 });
  expect(starts).toEqual(['new', 'old', 'files']);
});

/** Each message has a number from a counter that all nodes share. */
function nodesWithSharedCounter(files = '') {
  let count = 0;
  const output = () => ({
    messages: [{ kind: 'other', to: 1, term: 0, body: `number ${(count += 1)}` }],
  });
  const kit = connectionTo(() => (call) => {
    if (call.call === 'tick') return { ticks: 1, outputs: [{ node: call.nodes[0], ...output() }] };
    return call.call === 'step'
      ? output()
      : call.call === 'start'
        ? { write: { state: files } }
        : {};
  });
  const original = new KitNode(kit, 1, new Rebuilds(), new Transcript());
  original.call(START);
  const replay = new KitNode(kit, 2, new Rebuilds(), new Transcript(original.transcript));
  replay.call(START);
  return { original, replay };
}

const OUTLIVES =
  /^state outlives a node.* of n0 .*call 2 .*\["number 2"\] instead of \["number 1"\]/;

test.each(['', 'x'.repeat(3_000_000)])('a replay with another answer is refused (%#)', (files) => {
  const { original, replay } = nodesWithSharedCounter(files);
  original.call(step('a'));
  expect(() => replay.call(step('a'))).toThrow(OUTLIVES);
});

test('so is a replay that answers earlier in a row of ticks', () => {
  const { original, replay } = nodesWithSharedCounter();
  original.addTicks(3, undefined);
  expect(() => replay.knownTicks(3)).toThrow(/call 2 \(`tick`\) differed in its messages/);
});

test('so is a node that is rebuilt after a wrong guess', () => {
  const { original } = nodesWithSharedCounter();
  original.call(step('a'));
  original.addAhead({ input: step('too early'), output: {} });
  expect(() => original.endBatch()).toThrow(OUTLIVES);
});

test('a message to a node that does not exist yet is lost', () => {
  const stray = { kind: 'other', to: 9, term: 0, body: {} };
  const result = run(WRITE, (answer) =>
    answer.messages ? { ...answer, messages: [...answer.messages, stray] } : answer,
  );
  expect(result.failure).toBeUndefined();
});

test('a store is not compared while it is unknown, and is compared afterwards', () => {
  const outcome = (isUnknown: (commit: number) => boolean) => {
    const change = ({ raft, ...rest }: KitOutput) =>
      raft
        ? { ...rest, raft: { ...raft, store: {}, isStoreUnknown: isUnknown(raft.commit) } }
        : rest;
    return outcomeOf(run(`${WRITE}; tick 20; ${WRITE}; tick 20`, change));
  };
  expect(outcome(() => true)).toBe('passed');
  expect(outcome((commit) => commit < 3)).toBe('store-differs');
});

test('the summary names a file system on which a sync keeps the name', () => {
  const { gaps } = run(WRITE, (answer, { call }) =>
    call === 'hello' ? { ...answer, syncKeepsName: true } : answer,
  );
  expect(gaps?.map(({ code }) => code)).toContain('server/sync-keeps-name');
});

test.each([
  { unnamed: 'wal/0', count: 1 },
  { unnamed: '', count: 0 },
])('a lost vote names a synced file whose folder is not: $unnamed', ({ unnamed, count }) => {
  const change = (answer: KitOutput, { call }: Call) =>
    call === 'start' ? { ...answer, unnamed } : answer;
  const { failure } = run('tick', change, { bug: 'vote not saved' });
  expect(failure?.why.filter((line) => line.includes('wal/0, but not its folder'))).toHaveLength(
    count,
  );
});

/** The failure of a server whose vote is lost, after the search for its cause. `kept` is the server on ext4. */
function withCause(kept: Shape | undefined) {
  const create = () => {
    let answer = viewedServer({ bug: 'vote not saved' })();
    return (call: Call) => {
      const keeps = kept !== undefined && 'syncKeepsName' in call;
      if (keeps) answer = viewedServer(kept)();
      const given = answer(call) as object;
      if (keeps) return { ...given, syncKeepsName: true };
      return call.call === 'start' ? { ...given, unnamed: 'wal/0' } : given;
    };
  };
  const [one] = parseFile('large.raft', `cluster of 3\nelect 0\nclient foo\ntick 20\n`).tests;
  const runner = new Runner({ raft: new Adapter(() => connectionTo(create)) });
  return finished(runner.cause(one, runner.run(one))).failure!;
}

test.each<[string, Shape, RegExp[]]>([
  ['passes', {}, [/^only POSIX’s stricter rule fails this test: n0 has synced wal\/0, /]],
  ['fails alike', { bug: 'vote not saved' }, [/the test fails in the same way$/]],
  [
    'fails otherwise',
    { bug: 'stores garbage' },
    [/the test fails in another way: .* in its store/],
  ],
])('if the test %s once a sync keeps the name, that replaces the hint', (_, kept, facts) => {
  const { why, reasons, cause } = withCause(kept);
  expect(JSON.stringify([why, reasons])).not.toContain('wal/0');
  expect(cause?.facts.filter(([label]) => label === 'files').map(([, text]) => text)).toEqual(
    facts.map((fact): unknown => expect.stringMatching(fact)),
  );
});

test('the hint stays if the kit cannot keep names on request', () => {
  expect(withCause(undefined).why.join()).toContain('wal/0, but not its folder');
});

test.each([
  ['is dead', 'crash 1; restart 1', 'passed'],
  ['works', 'tick', 'follower-heeds-candidate'],
])('a follower heeds a candidate while its leader’s connection %s', (_, fault, outcome) => {
  const withCheckQuorum = (answer: KitOutput, { call }: Call) =>
    call === 'hello' ? { ...answer, fixed: { checkQuorum: true } } : answer;
  const lines = `tick 5; ${fault}; clock 1 runs 1%; cut 0 <-> 2; tick until 1.term > 1; no convergence`;
  const { warnings = [], failure } = run(lines, withCheckQuorum, { hasStreams: true });
  expect(failure?.finding?.rule ?? warnings.at(0)?.rule ?? 'passed').toBe(outcome);
});

test('a server that logs in every tick has the same run as a quiet one', () => {
  const { tests } = parseFile(
    'log.raft',
    `cluster of 3; elect 0; ${WRITE}; tick 4; crash 0 1; tick 60\n`.replaceAll('; ', '\n'),
  );
  // The wrong store counts after some ticks, in the node's next output.
  const spoiled = (output: KitOutput) =>
    output.raft?.store?.['x'] === undefined
      ? output
      : { ...output, raft: { ...output.raft, store: {} } };
  const [quiet, logging] = [false, true].map((logs) => {
    const create = () => {
      const answer = viewedServer()() as (
        call: Call,
      ) => KitOutput & { outputs?: (KitOutput & { node: number })[] };
      return (call: Call) => {
        if (call.call !== 'tick') return spoiled(answer(call));
        const given = answer(logs ? { ...call, count: 1 } : call);
        const outputs = call.nodes.flatMap((node) => {
          const own = given.outputs?.find((one) => one.node === node);
          return own ? spoiled(own) : logs ? { node, log: ['nothing happens'] } : [];
        });
        return { ...given, outputs };
      };
    };
    return runTest(tests[0], { raft: new Adapter(() => connectionTo(create)) });
  });
  expect(outcomeOf(quiet)).toBe('store-differs');
  expect([logging.ticks, logging.hash]).toEqual([quiet.ticks, quiet.hash]);
});

test.each([
  ['before it has formed is exempt', 'wipe 0', 'passed'],
  ['after it has formed must still recover', 'elect 1; tick 9; wipe 0', 'no-write'],
])('a cluster that needs all voters, and loses one %s', (_, lines, outcome) => {
  const { tests } = parseFile('a.raft', `cluster of 3; ${lines}\n`.replaceAll('; ', '\n'));
  const server = viewedServer({ declares: { formsWithAll: true }, bug: 'waits for all' });
  const raft = new Adapter(() => connectionTo(server));
  const result = runTest(tests[0], { raft, disabled: ['commit-progress'] });
  expect(outcomeOf(result)).toBe(outcome);
  expect(result.waived?.includes('no-write/not-formed') ?? false).toBe(outcome === 'passed');
});
