// Messages and writes take time by their size, and a steady load is judged while it lasts.

import { describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { type Bug, type Case, outcomeOf, runCase, UNCHANGED } from '../checks/case.ts';
import { BUSY, COMPACTS_EVERYTHING, returnsToBusyCluster } from '../checks/cases/load.ts';

function run(lines: string, options = {}) {
  const { tests, diagnostics } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { random: createRandomPort(), ...options });
}

const LED = 'edition 1.2; cluster of 3; elect 0; tick 10';
/** An entry of 100 characters. */
const SENDS = `client 1 sends ${'a'.repeat(99)} to 0; tick 1`;
const LAGS = `${LED}; set snapshot.padding to 1000; crash 2; client a b; tick 20; compact 0`;

describe('a limited bandwidth', () => {
  it.each([
    [
      'costs nothing for a message that fits into one tick',
      `${LED}; set network.bandwidth to 100; ${SENDS}; tick 1; check 1.lastIndex is 2`,
    ],
    [
      'delays a message by its size',
      `${LED}; set network.bandwidth to 20; ${SENDS}; tick 4; check 1.lastIndex is 1; tick 1; check 1.lastIndex is 2`,
    ],
    [
      'queues a message behind earlier ones',
      `${LED}; set network.bandwidth to 25; ${SENDS}; ${SENDS.replace('1', '2')}; tick 6; check 1.lastIndex is 2; tick 1; check 1.lastIndex is 3`,
    ],
    [
      'delays a snapshot by its size',
      `${LAGS}; set network.bandwidth to 200; restart 2; tick 6; check 2.lastApplied < 3; tick 6; check 2.lastApplied is 3`,
    ],
    [
      'delays a write by its size',
      `${LED}; set disk.bandwidth to 10; ${SENDS}; tick 11; check 0.commitIndex is 1; tick 1; check 0.commitIndex is 2`,
    ],
    [
      'leaves out a snapshot that the simulated host writes in the background',
      `${LED}; set snapshot.padding to 1000; set disk.bandwidth to 10; compact all; client 1 sends a to 0; tick 5; check 0.commitIndex is 2`,
    ],
    [
      'ends with `calm`',
      `${LED}; set network.bandwidth to 1; set disk.bandwidth to 1; calm; ${SENDS}; tick 2; check 0.commitIndex is 2`,
    ],
  ])('%s', (_, lines) => {
    expect(outcomeOf(run(lines))).toBe('passed');
  });

  it('gives the same run with a trace, which turns the fast path off', () => {
    const { given, lines = '' } = returnsToBusyCluster();
    const text = `${given}; set network.bandwidth to 50; set disk.bandwidth to 50; ${lines}`;
    expect(run(text, { trace: true }).hash).toBe(run(text).hash);
  });
});

describe('a learner that gets a snapshot for each entry until its first response arrives', () => {
  const joins = (options: string) => ({
    given: `edition 1.2; cluster of 1 with electionTimeout 4..4, heartbeatTicks 3${options}; elect 0; set snapshot.every to 1; keep 5 clients busy; tick 10; delay 4..4 on 1 <-> 0`,
    lines: 'add 1 as learner; tick 300',
  });

  it('may install them all within a short round', () => {
    expect(outcomeOf(runCase({ ...joins(''), lines: 'add 1 as learner; tick 30' }))).toBe('passed');
  });

  it('fails if it goes on needing snapshots', () => {
    const result = runCase({ ...joins(', snapshotChunkSize 40'), bug: COMPACTS_EVERYTHING });
    expect(outcomeOf(result)).toBe('behind-under-load');
    expect(result.failure?.message).toContain('4 snapshots');
  });
});

describe('a node that never catches up under load', () => {
  it('fails a library, even with the most lenient `failOn`', () => {
    const library = { ...returnsToBusyCluster(), adapter: UNCHANGED, bug: COMPACTS_EVERYTHING };
    expect(outcomeOf(runCase(library, 'fast', { failOn: 'outcome' }))).toBe('behind-under-load');
  });

  it('fails a library that reports only its status', () => {
    const busy: Case = { given: BUSY, lines: 'tick 600; no convergence', reports: ['status'] };
    const neverApplies: Bug = {
      step(node, message, out) {
        const isWithheld = node.id === 2 && message.kind === 'append-request';
        core.step(node, isWithheld ? { ...message, leaderCommit: 0 } : message, out);
      },
    };
    expect(outcomeOf(runCase(busy))).toBe('passed');
    expect(outcomeOf(runCase({ ...busy, bug: neverApplies }))).toBe('behind-under-load');
  });

  it('is not caused by the simulated host, which keeps a library’s log for the transfer', () => {
    const { verdict, warnings } = runCase({ ...returnsToBusyCluster(), adapter: UNCHANGED });
    expect([verdict, warnings]).toEqual(['passed', undefined]);
  });

  it('is what the random fault `large-states` aims at', () => {
    const aimed = {
      given: 'cluster of 3 with snapshotChunkSize 8',
      lines: 'run random 10 ticks with large-states',
      bug: COMPACTS_EVERYTHING,
    };
    const result = runCase(aimed, 'fast', { seed: '1', random: createRandomPort() });
    expect(outcomeOf(result)).toBe('behind-under-load');
  });
});
