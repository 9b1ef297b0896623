// A report of a stall says who is not doing what.

import { describe, expect, it } from 'vitest';
import type * as core from '../../core/index.ts';
import type { TestResult } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import {
  afterEachCall,
  ignores,
  leaderIn,
  LED,
  misreads,
  missends,
  WRITTEN,
} from '../checks/bugs.ts';
import { type Bug, type Case, runCase } from '../checks/case.ts';
import { run } from '../dsl/helpers.ts';

const design = (name: string) => new Adapter(() => connectionTo(() => createDesign(name)));

const MISSED = `${LED}; isolate 2; client 1 sends a to 0; tick 9`;

const codesOf = ({ failure }: TestResult): readonly string[] =>
  failure?.reasons?.flat().map(({ code }) => code) ?? [];

const failureOf = (one: Case): TestResult =>
  runCase({ off: ['no-disruption'], ...one }, 'adapter', { plan: false, failOn: 'outcome' });

/** What n0 sends to n2 is changed, or left out. */
function sendsToN2(change: (message: core.Message) => core.Message | undefined): Bug {
  return afterEachCall((node, { messages }) => {
    const sent = [...messages].map((one) => (node.id === 0 && one.to === 2 ? change(one) : one));
    messages.clear();
    for (const message of sent) if (message !== undefined) messages.push(message);
  });
}

const heartbeatsOnly = sendsToN2(({ from, to, id }) => ({
  kind: 'append-request',
  from,
  to,
  id,
  term: 1,
  round: 0,
  prevLogIndex: 0,
  prevLogTerm: 0,
  prevLogChecksum: 0,
  entries: [],
  leaderCommit: 0,
}));

describe('the explanation of a lagging follower', () => {
  it.each<[string, string, Bug, string[]]>([
    ['gets no snapshot', `${MISSED}; compact 0`, heartbeatsOnly, ['dropped', 'withholds']],
    ['gets no entries', MISSED, heartbeatsOnly, ['withholds']],
    ['gets nothing', MISSED, sendsToN2(() => undefined), ['sends-nothing']],
    [
      'ignores snapshots',
      `${MISSED}; compact 0`,
      ignores('snapshot-request'),
      ['dropped', 'last-sent'],
    ],
    [
      'ignores the commit index',
      MISSED,
      misreads('append-request', () => ({ leaderCommit: 0 })),
      ['told-commit'],
    ],
    [
      'gets no commit index',
      MISSED,
      missends('append-request', { leaderCommit: 1 }),
      ['told-commit'],
    ],
  ])('says that the follower %s', (_name, given, bug, codes) => {
    const result = failureOf({ given, lines: 'heal; eventually 2 has applied a within 40', bug });
    expect(codesOf(result)).toEqual(expect.arrayContaining(codes));
    expect(result.failure?.why.at(-1)).toMatchSnapshot();
  });

  it('names the follower even if the leader no longer replicates to it', () => {
    const bug = afterEachCall((node) => Object.assign(leaderIn(node) ?? {}, { targets: [1] }));
    const result = runCase({ given: MISSED, lines: 'heal; tick 30', bug });
    expect([result.verdict, codesOf(result)]).toEqual([
      'stalled',
      expect.arrayContaining(['behind', 'sends-nothing']),
    ]);
  });

  it('blames neither node while messages are merely in flight', () => {
    const given = `${LED}; client 1 sends a to 0; tick until 0 has applied a`;
    const codes = codesOf(failureOf({ given, lines: 'check 2 has applied a' }));
    expect(new Set(codes)).toEqual(new Set(['in-logs', 'behind', 'waiting']));
  });
});

it('the explanation of a missing leader starts with the followers that never campaign', () => {
  const bug = { tick: () => undefined };
  const { failure } = failureOf({
    given: 'cluster of 2',
    lines: 'eventually one leader within 99',
    bug,
  });
  expect(failure?.reasons?.[0].map(({ code, nodes }) => [code, ...nodes])).toEqual([
    ['passive', 0],
    ['passive', 1],
  ]);
});

it('a failed check for a received snapshot explains that the follower caught up from the log', () => {
  const lines = (verb: string): string =>
    `crash 2; client b; tick 9; ${verb} 0; restart 2; tick 20; check 2 received a snapshot`;
  const [kept, dropped] = ['snapshot', 'compact'].map((verb) =>
    runCase({ given: WRITTEN, lines: lines(verb) }, 'fast', { plan: false }),
  );
  expect([codesOf(kept), dropped.verdict]).toEqual([['caught-up-by-log', 'keeps-log'], 'passed']);
  expect(kept.failure?.why).toMatchSnapshot();
});

it('a removed leader that its host restarts does not campaign again', () => {
  const lines = 'cluster of 3\nelect 2\nremove 2\ntick until 2.state is down\nisolate 2\ntick 60';
  const text = `${lines}\ncheck 2.state is follower`;
  expect(run(text, { raft: design('keeps-leading') }).verdict).toBe('passed');
});
