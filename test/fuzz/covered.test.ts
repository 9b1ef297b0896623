// `run random until covered` ends once it reaches no new coverage points, and is recorded like any
// other run.

import { expect, test } from 'vitest';
import { parseFile, recordingText, type TestCase, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { SITUATIONS } from '../../sim/index.ts';
import { long } from '../setup/tier.ts';

const TEXT = 'seed 4\ncluster of 3\nrun random until covered\n';

function testIn(text: string): TestCase {
  const { tests, diagnostics } = parseFile('covered.raft', text, { read: () => undefined });
  expect(diagnostics).toEqual([]);
  const [first] = tests;
  if (first === undefined) throw new Error('there is no test');
  return first;
}

function run(text: string, record = false): TestRun {
  const running = new TestRun(testIn(text), { random: createRandomPort(), record });
  while (!running.advance(5_000)) continue;
  return running;
}

long.test(
  '`run random until covered` runs while it reaches new coverage points, and replays with the same hash',
  () => {
    const first = run(TEXT, true);
    const result = first.result();
    expect(result.verdict).toBe('passed');
    expect(result.ticks).toBeGreaterThan(2_000);
    expect(result.ticks).toBeLessThan(21_000);
    const reached = Object.values(result.coverage?.situations ?? {}).filter((count) => count > 0);
    expect(reached.length).toBeGreaterThan(20);
    // The note is written before the cluster converges, which may add one more situation.
    const ending = ` of ${SITUATIONS.length} coverage points reached`;
    const [noted = ''] = result.notes.filter((note) => note.endsWith(ending));
    expect(parseInt(noted, 10)).toBeGreaterThan(20);
    expect(parseInt(noted, 10)).toBeLessThanOrEqual(reached.length);
    const plan = recordingText(testIn(TEXT), first.recording);
    expect(run(plan).result().hash).toBe(result.hash);
  },
);

test('`run random until covered` works inside a loop and a definition', () => {
  const definition = 'define cover\n  run random until covered\nend\n';
  const { verdict, coverage } = run(
    `${definition}seed 5\ncluster of 1\nrepeat 1 times\n  cover\nend\n`,
  ).result();
  expect(verdict).toBe('passed');
  expect(coverage).toBeDefined();
});
