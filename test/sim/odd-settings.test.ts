// Unusual but valid settings neither make a healthy cluster fail nor hide a broken one.

import { expect, it } from 'vitest';
import { oddScenario } from '../../tools/false-alarms/odd-settings.ts';
import { oddRun } from '../../tools/false-alarms/sweep.ts';
import { run, runWithBrokenTimers } from '../dsl/helpers.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const NUMBERS = Array.from({ length: sweep(60, 8) }, (_, offset) => offset + 1);

slow.it('a healthy cluster passes with any settings', () => {
  expect(NUMBERS.map(oddRun).filter(({ alarm }) => alarm !== null)).toEqual([]);
});

it('a cluster that elects no leader fails with most settings', () => {
  const stalled = NUMBERS.filter((number) => {
    // Random faults would order campaigns.
    const text = oddScenario(number).text.replace(/^run random.*/m, '');
    return runWithBrokenTimers(text).verdict === 'stalled';
  });
  expect(stalled.length).toBeGreaterThan(NUMBERS.length * 0.8);
});

const BACKLOG =
  'isolate 0; campaign 1; settle; repeat 400 times; client 1 sends a to 1; end; settle';

slow.it.each([
  [
    'leaders without a no-op take turns',
    'seed 34209; cluster of 11 with electionTimeout 12..24, heartbeat 3, batchSize 1, window 1, noop off, maxLeaderTicks 8, snapshotChunk 30; set network.queue to 5; set disk.latency to 1; set client.retry to 1000; set snapshot.every to 1; client a b c d e f g h; tick 404',
  ],
  [
    'a write takes more than 500 ticks',
    'cluster of 3 with electionTimeout 1000..2000, heartbeat 100; set network.latency to 200',
  ],
  [
    'a slow write ends just before the usual deadline',
    'cluster of 1; campaign 0; settle; disk 0 slow 400; client a; tick',
  ],
  [
    'a peer copies the snapshot of a follower',
    'cluster of 3 with snapshotChunk 1; campaign 0; settle; client a; tick 9; compact 1 to 2; set network.latency to 3; attach 3 to 1',
  ],
  [
    'leaders change while a follower catches up',
    `cluster of 3 with maxLeaderTicks 8, batch 1, window 1; ${BACKLOG}`,
  ],
  [
    'clients write faster than snapshots travel',
    'cluster of 3 with snapshotChunk 1; set client.timeout to 5000; set snapshot.every to 1; isolate 0; repeat 400 times; client 1 writes x = 5; end; tick 60',
  ],
])('the final check runs and passes even if %s', (_, statements) => {
  const { verdict, gaps = [] } = run(statements.replaceAll('; ', '\n'));
  expect(verdict).toBe('passed');
  expect(gaps.filter(({ code }) => code.startsWith('convergence'))).toEqual([]);
});

slow.it('a leader that has just stepped down may grant a pre-vote', () => {
  const text =
    'cluster of 3 with electionTimeout 2..4, heartbeat 1\nset network.latency to 0\nlose 40%\ntick 3000';
  expect(run(text).failure?.message).toBeUndefined();
});

slow.it('a leader that is elected again while it holds a read may refuse it', () => {
  const text = `plan; seed 81423; cluster of 4 with electionTimeout 10..10, heartbeatTicks 2, batchEntriesMax 1000, preVote off, leaseReads on, noOp off, maxLeaderTicks 8, snapshotChunkSize 1, sessions 2, 2 learners; set client.timeout to 1; set client.retry to 1000; set snapshot.every to 2; settle; client 3 reads k7 from 0; client 1 sends v1 to 0 without redirects; tick to 15; campaign 0 2; tick to 22; pause 5; client 2 sends v2; client 1 sends v3; tick 12; settle; resume 5 in any order; tick 1; isolate 5; tick to 44; clock 2 runs 75%; tick to 140; partition 5 | 0 1 2 3 4; tick to 151; partition 1 5 | 0 2 3 4; tick to 200`;
  expect(run(text.replaceAll('; ', '\n')).verdict).toBe('passed');
});

slow.it('`settle` sends a snapshot of thousands of chunks', () => {
  const text = `cluster of 3 with snapshotChunk 1; campaign 0; settle; isolate 2; client 1 writes x = ${'a'.repeat(6_000)} to 0; settle; compact 0 to 2; heal; tick 5; settle; check 2.commitIndex is 2`;
  expect(run(text.replaceAll('; ', '\n')).verdict).toBe('passed');
});

slow.it('`settle` sends a long log in batches of one entry', () => {
  const text = `cluster of 9 with batch 1, logs [${'1 '.repeat(700)}] ${'[] '.repeat(8)}; campaign 0; settle; check all.lastIndex is 701`;
  expect(run(text.replaceAll('; ', '\n')).verdict).toBe('passed');
});

it('a transfer may fail while its target waits for a write that began on a slow disk', () => {
  const text =
    'cluster of 3 with maxLeaderTicks 50, snapshotChunkSize 7; isolate 2; set snapshot.every to 1; disk 0 slow 57; campaign 1; settle; client foo; settle; tick 3';
  expect(run(text.replaceAll('; ', '\n')).failure?.message).toBeUndefined();
});
