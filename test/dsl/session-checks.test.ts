// The scenario of a session checks all that the session has checked.

import { expect, test } from 'vitest';
import { createCluster, runScenario } from '../../api/index.ts';
import { parseFile, Session } from '../../dsl/index.ts';

/** Types the lines. `verdict` and `undo` are the REPL's commands. */
function scenarioAfter(lines: string): string {
  const session = new Session({ name: 'repl', isInteractive: true });
  for (const line of lines.split('; ')) {
    if (line === 'verdict') session.toTheEnd();
    else if (line === 'undo') session.undo(1);
    else expect(session.offer(line).kind).toBe('taken');
    while (!session.advance(100)) continue;
  }
  return session.scenario() ?? '';
}

/** For each test: the number of its statements, and whether it has the final check. */
function shapeOf(scenario: string): [number, boolean][] {
  const { tests, diagnostics } = parseFile('a.raft', scenario);
  expect(diagnostics).toEqual([]);
  return tests.map(({ statements, convergence }) => [statements.length, convergence]);
}

test.each<[string, [number, boolean][]]>([
  ['cluster of 3; elect 0', [[1, false]]],
  ['cluster of 3; elect 0; verdict', [[1, true]]],
  ['cluster of 3; elect 0; show state; verdict', [[2, true]]],
  [
    'cluster of 3; elect 0; verdict; crash 1',
    [
      [2, false],
      [1, true],
    ],
  ],
  [
    'cluster of 3; elect 0; verdict; crash 1; verdict',
    [
      [2, true],
      [1, true],
    ],
  ],
  ['cluster of 3; elect 0; verdict; crash 1; undo', [[1, true]]],
  ['cluster of 3; elect 0; crash 1; verdict; undo', [[1, false]]],
  [
    'edition 1.2; test "a"; define lead\nelect 0\nend; cluster of 3; lead; verdict; crash 1; seed 2; cluster of 5',
    [
      [2, false],
      [1, true],
      [0, false],
    ],
  ],
])('the scenario of `%s` has each final check', (lines, shape) => {
  expect(shapeOf(scenarioAfter(lines))).toEqual(shape);
});

test('a cluster’s scenario has the check of `expectConverges` in the tick of the call', () => {
  const cluster = createCluster();
  cluster.tick(30);
  cluster.expectConverges();
  cluster.tick(5);
  const scenario = cluster.scenario();
  expect(shapeOf(scenario)).toEqual([
    [2, false],
    [1, true],
  ]);
  expect(runScenario(scenario)).toMatchObject({
    passed: true,
    tests: [{ hash: cluster.hash }, {}],
  });
});
