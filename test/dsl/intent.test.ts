// Statements and conditions that do not depend on a Raft's design, such as `follow`, `mark` and
// `aim for`.

import { describe, expect, test } from 'vitest';
import { runTest, type TestResult } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { parse, problems } from './helpers.ts';

const LED = 'cluster of 3; elect 0; tick until all follow 0';
const LIBRARIES = ['required-calls', 'like-hashicorp', 'like-openraft', 'like-microraft'];

function run(lines: string, design = 'core'): TestResult {
  const { tests, diagnostics } = parse(lines.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  const raft =
    design === 'core' ? undefined : new Adapter(() => connectionTo(() => createDesign(design)));
  return runTest(tests[0], { raft });
}

function passes(lines: string, design?: string): TestResult {
  const result = run(lines, design);
  expect([result.verdict, result.failure?.statement]).toEqual(['passed', undefined]);
  return result;
}

const codesOf = ({ gaps = [] }: TestResult) => gaps.map(({ code }) => code);

describe('a duration in `timeouts`', () => {
  test('is a multiple of the longest election timeout in the cluster', () => {
    const text = 'cluster of 2; set 1.electionTimeout to 30..50; tick 3 timeouts; no convergence';
    expect(passes(text).ticks).toBe(150);
  });

  test('can come from a variable, and limit how long a fault lasts', () => {
    passes(
      'for $n in 2; cluster of 2; isolate 0 for $n timeouts; tick 39; check 0 -> 1 is cut; tick; check 0 -> 1 is not cut',
    );
  });

  test.each([
    ['paper', 20],
    ['rpc', 40],
  ])('is longer after `within` if the library must wait out a lost RPC: %s', (design, ticks) => {
    const text = 'cluster of 3; crash 1 2; eventually one leader within 1 timeout';
    expect(run(text, design)).toMatchObject({ verdict: 'failed', ticks });
  });
});

describe('the condition `follow`', () => {
  test.each(['core', 'no-no-op', ...LIBRARIES])('holds once nodes have caught up: %s', (design) => {
    passes(
      `${LED}; isolate 2; client a; tick until {0 1} has committed a; check {0 1} follow 0 and not 2 follows 0`,
      design,
    );
  });

  test.each([
    'check all follow 1',
    'crash 2; check all follow 0',
    'client a; tick until 0 has a; check 1 follows 0',
    'client a; tick until 1 has a; check 1 follows 0',
  ])('reports why it is false: %s', (lines) => {
    expect(run(`${LED}; ${lines}`).failure?.observed).toMatchSnapshot();
  });

  test('stays true after log compaction', () => {
    passes(`${LED}; compact 1; check 1.firstIndex is 2 and all follow 0`);
  });
});

describe('the condition `has`', () => {
  test('`has acknowledged` is true only once the follower’s response has reached the leader', () => {
    passes(
      `${LED}; client a; tick until 1 has a; check 1 has not acknowledged a; tick; check 1 has acknowledged a`,
    );
  });

  test('`has committed` includes entries that were compacted into a snapshot', () => {
    passes(
      `${LED}; client a; tick until all has applied a; compact 1; check 1.logLength is 0 and 1 has committed a; client b; check 1 has not committed b`,
    );
  });
});

describe('the statement `mark`', () => {
  test.each(['core', ...LIBRARIES])(
    'saves a node’s values in `marked` until the next `mark`: %s',
    (design) => {
      passes(
        `${LED}; mark 0; check all.term is marked.term; elect 1; check 1.term > marked.term; mark 1; check 1.term is marked.term`,
        design,
      );
    },
  );

  test('has its saved value shown in the report of a failed check', () => {
    const { failure } = run(`${LED}; mark 0; check 1.term > marked.term`);
    expect(failure?.observed).toBe('n1.term is 1; marked.term is 1');
  });

  test('must come before `marked`', () => {
    expect(problems('cluster of 1\ncheck 0.term is marked.term\nmark 0\n')).toMatchInlineSnapshot(`
      [
        "\`marked\` needs a \`mark\` line above it",
      ]
    `);
  });
});

describe('`time out` and `nominate`', () => {
  test('make a node a pre-candidate and a candidate respectively, without a tick passing', () => {
    const text = 'cluster of 3; time out 0; check 0.state is pre-candidate; nominate 1';
    expect(passes(`${text}; check 1.state is candidate; no convergence`).ticks).toBe(0);
  });

  test.each(LIBRARIES)(
    '`nominate` also makes a node a candidate behind an adapter: %s',
    (design) => {
      passes(
        'cluster of 3; nominate 1; check 1.state is candidate and 2.votedFor is not 1',
        design,
      );
    },
  );

  test('`time out` fails on a node that is the leader', () => {
    expect(run(`${LED}; time out 0`).failure?.message).toMatchInlineSnapshot(
      `"this needs a node that runs and does not lead, but n0 is a leader"`,
    );
  });
});

describe('the statement `aim for`', () => {
  const aim = 'aim for one leader within 5 timeouts else "No leader, alas"';

  test('reports nothing if its condition is reached', () => {
    const result = passes(`${LED}; ${aim}`);
    expect([codesOf(result), result.lineNotes ?? []]).toEqual([[], []]);
  });

  test('lets the test pass if its condition is never reached, and reports that as not checked', () => {
    const { gaps } = passes(`cluster of 3; crash 1 2; ${aim}; check no leader`);
    expect(gaps).toEqual([
      { kind: 'unchecked', code: 'state/no-leader-alas', text: 'No leader, alas' },
    ]);
  });
});

describe('lines for the built-in Raft only', () => {
  test('a false `check … for core` fails on the built-in Raft, and is not checked on a library', () => {
    const text = `${LED}; check 0.term is 7 and 0.staleness is 0 for core`;
    expect(run(text).verdict).toBe('failed');
    expect(codesOf(passes(text, 'mapped-terms'))).toContain('checks/for-core');
  });

  test('a test with `needs core` is skipped on a library', () => {
    passes(`needs core; ${LED}`);
    expect(run(`needs core; ${LED}`, 'paper').verdict).toBe('skipped');
  });
});

test('a setting with `if possible` applies where it is supported, and does not skip the test elsewhere', () => {
  const lines = (setting: string, state: string): string =>
    `cluster of 3 with ${setting}; time out 0; check 0.state is ${state}`;
  passes(lines('preVote off if possible', 'candidate'), 'paper');
  passes(lines('preVote off if possible', 'pre-candidate'), 'always-pre-vote');
  expect(run(lines('preVote off', 'candidate'), 'always-pre-vote').verdict).toBe('skipped');
});

test('`message … is on its way` is true while the message is in flight or held', () => {
  const asked = 'message pre-vote-request to 1 is on its way';
  passes(
    `cluster of 3; check not ${asked}; hold pre-vote-request to 1; time out 0; check ${asked}; tick 3; check ${asked}; release; tick; check not ${asked}`,
  );
});

test('`settledConfig` is empty during a membership change', () => {
  passes(
    `${LED}; add 3; tick until 3 in 0.config; check 0.settledConfig is {}; eventually 0.settledConfig is {0 1 2 3}`,
  );
});

test('a `source` line applies only to the next test', () => {
  const { tests } = parse('source "paper 5.2"\ncluster of 1\ntick\ncluster of 1\ntick\n');
  expect(tests.map(({ source }) => source)).toEqual(['paper 5.2', undefined]);
});
