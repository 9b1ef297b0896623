// The etcd server shows its published bugs in a faulty release, and passes the same tests in the newest.
// `npm run adapters -- etcd-server` builds both.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter } from '../../sim/protocol/index.ts';
import { outcomeOf } from '../checks/case.ts';

const programOf = (release: string) => `adapters/bin/etcd-server-${release}`;

const published = (issue: string) =>
  readFileSync(`adapters/etcd-server/published/${issue}.raft`, 'utf8');

function outcomeOn(release: string, text: string): string {
  const { tests } = parseFile('etcd.raft', text);
  const raft = new Adapter(() => new AdapterProcess([programOf(release)], 60_000));
  try {
    return outcomeOf(runTest(tests[0], { raft }));
  } finally {
    raft.end();
  }
}

describe.skipIf(!['3.5.2', '3.7.5'].map(programOf).every(existsSync))('the etcd server', () => {
  test.each([
    ['13766', 'store-differs'],
    ['14370', 'own-write-counted-early'],
  ])('shows its issue %s as %s in 3.5.2, and not in 3.7.5', (issue, rule) => {
    expect(outcomeOn('3.5.2', published(issue))).toBe(rule);
    expect(outcomeOn('3.7.5', published(issue))).toBe('passed');
  });

  test('starts a member whose addition is requested before the cluster has its version', () => {
    const lines =
      'cluster of 3; isolate 2; elect 0; add 3; tick 10; heal; eventually 3 follows leader';
    expect(outcomeOn('3.7.5', lines.replaceAll('; ', '\n'))).toBe('passed');
  });
});

describe.skipIf(!existsSync(programOf('3.5.2')))('default random runs on etcd 3.5.2', () => {
  test.each([
    ['4.42', 'store-differs'],
    ['4.7', 'own-write-counted-early'],
  ])('the run %s fails by %s', (seed, rule) => {
    const raft = new Adapter(() => new AdapterProcess([programOf('3.5.2')], 60_000));
    try {
      const run = new RandomRun({ seed, profile: 'everything', overrides: {} }, { raft });
      while (!run.advance(1000)) continue;
      expect(outcomeOf(run.result())).toBe(rule);
    } finally {
      raft.end();
    }
  });
});
