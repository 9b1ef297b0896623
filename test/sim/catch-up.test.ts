// The final check demands that an idle cluster catches up, before a write can hide that it does not.

import { describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { CORE, type AdapterReport } from '../../sim/index.ts';
import { instead, LED, misreads } from '../checks/bugs.ts';
import { type Case, outcomeOf, runCase } from '../checks/case.ts';
import { CASES } from '../checks/cases/index.ts';
import { slow } from '../setup/tier.ts';

const STALL = CASES['idle-member-behind'];

const hasProbe = ({ trace = [] }: TestResult): boolean =>
  trace.some(({ text }) => text.includes('converged'));

describe('a follower that would catch up only after another client write', () => {
  it('fails the final check, and the trace has no write of that check', () => {
    const result = runCase(STALL, 'fast', { trace: true });
    expect([result.verdict, outcomeOf(result)]).toEqual(['stalled', 'idle-member-behind']);
    expect(result.failure?.observed).toMatch(/^n2 /);
    expect(hasProbe(result)).toBe(false);
  });

  slow.it.each<[AdapterReport[]]>([[[]], [['status']]])(
    'fails the final check even if the adapter reports only %j',
    (reports) => {
      const given = 'cluster of 3; pause 2; tick 40; resume 2; tick 9; isolate 2; client a; tick 9';
      expect(outcomeOf(runCase({ ...STALL, given, reports }))).toBe('idle-member-behind');
    },
  );
});

it('a follower that never catches up is reported as `member-behind`', () => {
  const deaf: Case = { ...STALL, bug: misreads('append-request', () => ({ leaderCommit: 0 })) };
  expect(outcomeOf(runCase(deaf))).toBe('member-behind');
});

it.each([
  ['after', STALL.given, 'fast'],
  ['after', STALL.given, 'adapter'],
  ['after', `edition 0.6; ${STALL.given}`, 'fast'],
  ['before', `edition 0.6; ${STALL.given}`, 'adapter'],
] as const)(
  'the final check writes %s lagging members have caught up in `%s` on the path %s',
  (order, given, path) => {
    const { trace = [] } = runCase({ given }, path, { trace: true });
    const write = trace.findIndex(({ text }) => text.includes('converged'));
    const applied = trace.findIndex(({ node, text }) => node === 2 && text === 'applies 2@1 a');
    expect(Math.min(write, applied)).toBeGreaterThan(0);
    expect(write < applied ? 'before' : 'after').toBe(order);
  },
);

it.each([
  ['a leader without a no-op', `cluster of 3 with noOp off; elect 0; client a; tick 9; crash all`],
  ['a removed node', `${LED}; isolate 2; remove 2; tick 9; client a; tick 9`],
  ['a wiped node', `${LED}; wipe 2; client a; tick 9`],
])('the final check does not wait for %s to apply old entries', (_name, lines) => {
  const [test] = parseFile('legal.raft', lines.replaceAll('; ', '\n')).tests;
  const { verdict, ticks } = runTest(test, { edition: '0.7' });
  expect(verdict).toBe('passed');
  expect(ticks).toBeLessThan(100);
});

// Each exceeds the usual deadline, which must grow with the lag of the node furthest behind.
it.each([
  ['a follower', 'isolate 2; client a b; tick 9; compact 0 to 3; set network.latency to 4'],
  ['a read-only peer', 'client a; tick 9; compact 1 to 2; set network.latency to 4; attach 3 to 1'],
])('the final check waits for %s that copies a snapshot in small chunks', (_name, lines) => {
  const text = `cluster of 3 with snapshotChunkSize 1; campaign 0; settle; ${lines}`;
  const [test] = parseFile('legal.raft', text.replaceAll('; ', '\n')).tests;
  const { verdict, gaps = [] } = runTest(test);
  expect(verdict).toBe('passed');
  expect(gaps.filter(({ code }) => code.startsWith('convergence'))).toEqual([]);
});

slow.describe('a follower that blocks on one write after another', () => {
  const can = new Set([...CORE.about.can].filter((one) => one !== 'concurrent-writes'));
  const commands = Array.from({ length: 100 }, (_, i) => `v${i}`).join(' ');
  const storing = (count: number): TestResult =>
    runCase({
      given: `edition 0.9; ${LED}; isolate 2; client ${commands}; tick until 0 has applied v99 within 900; set disk.latency to 5`,
      declares: { can },
      bug: instead('append-request', (node, request, out) => {
        core.step(node, { ...request, entries: request.entries.slice(0, count) }, out);
        out.write.needed = true;
      }),
    });

  it('passes the final check if it catches up by one entry per write', () => {
    expect(outcomeOf(storing(1))).toBe('passed');
  });

  it('fails if its log does not grow', () => {
    expect(storing(0).verdict).toBe('stalled');
  });
});
