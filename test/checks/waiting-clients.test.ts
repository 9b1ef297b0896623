import { expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';

// Each term lasts 32 ticks, and a round of retries 64.
it('the final check does not time every retry to meet a transfer by `maxLeaderTicks`', () => {
  const lines = [
    'test "Recovered cluster leaves clients waiting"',
    'cluster of 3 with maxLeaderTicks 30, batchEntriesMax 1',
    'elect 1',
    'when client 0 writes x = v7 without redirects',
    'crash 0',
    'tick 46',
  ];
  const { verdict, gaps = [] } = runTest(parseFile('turns.raft', lines.join('\n')).tests[0], {});
  expect(verdict).toBe('passed');
  expect(gaps.filter(({ code }) => code.startsWith('waiting-clients/'))).toEqual([]);
});
