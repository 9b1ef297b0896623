// Flow control between a leader and one follower.

import { expect, it } from 'vitest';
import { run } from '../dsl/helpers.ts';

it('overtaken acknowledgements do not multiply the requests of a leader', () => {
  const lines = [
    'cluster of 2 with batch 1, window 100, electionTimeout 200..400, heartbeat 50',
    'campaign 0',
    'settle',
    'set network.latency to 1..40',
    ...Array.from(
      { length: 60 },
      (_, client) => `allow error timed-out: client ${client} sends a without redirects`,
    ),
    'eventually 1.lastIndex is 61 within 5000',
    'no convergence',
  ];
  const { verdict, trace = [] } = run(lines.join('\n'), { trace: true });
  expect(verdict).toBe('passed');
  // If each of them ends a probe, there are about 7,000 messages.
  expect(trace.filter(({ kind }) => kind === 'send').length).toBeLessThan(5000);
});

const repairWith = (latency: string): string =>
  [
    'edition 1.2',
    'cluster of 3 with batch 1, window 100, electionTimeout 60..120, heartbeat 5',
    'elect 0',
    'cut 0 -> 2',
    'repeat 600 times\nclient 1 sends a to 0\nsettle\nend',
    `set network.latency to ${latency}`,
    'heal',
  ].join('\n');

it('a large window causes no flood if its requests overtake each other', () => {
  expect(run(`${repairWith('1..3')}\neventually 2.lastIndex > 600 within 900`).verdict).toBe(
    'passed',
  );
});

it('a large window opens again after a refusal', () => {
  // With a window of 8, this takes 150 ticks.
  expect(run(`${repairWith('1')}\neventually 2.lastIndex > 600 within 40`).verdict).toBe('passed');
});
