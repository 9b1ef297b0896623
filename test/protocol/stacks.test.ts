// The function of a panic, the stacks of a violation, and bounds.

import { expect, test } from 'vitest';
import { parseFile, runTest, type TestResult, TestRun } from '../../dsl/index.ts';
import { bugKeyOf, type RaftFactory } from '../../sim/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { failureSections, stackLines, stacksOf, reportTimelineOf } from '../../sim/view/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';

type Change = (call: Call, answer: AdapterOutput) => AdapterOutput;

/** The small Raft of the kit for JavaScript, with other answers. */
function adapterWith(change: Change, hello: object = {}): Adapter {
  const create = () => {
    const answer = createAdapter();
    return (call: Call) => {
      const given = answer(call) as AdapterOutput;
      return call.call === 'hello' ? { ...given, ...hello } : change(call, given);
    };
  };
  return new Adapter(() => ({ ...connectionTo(create), received: 0 }));
}

const testOf = (lines: string) =>
  parseFile('test.raft', `cluster of 3\n${lines}\nno convergence\n`).tests[0];
const run = (raft: RaftFactory, lines = 'campaign 0\ntick 5'): TestResult =>
  runTest(testOf(lines), { raft });

const framesOf = (...names: string[]) =>
  names.map((name, at) => ({ function: name, file: '/src/raft.go', line: 10 + at }));

function panicOf(panic: string, names: string[], more: AdapterOutput = {}, hello = {}) {
  const stacks = [{ at: 'panic' as const, frames: framesOf(...names) }];
  const change: Change = ({ call }, answer) =>
    call === 'step' ? { panic, stacks, ...more } : answer;
  const { failure } = run(adapterWith(change, hello));
  if (failure === undefined) throw new Error('the test passes');
  return failure;
}

test('panics are grouped into bugs by their function, not by their message', () => {
  const [one, same, other] = [
    panicOf('lost apple', ['raft.step']),
    panicOf('lost pear', ['raft.(*DefaultLogger).Panicf', 'raft.step']),
    panicOf('lost apple', ['raft.commitTo']),
  ].flatMap(({ finding }) => finding ?? []);
  expect(one).toMatchObject({ site: 'raft.step', facts: ['lost apple'] });
  expect(bugKeyOf(same)).toBe(bugKeyOf(one));
  expect(bugKeyOf(other)).not.toBe(bugKeyOf(one));
});

test.each([
  [['raft.assertConfStatesEquivalent', 'raft.restore'], 'raft.restore'],
  [['validit::valid::Valid::deref', 'openraft::Engine::startup'], 'openraft::Engine::startup'],
  [['Preconditions.checkState', 'LeaderState.<init>'], 'LeaderState.<init>'],
  [['slog::Logger::log', 'raft::must_load', 'raft::log::Log::term'], 'raft::log::Log::term'],
  [['lib.<lambda>', 'lib._require', 'lib.required_votes'], 'lib.required_votes'],
  [['raft.checkQuorum', 'raft.tick'], 'raft.checkQuorum'],
  [['<anonymous>'], undefined],
])('a panic’s site skips assertion and logging helpers: the stack %j gives %s', (names, site) => {
  expect(panicOf('no', names).finding?.site).toBe(site);
});

test('a panic’s failure has the node, the adapter’s diagnosis and the message that triggered it', () => {
  const diagnosis = { kind: 'deadlock', message: 'it waits', place: 'raft.go:7' };
  const failure = panicOf('deadlock: it waits', [], { diagnosis });
  expect(failure.panic).toEqual({ node: 1, ...diagnosis, frames: [] });
  expect(reportTimelineOf(failure).at(-1)?.text).toMatch(
    /^n1 receives n0’s vote-request .* in tick 0$/,
  );
});

/** Followers answer before their writes are durable. With `stacks`, they say where. */
function hasty(name: string, starts: boolean[] = []): Change {
  return (call, { messagesAfterWrite: messages, ...answer }) => {
    if (call.call === 'start') starts.push(call.stacks === true);
    if (messages === undefined) return answer;
    if (call.call !== 'step') return { ...answer, messagesAfterWrite: messages };
    const stacks = [
      { at: 'store' as const, frames: framesOf('persist') },
      { at: 'send' as const, frames: framesOf(name, 'handleVote') },
    ];
    return { ...answer, messages, ...(starts.at(-1) === true && { stacks }) };
  };
}

const SLOW = 'set disk.latency 2\ncampaign 0\ntick 9';

test('a violation shows the stack of the offending send, which is collected only in the rerun for the report', () => {
  const starts: boolean[] = [];
  const adapter = adapterWith(hasty('reply', starts));
  const { failure, verdict } = run(adapter, SLOW);
  expect(verdict).toBe('violated');
  expect(starts).toEqual([false, false, false, true, true, true]);
  expect(stacksOf(failure ?? {}).flatMap(stackLines)).toEqual([
    'n1 sends in tick 3',
    'at reply (raft.go:10)',
    'at handleVote (raft.go:11)',
  ]);
  expect(failure && reportTimelineOf(failure).at(-1)?.text).toContain('sent in tick 2, then');
  new TestRun(testOf(SLOW), { raft: adapter.remembering(), trace: true }).advance(100);
  expect(starts.slice(6)).toEqual([false, false, false]);
});

test.each([
  ['send:a send:b send:c store:d', ['b', 'c']],
  ['send:a send:b send:c send:c', ['b', 'c']],
  ['store:a send:b store:c', ['b']],
  ['store:a apply:b store:c', ['b', 'c']],
])('a violation shows the last two distinct stacks, if possible of its act: %s', (given, shown) => {
  const stacks = given.split(' ').map((one) => {
    const [at, name] = one.split(':');
    return { at: at as 'send' | 'store' | 'apply', frames: framesOf(name) };
  });
  const early = hasty('reply');
  const change: Change = (call, answer) => {
    const changed = early(call, answer);
    return changed.stacks === undefined ? changed : { ...changed, stacks };
  };
  const { failure } = run(adapterWith(change), SLOW);
  expect(failure?.stacks?.map(({ frames }) => frames[0].function)).toEqual(shown);
});

test('terminal escapes and CI commands in stack frames are escaped in a report', () => {
  const { failure } = run(adapterWith(hasty('\u001b[2J\n ::error::##[group]')), SLOW);
  const report = failure && failureSections(failure, { columns: 100 }).flat().join('\n');
  expect(report).toContain('at ␛[2J␊ ∷error::#·[group] (raft.go:10)');
});

const BOUND = { rule: 'leads-without-quorum', timeouts: 4, reason: 'It checks seldom.' };

test('an adapter’s `bounds` extend how long a leader may lead without a quorum, up to the declared limit', () => {
  // The small Raft never steps down.
  const hello = { fixed: { checkQuorum: true }, bounds: [BOUND] };
  const after = (timeouts: number): TestResult =>
    run(
      adapterWith((_, answer) => answer, hello),
      `elect 0\ntick 5\npause 1\npause 2\ntick ${timeouts * 10} ticks`,
    );
  expect(after(3)).toMatchObject({
    verdict: 'passed',
    waived: ['leads-without-quorum/by-adapter'],
  });
  expect(after(5).failure?.finding?.rule).toBe('leads-without-quorum');
});

test.each([
  [{ bounds: [{ ...BOUND, rule: 'term-falls' }] }, 'only `leads-without-quorum`'],
  [{ bounds: [{ ...BOUND, timeouts: 2 }] }, 'allows anyway'],
  [{ bounds: [{ ...BOUND, reason: ' ' }] }, 'without a reason'],
  [{ bounds: [BOUND], waivers: [{ rule: BOUND.rule, reason: 'safe' }] }, 'twice'],
])('an invalid declaration of `bounds` is rejected: %j', (hello, words) => {
  expect(() => adapterWith((_, answer) => answer, hello)).toThrow(words);
});
