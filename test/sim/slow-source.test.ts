// A read-only peer catches up although a batch takes longer to arrive than an election timeout.

import { expect, it } from 'vitest';
import { outcomeOf, runCase } from '../checks/case.ts';

function attaches(size: number, clients: number): string {
  return `edition 1.2; cluster of ${size} with electionTimeout 4..4, heartbeatTicks 1, snapshotChunkSize 30; elect 0; set snapshot.padding to 570; set snapshot.every to 8; set network.bandwidth to 100; keep ${clients} clients busy; tick 41; attach ${size} to 0`;
}

it.each([
  ['has other sources to try', attaches(3, 3), 'tick 260'],
  ['has only one source', attaches(1, 2), 'tick 600'],
])('a peer on a slow link catches up under load if it %s', (_, given, lines) => {
  expect(outcomeOf(runCase({ given, lines }))).toBe('passed');
});

it('a peer on a slow link still leaves a source that has crashed', () => {
  const lines = 'tick 70; crash 1; tick 100; check 3.lastApplied > 80';
  expect(outcomeOf(runCase({ given: attaches(3, 3), lines }))).toBe('passed');
});
