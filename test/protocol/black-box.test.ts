// Adapters that report less: what runs, what is skipped, and what a report may show.

import { describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import {
  suggestNextReport,
  type RaftFactory,
  type AdapterReport,
  ADAPTER_REPORTS,
} from '../../sim/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import type { TickAnswer } from '../../sim/protocol/messages.ts';
import { failureSections } from '../../sim/view/index.ts';
import { slow } from '../setup/tier.ts';
import { partialAdapter, partialAnswerer } from './partial-adapter.ts';

function run(lines: string, raft: RaftFactory, trace = false): TestResult {
  const text = `cluster of 3\n${lines.replaceAll('; ', '\n')}`;
  return runTest(parseFile('test.raft', text).tests[0], { raft, trace });
}

/** An adapter that reports `reports`, with changes to its `hello` and to its other answers. */
function changed(
  reports: readonly AdapterReport[],
  hello: object,
  change = (answer: AdapterOutput, _call: Call): object => answer,
): Adapter {
  return new Adapter(() =>
    connectionTo(() => {
      const answer = partialAnswerer(reports);
      return (call) =>
        call.call === 'hello'
          ? { ...(answer(call) as object), ...hello }
          : change(answer(call) as AdapterOutput, call);
    }),
  );
}

const BEHIND_SNAPSHOT = 'tick 40; crash 2; client a b c d e f g h; tick 60; restart 2; tick 20';

describe('a black-box adapter, which reports no status, messages or writes,', () => {
  it('serves writes and reads, and catches up from its own snapshots', () => {
    const lines = `client 1 writes x = 1; ${BEHIND_SNAPSHOT}; check 2 has applied h; client 2 reads x from 2 expecting 1`;
    const { verdict, trace = [] } = run(lines, partialAdapter([]), true);
    const texts = trace.map(({ text }) => text);
    expect(verdict).toBe('passed');
    expect(texts).toContainEqual(expect.stringMatching(/^loads a snapshot of \d+ commands/));
    expect(texts.filter((text) => /term|follower|other|@|\blog\b/.test(text))).toEqual([]);
  });

  it('fails if a snapshot lacks a command, and shows only what was reported', () => {
    const raft = changed([], {}, (answer) =>
      answer.restored ? { ...answer, restored: answer.restored.slice(1) } : answer,
    );
    const { failure } = run(BEHIND_SNAPSHOT, raft);
    expect(failure?.finding).toMatchObject({ rule: 'commands-differ', facts: ['from-snapshot'] });
    expect(
      failureSections(failure!, { columns: 100 })
        .map((lines) => lines.join('\n'))
        .join('\n\n'),
    ).toMatchInlineSnapshot(`
      "violates  state machine safety (paper Figure 3, section 5.4.3), at line 7
      level     user-visible failure
      why       c0.1 had succeeded: the answer of n0 arrived in tick 72

      tick 41   n0’s message to n2 is lost: the node is down (24 times until tick 99)
      tick 71   n0 answers c0.1: done as command 1
      tick 75   n0 answers c0.2: done as command 2
      tick 100  n2 starts
      tick 103  n2 receives n0’s message, sent in tick 102, then loads a snapshot of 3 commands

      node  state  applied
      n0    up           8
      n1    up           8
      n2    up           0"
    `);
  });

  slow.it('fails if a node never applies the new write', () => {
    const step: typeof core.step = (node, message, out) =>
      node.id === 2 ? undefined : core.step(node, message, out);
    const { failure } = run('tick 1', partialAdapter([], { core: { ...core, step } }));
    expect(failure?.finding?.rule).toBe('member-behind');
    expect(failure?.why).toMatchInlineSnapshot(`
      [
        "n2 has applied 0 of 1 commands, and n0 applied the next one in tick 29",
      ]
    `);
  });
});

describe('a test that needs more than the adapter reports', () => {
  const box = partialAdapter([]);
  const withStatus = partialAdapter(['status']);

  it.each([
    ['crash leader', box, 'status'],
    ['elect 0', box, 'status'],
    ['tick until one leader', box, 'status'],
    ['when 0.term > 1: crash 0', box, 'status'],
    ['hold vote-request', withStatus, 'messages'],
    ['check leader hears a quorum', withStatus, 'messages'],
    ['check 0.term <= 1.lastIndex', withStatus, 'writes'],
    ['check 0 has foo', withStatus, 'writes'],
    ['crash 0 with torn tail', withStatus, 'writes'],
  ])('is skipped with the name of the missing report: %s', (line, raft, report) => {
    const { skipped } = run(line, raft);
    expect(skipped).toMatchObject({ line: 2, runsWith: report });
    expect(skipped?.reason).toContain(`add \`${report}\` to \`reports\``);
  });

  it('is also skipped if the need appears only at run time', () => {
    const { skipped } = run('define stop $node; crash $node; end; stop leader', box);
    expect(skipped?.reason).toContain('add `status`');
  });

  it('counts towards the advice on which report to add next', () => {
    expect(suggestNextReport(box.about)?.report).toBe('status');
    expect(suggestNextReport(withStatus.about, {})?.report).toBe('writes');
    expect(suggestNextReport(withStatus.about, { messages: 99 })).toMatchObject({
      report: 'messages',
      tests: 99,
    });
    expect(suggestNextReport(partialAdapter(ADAPTER_REPORTS).about)).toBeUndefined();
  });
});

it('`elect` works on an adapter that reports only the node’s status', () => {
  const { verdict } = run('elect 1; elect 2; check 2.state is leader', partialAdapter(['status']));
  expect(verdict).toBe('passed');
});

it.each<[AdapterReport[], string]>([
  [[], 'tick 1 40 times'],
  [['status'], 'campaign 1 by force'],
])('with the reports %j, lease reads are exempt in a test that breaks a lease', (reports, line) => {
  const raft = partialAdapter(reports, { hasReads: true });
  const text = `no convergence\ncluster of 3 with leaseReads on\nisolate 1 for 25\ntick 60\n${line}`;
  const { gaps = [] } = runTest(parseFile('test.raft', text).tests[0], { raft });
  expect(gaps.map(({ code }) => code)).toContain('lease-reads/broken-lease');
});

describe('a mistake in the adapter', () => {
  const failsOn =
    (name: string) =>
    (answer: AdapterOutput, { call }: Call) =>
      call === name ? { adapterError: 'KeyError at adapter.py:7' } : answer;
  const all = { reports: ADAPTER_REPORTS };

  it.each([
    ['own code fails on n0: KeyError', () => changed([], {}, failsOn('propose'))],
    ['own code fails in `tick`: KeyError', () => changed([], {}, failsOn('tick'))],
    ['has started without a `status`', () => changed([], { reports: ['status'] })],
    ['all of its messages have the kind `other`', () => changed(['status', 'writes'], all)],
    [
      'has `applied`, but',
      () => changed(ADAPTER_REPORTS, {}, (answer) => ({ ...answer, applied: ['0.1 a'] })),
    ],
    [
      'no node has reported an entry',
      () =>
        changed(ADAPTER_REPORTS, {}, (answer) =>
          answer.write ? { ...answer, write: {} } : answer,
        ),
    ],
    ['lacks `status`', () => changed(['status'], { reports: [], can: [] })],
    ['lacks `messages`', () => changed(['status', 'messages'], { reports: ['status'] })],
    [
      'lacks `writes`',
      () => changed(ADAPTER_REPORTS, { reports: ['status', 'messages'], can: [], contract: {} }),
    ],
  ])('is an error, not a violation by the library: %s', (words, create) => {
    const { verdict, failure } = run('client a; tick 60', create());
    expect(failure?.message).toContain(words);
    expect([verdict, failure?.property, failure?.finding]).toEqual([
      'broken',
      undefined,
      undefined,
    ]);
  });

  it('declaring `snapshots` without reporting `writes` is rejected', () => {
    expect(() => changed([], { can: ['snapshots'] })).toThrow('which needs `writes` in `reports`');
  });
});

describe('`time out` on a node that blocks in an unreported write', () => {
  /** Like a thread that waits for a full disk, a node does nothing more once its timer has started a write. */
  function blocking(): Adapter {
    let isBlocked = false;
    return changed(['status', 'messages'], { can: [], options: [] }, (answer, { call }) => {
      if (call === 'start') isBlocked = false;
      if (call !== 'tick') return answer;
      const { ticks, outputs = [] } = answer as TickAnswer;
      const writing = outputs.find(({ write }) => write !== undefined);
      if (isBlocked || writing === undefined) return { ticks };
      isBlocked = true;
      return { ticks, outputs: [{ node: writing.node, write: writing.write }] };
    });
  }

  it('ends when the timer starts that write', () => {
    const lines = 'no convergence; disk 0 full; time out 0; check 0.state is follower';
    expect(run(lines, blocking()).verdict).toBe('passed');
  });

  it('fails if the node was already blocked', () => {
    const lines = 'no convergence; disk 0 full; time out 0; time out 0';
    expect(run(lines, blocking()).failure).toMatchObject({
      observed: 'it waits for a write; let that end first, with `settle`',
      span: { line: 5 },
    });
  });
});
