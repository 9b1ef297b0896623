// A host takes a snapshot at exactly the entry that `snapshot.every` names.

import { expect, test } from 'vitest';
import { isSnapshotDue } from '../../sim/host/snapshot-policy.ts';
import { parseFile, TestRun } from '../../dsl/index.ts';

/** One node with a snapshot at index 4, and a log that is not compacted. */
function afterSnapshot() {
  const text = `cluster of 1
elect 0
client a b c
tick until 0 has applied c
snapshot 0
set snapshot.keep to 1
set snapshot.every to 5
no convergence`;
  const { tests, diagnostics } = parseFile('a.raft', text);
  expect(diagnostics).toEqual([]);
  const run = new TestRun(tests[0], {});
  while (!run.advance(1_000)) continue;
  const { world } = run.scope;
  const host = world.node(0);
  const core = host.core!;
  expect([core.snapshot?.index, core.log.baseIndex]).toEqual([4, 0]);
  const firstDue = () => [5, 6, 7, 8, 9, 10].find((index) => isSnapshotDue(world, core, index));
  return { host, firstDue };
}

test('a snapshot that left more than `snapshot.keep` entries does not postpone the next', () => {
  expect(afterSnapshot().firstDue()).toBe(1 + 5);
});

test('one whose compaction waits for a transfer does', () => {
  const { host, firstDue } = afterSnapshot();
  host.compaction.noteHeld(4);
  expect(firstDue()).toBe(4 + 5);
});
