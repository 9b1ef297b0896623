// From edition 1.0 on, some random runs begin with nodes that differ.

import { expect, test } from 'vitest';
import { TestRun } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import type { EditionName } from '../../sim/index.ts';
import { parse } from '../dsl/helpers.ts';

function planOf(seed: number, edition: EditionName): string[] {
  const overrides = { ticks: 1, nodes: 3 };
  const run = new RandomRun({ seed: `${seed}`, profile: 'everything', overrides, edition });
  while (!run.advance(1_000));
  return run
    .planText()
    .split('\n')
    .filter((line) => !/^(#|edition)/.test(line));
}

test('a few random runs of edition 1.0 start with nodes that differ in timeout, pre-vote or term, and the rest equal 0.9', () => {
  const changed = Array.from({ length: 40 }, (_, seed) => planOf(seed, '1.0')).filter(
    (lines, seed) => lines.join() !== planOf(seed, '0.9').join(),
  );
  expect(changed.length).toBeLessThan(10);
  const clusters = changed.map((lines) => {
    const opening = lines.slice(
      0,
      lines.findIndex((line) => line.startsWith('isolate')),
    );
    const run = new TestRun(parse(opening.join('\n')).tests[0], { open: true });
    for (let round = 0; round < 20; round += 1) run.advance(100);
    return run.scope.world.nodes;
  });
  const differs = (read: (node: (typeof clusters)[0][0]) => unknown): boolean =>
    clusters.some((nodes) => new Set(nodes.map(read)).size > 1);
  expect(differs(({ options }) => options.electionTimeoutTicksMin)).toBe(true);
  expect(differs(({ options }) => options.preVote)).toBe(true);
  expect(differs(({ core }) => core?.currentTerm)).toBe(true);
});
