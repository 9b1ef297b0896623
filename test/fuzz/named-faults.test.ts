// A fault that `run random` names occurs, or the test fails.

import { expect, test } from 'vitest';
import { nodesNeededFor, RANDOM_FAULTS, type RandomFault } from '../../dsl/index.ts';
import { runScenario } from '../../index.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const resultOf = (lines: string) => runScenario(lines.replaceAll('; ', '\n')).tests[0];

const ONLY_ON_ADAPTERS = ['own-operations', 'failing-calls', 'thin-links', 'crashes-in-pauses'];

const POSSIBLE = RANDOM_FAULTS.filter((name) => !ONLY_ON_ADAPTERS.includes(name));

const clusterFor = (name: RandomFault): string =>
  `cluster of ${Math.max(3, nodesNeededFor(name))}${name === 'strained-leases' ? ' with leaseReads on' : ''}`;

test.each(sampleOf(POSSIBLE, 12))('%s occurs even in a run of 5 ticks', (name) => {
  expect(resultOf(`${clusterFor(name)}; run random 5 ticks with ${name}`).failure).toBeUndefined();
});

slow.test.each(POSSIBLE)('a run passes with %s as its only kind of fault', (name) => {
  const lines = `${clusterFor(name)}; set snapshot.every to 4; run random ${sweep(150, 40)} ticks with ${name}`;
  expect(resultOf(lines).failure?.message).toBeUndefined();
});

test('each of several named faults occurs', () => {
  const lines = 'cluster of 5; run random 1 ticks with wipes, step-downs, snapshots';
  expect(resultOf(`${lines}; check event stepped-down`).failure).toBeUndefined();
});

test.each([
  ['cluster of 2', 'wipes', 'needs at least 3 voters'],
  ['cluster of 3', 'strained-leases', 'needs `cluster of N with leaseReads on`'],
  ['cluster of 1', 'partitions', 'needs at least 2 nodes'],
  ['cluster of 1', 'losses', 'needs at least 2 nodes'],
  ['cluster of 3', 'failing-calls', 'this Raft cannot have it'],
  ['cluster of 3', 'crashes-in-pauses', 'this Raft cannot have it'],
])('`%s` fails with %s, and says why', (cluster, name, reason) => {
  const lines = `${cluster}; run random 60 ticks with crashes, ${name}`;
  const { verdict, failure } = resultOf(lines);
  expect(verdict).toBe('failed');
  expect(failure?.message).toMatch(new RegExp(`names: \`${name}\` never occurred[^;]*$`));
  expect(failure?.message).toContain(reason);
  expect(resultOf(`${lines}  # keep: other sizes have it`).verdict).toBe('passed');
});

test('an older edition names no need that the cluster meets', () => {
  const { failure } = resultOf('edition 0.1; cluster of 3; run random 30 ticks with forgetting');
  expect(failure?.message).toMatch(/never occurred, and edition 0\.1 leaves that to chance$/);
});

test('a profile promises no single fault', () => {
  expect(resultOf('cluster of 1; run random 20 ticks with network').verdict).toBe('passed');
});
