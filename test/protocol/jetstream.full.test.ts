// JetStream loses confirmed writes with its default sync, and passes the same test with SyncAlways.
// `npm run adapters -- jetstream` builds both releases.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter } from '../../sim/protocol/index.ts';
import { outcomeOf } from '../checks/case.ts';

const PROGRAMS = ['2.12.1', '2.15.4'].map((release) => `adapters/bin/jetstream-${release}`);
const LOST_WRITE = readFileSync('adapters/jetstream/published/7564.raft', 'utf8');

/** n2 gets five concurrent writes as a snapshot. */
const CATCH_UP = `
cluster of 3
elect 0
tick 5
crash 2
disk 0 slow 2
client 1 writes a = 1 to 0
client 2 writes b = 2 to 0
client 3 writes c = 3 to 0
client 5 writes e = 5 to 0
client 6 writes f = 6 to 0
tick 20
snapshot 0 1
tick 10
crash 1
restart 1 2
client 4 writes d = 4
tick until all.stateMachine.d is 4
check all.stateMachine.b is 2
`;

/** Each call starts a new process. */
function run(text: string, ...command: string[]) {
  const raft = new Adapter(() => new AdapterProcess(command, 60_000));
  try {
    return runTest(parseFile('jetstream.raft', text).tests[0], { raft });
  } finally {
    raft.end();
  }
}

describe.skipIf(!PROGRAMS.every(existsSync)).each(PROGRAMS)('%s', (program) => {
  test('shows its issue 7564 by default, and not with SyncAlways', () => {
    expect(outcomeOf(run(LOST_WRITE, program))).toBe('no-quorum');
    expect(outcomeOf(run(`fail on outcome\n${LOST_WRITE}`, program))).toBe('states-differ');
    expect(outcomeOf(run(LOST_WRITE, program, '--sync-always'))).toBe('passed');
  });

  test('catches up from a snapshot, with the same hash in each process', () => {
    const [first, second] = [1, 2].map(() => run(CATCH_UP, program, '--sync-always'));
    expect(outcomeOf(first)).toBe('passed');
    expect(second.hash).toBe(first.hash);
  });
});

// As the first entry and five writes are at most six entries of the server, only a batch gives a higher index.
test.skipIf(!existsSync(PROGRAMS[0]))('2.12.1 sends a snapshot that covers a batch', () => {
  const result = run(`${CATCH_UP}check 2.snapshotIndex > 6\n`, PROGRAMS[0], '--sync-always');
  expect(outcomeOf(result)).toBe('passed');
});
