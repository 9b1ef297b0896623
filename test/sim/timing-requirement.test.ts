// A cluster whose settings break the timing requirement is not reported as stalled; a note gives
// the reason.

import { expect, it } from 'vitest';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { slow } from '../setup/tier.ts';

function run(text: string): TestResult {
  const { tests, diagnostics } = parseFile('here', text, { read: () => undefined });
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { plan: true });
}

slow.describe('a stalled cluster passes, with a note on its timing, if', () => {
  it.each([
    [
      'a round trip takes longer than the timeout',
      'cluster of 3\nset network.latency to 6..6\ntick 50\n',
    ],
    ['writes take longer than the timeout', 'cluster of 3\nset disk.latency to 20..20\ntick 50\n'],
    ['all timeouts are equal', 'cluster of 3 with electionTimeout 10..10\ntick 100\n'],
    [
      'one timeout is twice the other, and only the node with the longer one can win',
      [
        'cluster of 3 with prevote off, checkquorum off, noop off, logs [2 2] [] [], electionTimeout 4..4',
        'set 0.electionTimeout to 8..8',
        'wipe 1',
        'tick 100',
        '',
      ].join('\n'),
    ],
    [
      'two nodes ask for votes at the same time, one of them without a pre-vote',
      [
        'cluster of 2 with logs [] [1], electionTimeout 17..17',
        'set 0.prevote to off',
        'set 0.electionTimeout to 4',
        '',
      ].join('\n'),
    ],
    [
      'a voter always campaigns just before a new one, which it does not know to ask',
      [
        'cluster of 3 with 1 learners, preVote off, checkQuorum off, jointConsensus off, electionTimeout 10..10',
        'campaign 0\nsettle\ntick 3\nisolate 2\npromote 3',
        'tick until {0 1 3}.settledConfig is {0 1 2 3}',
        'crash 1 2 3\nwipe 0\nheal',
        'restart 2\ntick 1\nrestart 3\ntick 1\nrestart 1',
        'set 1.electionTimeout to 12..12',
        '',
      ].join('\n'),
    ],
    [
      'a snapshot takes longer than any node leads',
      [
        'cluster of 3 with snapshotChunk 1, maxLeaderTicks 25',
        'set snapshot.every to 1',
        'campaign 0',
        'settle',
        'isolate 2',
        'client foo',
        'tick 6',
        '',
      ].join('\n'),
    ],
    [
      'a snapshot takes longer than any node leads, and a leader transfers its leadership in time',
      [
        'cluster of 3 with snapshotChunk 8, maxLeaderTicks 30, electionTimeout 22..52',
        'set network.latency to 3',
        ...['set snapshot.every to 1', 'crash 0', 'campaign 1', 'settle', ''],
      ].join('\n'),
    ],
  ])('%s', (_name, text) => {
    const result = run(text);
    expect(result.verdict).toBe('passed');
    expect(result.notes).toMatchSnapshot();
  });
});

it('`recover alone` is not checked if equal election timeouts split the vote until just before the deadline', () => {
  const text = [
    'cluster of 7 with electionTimeout 12..12, logs [] [] [] [] [1 1] [1 1] []',
    ...['set network.latency to 2..3', 'tick 21', 'check {0 1 4 5} recover alone', ''],
  ].join('\n');
  const { verdict, notes } = run(text);
  expect(verdict).toBe('passed');
  expect(notes.join('\n')).toMatchInlineSnapshot(
    `"cannot check whether n0, n1, n4 and n5 recover alone: the election timeouts of n0 and n1, 12..12 and 12..12, vary so little that the two tie again and again, because a vote request may take 3 ticks (paper section 5.2)"`,
  );
});

it('a sole voter is exempt from the final check if its disk is too slow, but not if the network is', () => {
  expect(run('cluster of 1\nset network.latency to 9..9\ntick 50\n').notes).toEqual([]);
  expect(run('cluster of 1\nset disk.latency to 30..30\ntick 50\n').notes).toMatchInlineSnapshot(`
    [
      "convergence is not checked: a write may take 30 ticks, and the shortest election timeout is 10: a candidate starts another election before its own vote is durable (paper section 5.6)",
    ]
  `);
});

it('the final check waits longer, and passes, if similar timeouts often split the vote', () => {
  const text = [
    'seed "1.3.15402"',
    'cluster of 5 with prevote off, electionTimeout 32..33',
    'set 2.electionTimeout to 3',
    ...['tick 26', 'disk {2 3} loses 1 entries', 'tick 165'],
    ...['crash 0 4', 'restart 4 after 67', 'tick 217', 'crash 3 4', 'restart 0', 'disk 0 full'],
    ...['client foo', 'settle', 'crash 2', 'clock 1 stops 22', 'clock 0 stops 8', 'tick 465'],
    ...['crash 0', 'restart 0 after 108', 'tick 301', ''],
  ].join('\n');
  expect(run(text)).toMatchObject({ verdict: 'passed', notes: [] });
});
