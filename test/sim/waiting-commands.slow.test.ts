// A leader may admit commands one by one, and reject the final check's write until the other clients are served.

import { expect, test } from 'vitest';
import * as core from '../../core/index.ts';
import { outcomeOf, runCase } from '../checks/case.ts';

const CLIENTS = 70;

/** The outcome with a leader that admits so many commands in all. */
function outcomeWith(admitted: number): string {
  const propose: typeof core.propose = (node, ...rest) => {
    const served = node.log.lastIndex - 1;
    const isEarly = served < CLIENTS && JSON.stringify(rest[0]).includes('converged');
    if (isEarly || served >= admitted || node.commitIndex < node.log.lastIndex)
      return { ok: false, reason: 'not-leader', leader: 0 };
    return core.propose(node, ...rest);
  };
  const given = 'cluster of 3 with electionTimeout 6..9, heartbeatTicks 2; elect 0; tick 9';
  const lines = Array.from({ length: CLIENTS }, (_, at) => `client ${at + 1} sends a to 0`);
  const queue = { given, lines: lines.join('; '), bug: { propose } };
  return outcomeOf(runCase(queue, 'general'));
}

test('the final check waits while the queue of client commands shrinks', () => {
  expect(outcomeWith(Infinity)).toBe('passed');
});

test.each([0, CLIENTS - 5, CLIENTS])(
  'a leader that accepts no more commands after %i fails the final check as `no-write`',
  (admitted) => {
    expect(outcomeWith(admitted)).toBe('no-write');
  },
);
