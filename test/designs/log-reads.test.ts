// Reads on a library that reports its log, but has no ReadIndex.

import { expect, test } from 'vitest';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import type { EditionName } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { slow } from '../setup/tier.ts';

const WRITTEN = 'cluster of 3; elect 0; client 1 writes x = 5; tick until client 1 is answered';

function withoutReadIndex(design = 'paper'): Adapter {
  return new Adapter(
    () => connectionTo(() => createDesign(design)),
    (hello) => ({ ...hello, can: hello.can.filter((one) => one !== 'reads') }),
  );
}

function run(lines: string): TestResult {
  const { tests } = parseFile('a.raft', `${WRITTEN}; ${lines}`.replaceAll('; ', '\n'));
  return runTest(tests[0], { raft: withoutReadIndex() });
}

test('without ReadIndex, a read appends a log entry and leaves the value unchanged', () => {
  const lines = `crash all; restart all; elect 1; tick until all follow 1; mark 1; client 1 reads x expecting 5; client 2 reads x expecting 5; check 1.lastIndex > marked.lastIndex and 1.stateMachine.x is 5`;
  const { verdict, failure } = run(lines);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

test('without ReadIndex, a test that reads `by index` is skipped', () => {
  expect(run('client 1 reads x by index').skipped?.reason).toBe(
    'it cannot serve ReadIndex reads (to declare it: `reads` in `can`)',
  );
});

test.each([
  ['another entry', 'heal; eventually 0.stateMachine.x is 6'],
  ['a snapshot', 'compact 1; heal; eventually event snapshot-installed on 0'],
])('a read whose entry is replaced by %s goes to the new leader', (_, replacing) => {
  const deposed = 'cut 0 <-> {1 2}; client 1 reads x from 0; tick 2; elect 1';
  const written = 'client 2 writes x = 6 to 1; tick until {1 2}.stateMachine.x is 6';
  const lines = `${deposed}; ${written}; ${replacing}; eventually client 1 got 6 within 10`;
  const { verdict, failure } = run(lines);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

slow.test.each(['paper', 'like-hashicorp'])(
  'without ReadIndex, random runs of the design %s include reads only from edition 0.9 on',
  (design) => {
    const text =
      'cluster of 3\nrun random 200 ticks with reads, writes, crashes, snapshots  # keep: edition 0.8 has no such reads';
    const hasRead = (edition: EditionName): boolean => {
      const faults = new Set<string>();
      const random = createRandomPort({}, (fault) => faults.add(fault));
      const raft = withoutReadIndex(design);
      const { failure } = runTest(parseFile('a.raft', text).tests[0], { raft, edition, random });
      expect(failure?.message).toBeUndefined();
      return faults.has('reads');
    };
    expect(hasRead('0.8')).toBe(false);
    expect(hasRead('0.9')).toBe(true);
  },
);
