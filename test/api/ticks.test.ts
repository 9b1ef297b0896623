// A program's ticks skip the parser, and must behave as if they had passed it.

import { expect, test } from 'vitest';
import { parseFile } from '../../dsl/index.ts';
import { tickLine } from '../../dsl/session/ticks.ts';
import { createCluster } from '../../index.ts';

test.each([0, 1, 12_345])('the statement of `tick %d` is that of the parser', (ticks) => {
  const { statements } = parseFile('a', `cluster of 1\ntick ${ticks}`);
  expect(tickLine(ticks, 2).statements).toEqual(statements.slice(1));
});

test('single ticks make the run and the scenario of one long tick', () => {
  const [looped, once] = [createCluster(), createCluster()];
  for (let ticks = 0; ticks < 50; ticks += 1) looped.tick();
  once.tick(50);
  for (const cluster of [looped, once]) cluster.crash(0);
  expect([looped.hash, looped.scenario()]).toEqual([once.hash, once.scenario()]);
});

test('a failure in a loop of ticks names the call, and later lines keep their numbers', () => {
  const cluster = createCluster({ collect: true });
  for (let ticks = 0; ticks < 3; ticks += 1) cluster.tick();
  cluster.check('2 leaders');
  expect(cluster.failures[0].failure.span.line).toBe(3);
  cluster.invariant('early', ({ now }) => (now < 40 ? undefined : 'late'));
  while (!cluster.hasStopped) cluster.tick();
  const { statement, span } = cluster.failures[1].failure;
  expect([statement, span.line]).toEqual(['tick 1', 5]);
});
