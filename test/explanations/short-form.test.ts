// A failure starts with what happened, and claims nothing that was not tried.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Failure, runTest, type RunOptions, finished, Runner } from '../../dsl/index.ts';
import { RULES, signatureOf } from '../../sim/index.ts';
import { Adapter, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { voteRefusalText } from '../../sim/trace/refusals.ts';
import { reasonsOf, shortFormOf, reportTimelineOf } from '../../sim/view/index.ts';
import { crashOutputSummary } from '../../sim/view/text/stack.ts';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { BUGS, withoutExpectation, runText, scenarioOf } from '../bugs/planted.ts';
import { oddLibrary } from '../cli/odd-library.ts';
import { parse } from '../dsl/helpers.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { long, slow } from '../setup/tier.ts';

function failureOf(lines: string, options: RunOptions = {}): Failure {
  const [item] = parse(lines.replaceAll('; ', '\n')).tests;
  return finished(new Runner(options).cause(item, runTest(item, options), { budget: 2_000 }))
    .failure!;
}

/** A library with a setting of its own, which panics at its first tick or membership change. */
function panicsAt(name: string): Adapter {
  return new Adapter(() =>
    connectionTo(() => {
      const answer = answerer();
      return (call) => {
        if (call.call === name) throw new Error('removed all voters');
        if (call.call !== 'hello') return answer(call);
        const hello = answer(call) as HelloAnswer;
        return { ...hello, settings: [{ name: 'fast', min: 0, max: 1, usual: 0 }] };
      };
    }),
  );
}

test('every rule has a headline of its own', () => {
  const headlines = RULES.map(({ headline }) => headline);
  expect(headlines.filter((text) => !/^[A-Z].{3,60}[^.]$/.test(text))).toEqual([]);
  expect(new Set(headlines).size).toBe(RULES.length);
});

slow.test('the headline of a condition has only the parts that fail', () => {
  const failure = failureOf('cluster of 1; campaign 0; settle; check one leader and 0.term is 0');
  expect(shortFormOf(failure).headline).toBe('Unexpected: n0.term is 1');
});

describe('the reported cause of a failure', () => {
  test('names a line together with the lines that depend on it, not as removable alone', () => {
    const failure = failureOf(
      'cluster of 3; elect 0; isolate 0; tick until 0.state is not leader within 50; check one leader',
    );
    expect(failure.cause?.blame).toBe(
      'the test passes without `isolate 0` (line 3) and line 4, which depends on it',
    );
    expect(shortFormOf(failure).passesWithout).toEqual([]);
  });

  test('names an option as it was written', () => {
    const failure = failureOf(
      'cluster of 1 with leases on, NOOP  off; campaign 0; settle; check 0.lastIndex is 1',
    );
    expect(shortFormOf(failure).needs).toEqual(['NOOP  off']);
  });

  test('blames nothing if no edit makes the test pass', () => {
    const { cause } = failureOf('cluster of 1; check 0.term is 9');
    expect([cause?.blame, cause?.sentence]).toEqual([undefined, cause?.symptom]);
  });

  test('calls the faults irrelevant only if the test fails in the same way without them', () => {
    const blameOf = (lines: string): unknown =>
      failureOf(lines, { raft: oddLibrary('hides-vote', { failOn: 'convention' }) }).cause?.blame;
    expect(blameOf('cluster of 1; duplicate 5%; tick 40')).toMatch(/same way without its faults/);
    expect(blameOf('cluster of 1; crash 0; tick 40; check one leader')).toBeUndefined();
  });
});

test.each([
  ['change', 'cluster of 1; tick 20; remove 0', 'rejects line 4 (no-voters) and does not crash'],
  ['tick', 'cluster of 1 with setting fast 1; tick', 'cannot run this test'],
  ['tick', 'cluster of 1; tick; check 0.term > 1', 'fails in another way, at line 4'],
  ['tick', 'cluster of 1; tick', 'passes'],
  [
    'tick',
    'plan; cluster of 1 with setting fast 1; tick',
    'passes, but skips what it does not support',
  ],
])(
  'after a library’s panic at %s in `%s`, the report says that the built-in Raft %s',
  (call, lines, does) => {
    const failure = failureOf(`edition 0.6; ${lines}`, { raft: panicsAt(call) });
    expect(shortFormOf(failure)).toMatchObject({
      headline: 'Panic: removed all voters',
      comparison: `the built-in Raft ${does}`,
    });
  },
);

test.each([
  [
    'runtime/debug.Stack()\n\truntime/debug/stack.go:26\n\tkit/run.go:7\npanic({0x1})\n\truntime/panic.go:860\n\tlib/raft.go:19 +0x5\n\tlib/node.go:3\n\tmain.go:1',
    'raft.go:19, node.go:3 (--verbose shows all 8 lines)',
  ],
  [
    'Traceback (most recent call last):\n  File "a/main.py", line 2\n  File "a/log.py", line 9\nKeyError: 7',
    'log.py:9, main.py:2 (--verbose shows all 4 lines)',
  ],
  ['starting\nout of memory\n', 'out of memory (--verbose shows all 2 lines)'],
])('a stack trace is summarized in one line: %#', (stack, line) => {
  expect(crashOutputSummary(stack)).toBe(line);
});

test('a library’s pre-vote is not assumed to carry the next term', () => {
  const refused = { reason: 'stale-term', pre: true, term: 0, ownTerm: 1, asksAhead: false };
  const text = voteRefusalText(refused as Parameters<typeof voteRefusalText>[0]);
  expect(text).toBe(': its own term, 1, is higher than 0');
});

test.each([
  [
    'n1 enters term 2 without any campaign for it',
    'n1 enters term 2 without any campaign for it, although a quorum is in contact with n0, leader of term 1',
  ],
  [
    'n1 campaigns for term 2 although a quorum has recently heard from n0, the former leader of term 1',
    'n1 campaigns for term 2 although a quorum is in contact with n0, leader of term 1',
  ],
  [
    'n0 appends the configuration {0 1} at 2@1 after {0}',
    'n0 appends the members {0 1} at 2@1 after {0}',
  ],
  [
    'n0’s snapshot up to entry 3 has the configuration {0} of entry 0 instead of the configuration {0 1} of entry 2',
    'n0’s snapshot up to entry 3 has the members {0} of entry 0 instead of the members {0 1} of entry 2',
  ],
  [
    'n0 still leads term 1, although it committed the configuration {1}, in which it is not a voter',
    'n0 still leads term 1, although it committed the members {1} and is not a voter of them',
  ],
  [
    'when the final check tries new reads, n0 neither answers nor rejects the read c1.1',
    'when new reads are tried in a copy of the world, n0 neither answers nor refuses the read c1.1',
  ],
])('the reworded message "%s" keeps its bug signature from release 0.6', (now, then) => {
  const numbered = then.replace(/\{[\d ]*\}/g, '{N}').replace(/\d+/g, 'N');
  expect(signatureOf('p', now)).toBe(`p: ${numbered}`);
});

long.describe('with a planted bug', () => {
  const planted = async (id: string, text: string, options?: RunOptions): Promise<Failure> =>
    runText(await plantBug(loadBug(join(BUGS, id))), text.replaceAll('; ', '\n'), options).failure!;

  test('the report of a needless new term does not cite contact with a leader that has stepped down', async () => {
    const { message } = await planted(
      'prevote-has-side-effects',
      'cluster of 3; elect 0; tick until all follow 0; clock 0 runs 400%; cut {1 2} -> 0; tick until 0.state is not leader; crash 1 2; restart 1 2; eventually leader in {1 2} within 20 timeouts',
    );
    expect(message).toMatch(/^n\d enters term 2 without any campaign for it$/);
  });

  test('the report of a stale read names the acknowledged write and the stale response', async () => {
    const id = 'lease-without-checkquorum';
    const failure = await planted(id, withoutExpectation(scenarioOf(id)), { failOn: 'outcome' });
    expect(shortFormOf(failure)).toMatchInlineSnapshot(`
      {
        "headline": "Stale read",
        "needs": [],
        "passesWithout": [],
        "story": [
          "n1, leader of term 2, acknowledged x = 1. Then n0, still leader of term 1, answered that x is unset.",
        ],
      }
    `);
  });

  test('the timeline includes the final check’s read if that read caused the violation', async () => {
    const failure = await planted('read-quorum-off-by-one', 'cluster of 3; elect 0; tick 10');
    expect(failure).toMatchObject({ inFinalCheck: true, finding: { rule: 'read-without-quorum' } });
    expect(reportTimelineOf(failure).at(-1)?.text).toMatch(
      /^n0 receives the final check’s read, sent in/,
    );
  });
});

test('a report with a cause still says what became of each request', () => {
  const removed = 'remove 4; tick 2; crash 0; tick until leader.settledConfig is {0 1 2 3}';
  const added = 'add 4; tick until leader.settledConfig is {0 1 2 3 4}';
  const failure = failureOf(
    `cluster of 5; elect 0; tick until all follow 0; ${removed}; ${added}; tick 60; check not (4 in voters)`,
  );
  expect(failure.cause).toBeDefined();
  const ended = reasonsOf(failure)
    .flat()
    .filter(({ code }) => code === 'ended');
  expect(ended.map(({ text }) => /\((.+)\)/.exec(text)?.[1])).toEqual(['remove n4', 'add n4']);
});
