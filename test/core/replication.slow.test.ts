// Flow control between a leader and one follower.

import { expect, it } from 'vitest';
import { run } from '../dsl/helpers.ts';

it('overtaken acknowledgements do not multiply the requests of a leader', () => {
  const lines = [
    'cluster of 2 with batch 1, window 100, electionTimeout 200..400, heartbeat 50',
    'campaign 0',
    'settle',
    'set network.latency to 1..40',
    ...Array.from({ length: 60 }, (_, client) => `client ${client} sends a without redirects`),
    'eventually 1.lastIndex is 61 within 5000',
    'no convergence',
  ];
  const { verdict, trace = [] } = run(lines.join('\n'), { trace: true });
  expect(verdict).toBe('passed');
  // If each of them ends a probe, there are about 7,000 messages.
  expect(trace.filter(({ kind }) => kind === 'send').length).toBeLessThan(5000);
});
