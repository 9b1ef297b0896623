// Tests that look as if they should fail do fail, and the report says why.

import { describe, expect, it } from 'vitest';
import { formatSource, Session, TestRun } from '../../dsl/index.ts';
import { createCluster, runScenario } from '../../index.ts';
import { slow } from '../setup/tier.ts';
import { parse, run, runAll } from './helpers.ts';
import { fixed } from './wordings.ts';

const lines = (text: string): string => `${text.replaceAll(/; ?/g, '\n')}\n`;
const led = (text: string) => run(lines(`cluster of 3; elect 0; ${text}`));

describe('a line between two tests', () => {
  const expecting = (text: string): boolean[] =>
    parse(lines(text)).tests.map(({ expectedViolation }) => expectedViolation !== null);
  const EXPECT = 'expect violation of leader completeness';
  const LAYOUTS = [
    [`cluster of 3; tick; ${EXPECT};; test "b"; cluster of 3`, [true, false]],
    [`cluster of 3; tick; ${EXPECT};; cluster of 3`, [true, false]],
    [`cluster of 3; tick;; # why; ${EXPECT};; # b; test "b"; cluster of 3`, [true, false]],
    [`cluster of 3; tick;; ${EXPECT}; test "b"; cluster of 3`, [false, true]],
    [`cluster of 3; tick; test "b"; ${EXPECT}; cluster of 3`, [false, true]],
    [`cluster of 3; tick; seed 2; ${EXPECT}; cluster of 3`, [false, true]],
  ] as const;

  it.each(LAYOUTS)('stays with its test, also when it is formatted: %s', (text, expected) => {
    expect(expecting(text)).toEqual(expected);
    const formatted = formatSource('a.raft', lines(text));
    expect(formatted.ok && expecting(formatted.text)).toEqual(expected);
  });

  it('is rejected if it touches both tests, with a fix for each', () => {
    const text = lines(`cluster of 3; tick; ${EXPECT}; test "b"; cluster of 3`);
    const [{ code, span, fixes = [] }] = parse(text).diagnostics;
    expect([code, span.line]).toEqual(['ambiguous', 3]);
    expect(fixes.map((fix) => expecting(fixed(text, [fix])))).toEqual([
      [true, false],
      [false, true],
    ]);
    expect(formatSource('a.raft', text)).toMatchObject({ text });
  });

  it.each([
    'waive candidate-stays',
    'needs pre-vote',
    'seed 2',
    'fail on outcome',
    'plan',
    'for $a in 1 2',
  ])('is rejected if it is `%s`, and ends a test', (line) => {
    const { diagnostics } = parse(lines(`cluster of 3; tick; ${line};; test "b"; cluster of 3`));
    expect(diagnostics).toMatchObject([{ code: 'lost-header', span: { line: 3 } }]);
  });

  it('belongs to the next test if it is a setting that begins its paragraph', () => {
    const { tests } = parse(lines('cluster of 3; tick;; no host help; test "b"; cluster of 3'));
    expect(tests.map(({ statements }) => statements.length)).toEqual([1, 1]);
  });

  it('stays with its test in the REPL, and in the saved session', () => {
    const session = new Session({ name: 'repl' });
    for (const line of ['cluster of 3', 'tick', EXPECT, 'cluster of 3', 'tick']) {
      expect(session.offer(line).kind).toBe('taken');
      while (!session.advance(100));
    }
    expect(session.currentRun.test.expectedViolation).toBeNull();
    expect(expecting(session.scenario()!)).toEqual([true, false]);
  });

  slow.it('lets neither a safe test nor one that loses a write pass', () => {
    const safe = `test "a"; cluster of 3; elect 0; tick 5; ${EXPECT}`;
    const unsafe =
      'test "b"; cluster of 3 with unsafe rejoin; elect 0; tick 5; crash 2; client foo; ' +
      'tick until client 0 is answered; crash 0; wipe 1; restart 1 2; tick 100';
    expect(runAll(lines(`${safe};; ${unsafe}`)).map(({ verdict }) => verdict)).toEqual([
      'failed',
      'violated',
    ]);
  });
});

const SOME_HAVE = 'isolate 2; client foo; tick 9';

it.each([
  ['client a; tick 10; snapshot 0; check event snapshot-taken on all', 'failed'],
  ['client a; tick 10; snapshot all; check event snapshot-taken on all', 'passed'],
  ['client a; tick 10; snapshot 1; check event snapshot-taken on followers', 'failed'],
  ['client a; tick 10; snapshot 0; check not event snapshot-taken on all', 'failed'],
  ['never event snapshot-taken on all; client a; tick 10; snapshot 0', 'failed'],
  [`${SOME_HAVE}; check not {1 2} has foo`, 'failed'],
  [`${SOME_HAVE}; check not followers.lastIndex is 2`, 'failed'],
  [`${SOME_HAVE}; check not 0 -> {1 2} is cut`, 'failed'],
  [`${SOME_HAVE}; check not all has foo`, 'passed'],
  [`${SOME_HAVE}; check not {1 2}.lastIndex is {1 2}.lastIndex`, 'passed'],
  ['crash 0; check {1 leader}.term < 9', 'failed'],
  ['crash 0; crash {1 leader}', 'failed'],
  ['check {1 learners}.term < 9', 'passed'],
])('a group covers each of its nodes: `%s` has %s', (text, verdict) => {
  expect(led(text).verdict).toBe(verdict);
});

it('a fault on several nodes gets a note if it strikes only some', () => {
  expect(led('disk {1 2} fails next write; isolate 2; client a; tick 9').notes).toEqual([
    expect.stringContaining('never struck n2'),
  ]);
});

it('an isolated leader reaches no node that joins later', () => {
  const text =
    'tick until all follow 0; isolate 0; add 3 as learner; tick 8; check 3.lastIndex is 0';
  expect(led(text).verdict).toBe('passed');
});

describe('while a leader sends heartbeats in place of a chunk', () => {
  const BEHIND = 'crash 2; client a b c d e; tick until 0 has applied e; compact 0; tick 5';

  /** The sizes of the chunks that reach n2, and the indexes that its responses acknowledge to n0. */
  function arrivals(fault: string): { chunks: number[]; acknowledged: number[] } {
    const text = `cluster of 3; elect 0; ${BEHIND}; ${fault}; restart 2; tick 30`;
    const running = new TestRun(parse(lines(text)).tests[0]);
    const seen = { chunks: [] as number[], acknowledged: [] as number[] };
    running.scope.world.listen({
      delivered(packet) {
        if (packet.kind === 'snapshot-request' && packet.piece !== '')
          seen.chunks.push(packet.size);
        if (packet.kind === 'snapshot-response') seen.acknowledged.push(packet.matchIndex);
      },
      copy: () => null,
    });
    while (!running.advance(100));
    return seen;
  }

  it('`duplicate next snapshot-request` duplicates the chunk', () => {
    expect(arrivals('tick 0').chunks).toHaveLength(1);
    expect(arrivals('duplicate next snapshot-request after 3').chunks).toHaveLength(2);
  });

  it('`drop next snapshot-response` drops the acknowledgement, and no response to a heartbeat', () => {
    const [plain, dropped] = ['tick 0', 'drop next snapshot-response'].map(
      (fault) => arrivals(fault).acknowledged,
    );
    expect(plain[0]).toBe(0);
    expect(dropped.filter((index) => index === 0)).toEqual(plain.filter((index) => index === 0));
  });

  it('no snapshot is sent, or on its way', () => {
    const watch = 'never event snapshot-sent or message snapshot-request is on its way';
    expect(led(`${BEHIND}; ${watch}; tick 9`).verdict).toBe('passed');
  });
});

it.each([
  ['crash 2; tick 200; isolate 2; restart 2; tick 3; check 2.staleness < 10', 'failed'],
  ['isolate 2; attach 3 to 2; tick 3; check 3.staleness < 10', 'failed'],
  ['crash 2; tick 200; restart 2; tick 9; check 2.staleness < 10', 'passed'],
])('a node is fresh only once a leader has confirmed its data: `%s` has %s', (text, verdict) => {
  expect(led(`client 1 writes x = 1; tick 20; ${text}`).verdict).toBe(verdict);
});

describe('a cluster of the API notices a stale read at once', () => {
  /** n0 loses a write from its state machine, as if it had never applied it. */
  function forgetful() {
    const cluster = createCluster();
    cluster.elect(0);
    cluster.client(1).write('x', 5).value();
    Object.assign(cluster.world.node(0).machine, { valueOf: () => undefined });
    return cluster;
  }

  it('in the statement during which it is answered', () => {
    expect(() => forgetful().do('client 2 reads x\ntick 9')).toThrow('linearizability');
  });

  it('while the program waits for it', () => {
    const cluster = forgetful();
    expect(() => cluster.client(2).read('x').value()).toThrow('linearizability');
    expect(cluster.hasStopped).toBe(true);
  });
});

it('a write that another node answers gets a note, if the test requires its success', () => {
  const write = 'tick 5; isolate 0; client 1 writes x = 1 to 0';
  expect(led(`${write}; eventually client 1 got ok`).notes).toEqual([
    expect.stringMatching(/was answered by n\d, not by n0/),
  ]);
  expect(led(`${write}; eventually {1 2}.stateMachine.x is 1`).notes).toEqual([]);
});

it('a wait for an appended item says how to name the append', () => {
  const { failure } = led('client 1 appends b to list; tick until all has applied b within 20');
  expect(failure?.why[0]).toContain(
    'write `tick until all has applied "append b to list" within 20`',
  );
  expect(failure?.why.join()).not.toContain('no client has sent');
});

it('a wait for a snapshot says that the messages in flight had the entries', () => {
  const text =
    'cluster of 3 with preVote off; elect 0; crash 2; client a b c d; tick until 1 has applied d; ' +
    'compact 0 1; crash 0; restart 2; tick until 1 is leader; ' +
    'tick until message snapshot-request to 2 is on its way within 50';
  expect(runScenario(lines(text)).tests[0].failure?.why[0]).toMatch(
    /n2 got the entries .* in flight/,
  );
});
