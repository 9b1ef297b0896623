// A disk's bandwidth may make a leadership transfer late, but excuses no ignored TimeoutNow.

import { describe, expect, it } from 'vitest';
import type { Edit } from '../designs/planted.ts';
import { outcomeOf } from './case.ts';
import { runTrial } from './exemptions/trial.ts';

const IGNORES_ORDERS: Edit = ['inputs.ts', 'if (isCurrent) campaign', 'if (false) campaign'];

describe.each([
  ['each write takes a tick', '6..12', 1, 'a'],
  ['the target must store a large entry', '14..28', 2, 'a'.repeat(400)],
])('a transfer in which %s', (_, timeout, latency, command) => {
  const lines = [
    `cluster of 3 with electionTimeout ${timeout}, heartbeat 2; no convergence; elect 0`,
    `set network.latency to ${latency}; set disk.bandwidth to 100; tick 60`,
    `client 1 sends ${command} to 0`,
    'allow error timed-out: transfer leadership to 1; tick 40',
  ].join('; ');

  it('passes on the built-in Raft', async () => {
    const [result] = await runTrial({ given: lines }, [false]);
    expect(outcomeOf(result)).toBe('passed');
  });

  it('fails if the target ignores the TimeoutNow', async () => {
    const [result] = await runTrial({ design: 'paper', edits: [IGNORES_ORDERS], lines }, [false]);
    expect(outcomeOf(result)).toBe('transfer-fails');
  });
});
