// Violations that are found even if an adapter reports no messages, or no log.

import { expect, it } from 'vitest';
import { ADAPTER_REPORTS } from '../../sim/index.ts';
import type { Status } from '../../sim/protocol/messages.ts';
import { outcomeOf } from './case.ts';
import { runTrial } from './exemptions/trial.ts';
import { deposedWith, type Habit, server, stepsDownAt } from './servers.ts';

const LED = 'cluster of 3; elect 0; tick 5';
const LOST = 'uncommitted-write-confirmed';

async function outcome(library: ReturnType<typeof server>, lines: string) {
  const [result] = await runTrial({ library, lines }, [false]);
  return outcomeOf(result);
}

/** Changes each status of n1. */
const shows =
  (change: (status: Status, call: string) => Partial<Status>): Habit =>
  (id) =>
  ({ status, ...rest }, { call }) => ({
    ...rest,
    ...(status && { status: { ...status, ...(id === 1 && change(status, call)) } }),
  });

const confirmsAtOnce: Habit = () => (output, call) =>
  call.call === 'propose' && output.refused === undefined
    ? { ...output, confirmed: [call.data] }
    : output;

it('two leaders of a term fail', async () => {
  const usurps = shows(({ leader }) => (leader === 0 ? { role: 'leader', leader: 1 } : {}));
  expect(await outcome(server(usurps), LED)).toBe('two-leaders');
});

it.each([
  ['tick', 1, 'passed'],
  ['stop', 1, 'leader-adopts-term'],
] as const)(
  'a deposed leader that reports its step-down only at the call `%s`, with interleavesIo %i, ends as `%s`',
  async (call, io, result) => {
    expect(await outcome(server(stepsDownAt(call)), `${deposedWith(io)}; tick 9`)).toBe(result);
  },
);

it('a deposed leader that still reports its old role while it stores the new term is not a second leader', async () => {
  const lines = `${LED}; disk 0 slow 9; campaign 1 by force; tick 20; check 1.state is leader`;
  expect(await outcome(server(stepsDownAt('written')), lines)).toBe('passed');
});

it('a term that falls, or that a restart loses, fails', async () => {
  const falls = shows(({ leader }) => (leader === 0 ? { term: 0, leader: -1 } : {}));
  expect(await outcome(server(falls), LED)).toBe('term-falls');
  const forgets = shows((_, call) => (call === 'start' ? { term: 0, vote: -1 } : {}));
  expect(await outcome(server(forgets, ['status', 'writes']), `${LED}; crash 1; restart 1`)).toBe(
    'term-falls',
  );
});

it.each([
  ['is overtaken', 'cut c1 -> all; elect 1; client 2 sends b to 1; tick 9; no convergence'],
  ['comes back by a retry', 'crash 0; elect 1; tick until client 1 is answered; no convergence'],
])(
  'a write that is confirmed to the client before it commits, and then %s, is a violation',
  async (_, rest) => {
    const lines = `${LED}; isolate 0; client 1 sends a to 0; tick 1; ${rest}`;
    expect(await outcome(server(confirmsAtOnce), lines)).toBe(LOST);
  },
);

it('a write may be confirmed and retried before it is applied, unless logs show that it is not committed', async () => {
  const lines = `${LED}; cut {1 2} -> 0; client 1 sends a to 0; tick 3; crash 0; tick until client 1 is answered`;
  expect(await outcome(server(confirmsAtOnce), lines)).toBe('passed');
  expect(await outcome(server(confirmsAtOnce, ADAPTER_REPORTS), lines)).toBe(LOST);
});
