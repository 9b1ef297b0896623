// Clean shutdowns, late errors of the storage, errors of snapshots, and steady load.

import { describe, expect, test } from 'vitest';
import type { RunOptions } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { run } from './helpers.ts';

const LED = 'cluster of 3; elect 0; client a; tick until all has applied a';
const PENDING = `${LED}; disk 2 slow 5; client b; tick until 2 has b`;
const NEW = ['late-write-errors', 'snapshot-errors', 'shutdown'];

const ran = (lines: string, options: RunOptions = {}) => run(lines.replaceAll('; ', '\n'), options);

/** The core behind an adapter with `more` capabilities, and the calls that it gets. */
function adapter(more: readonly string[]) {
  const calls: Call[] = [];
  const create = () => {
    const answer = answerer();
    return (call: Call) => {
      calls.push(call);
      if (call.call === 'shutdown') return { shutDown: { open: 0 } };
      if (call.call !== 'hello') return answer(call);
      const hello = answer(call) as HelloAnswer;
      return { ...hello, failOn: 'act', can: [...hello.can, ...more] };
    };
  };
  return { raft: new Adapter(() => connectionTo(create)), calls };
}

test.each([
  `edition 0.7; ${PENDING}; shut down 2 cleanly; check 2.state is down and 2 has b`,
  `${PENDING}; shut down 2; check 2.state is down and 2 has b`,
  `edition 0.7; ${PENDING}; shut down 2; check 2.state is down and 2 has not b`,
  `${LED}; shut down 0 cleanly for 20; tick 21; check 0.state is not down`,
  `${LED}; disk 2 fails next write; client b; tick until 2.state is down; check 2 has not b`,
  `${LED}; disk 2 fails next write after storing it; client b; tick until 2.state is down; check 2 has b`,
  `${LED}; disk 1 fails next snapshot save; compact 1; check 1.snapshotIndex is 0; compact 1; check 1.snapshotIndex is 2`,
  `${LED}; isolate 2; client b; tick 9; compact 0; disk 2 fails next snapshot load; heal; tick until 2.state is down; check 2 has not b; eventually 2 has applied b`,
  `${LED}; keep 3 clients busy for 30; tick 40; check 0.lastIndex > 9; mark 0; tick 20; check 0.lastIndex is marked.lastIndex`,
])('a shutdown, storage error or client load has its documented effect: %s', (lines) => {
  const { verdict, failure } = ran(lines);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

test('a clean shutdown that a full disk blocks passes, with a note that it is not checked', () => {
  const { verdict, notes } = ran(`${LED}; disk 2 full; client b; tick 3; shut down 2 cleanly`);
  expect([verdict, notes.join()]).toEqual(['passed', expect.stringContaining('is not checked')]);
});

describe('behind an adapter', () => {
  const LINES = [
    ['shut down 2 cleanly', { call: 'shutdown' }],
    ['shut down 2', { call: 'shutdown' }],
    ['disk 2 fails next write after storing it', { access: 'write', when: 'stored' }],
    ['disk 2 fails next snapshot save', { access: 'save' }],
    ['disk 2 fails next snapshot load', { access: 'load' }],
  ] as const;

  test.each(LINES)(
    '`%s` sends the matching call to an adapter with the capability',
    (line, call) => {
      const { raft, calls } = adapter(NEW);
      expect(ran(`${LED}; ${line}`, { raft }).verdict).toBe('passed');
      expect(calls).toContainEqual(expect.objectContaining(call));
    },
  );

  test.each(LINES)('`%s` skips the test on an adapter without the capability', (line, call) => {
    const { raft, calls } = adapter([]);
    expect(ran(`${LED}; ${line}`, { raft }).skipped?.reason).toMatch(/cannot/);
    expect(calls).not.toContainEqual(expect.objectContaining(call));
  });

  test.each([
    [NEW, 'late'],
    [[], undefined],
  ])('with the capabilities %j, a write error is injected with `when` set to %s', (more, when) => {
    const { raft, calls } = adapter(more);
    ran(`${LED}; disk 2 fails next write`, { raft });
    const orders = calls.filter((call) => call.call === 'failStorage');
    expect(orders.map((order) => order.when)).toEqual([when]);
  });
});
