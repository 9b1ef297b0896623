// What `delivered` tells a leader about a snapshot that waits before its receiver reads it.

import { expect, test } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { faults, type World } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from './core-adapter.ts';

const BEHIND = 'elect 0; isolate 2; client a; tick until {0 1} has committed a; compact 0';
const PAUSED = 'when event snapshot-sent on 0: pause 2; heal; tick 8';

/** The values of `arrived` that the adapter gets, if `fault` follows the lines. */
function reportsOf(lines: string, fault?: (world: World) => unknown): boolean[] {
  const reports = new Set<boolean>();
  const create = () => {
    const answer = answerer();
    return (call: Call) => {
      if (call.call === 'delivered') reports.add(call.arrived);
      return answer(call);
    };
  };
  const raft = new Adapter(() => connectionTo(create));
  const text = `cluster of 3; ${BEHIND}; ${lines}; no convergence`;
  const run = new TestRun(parseFile('test.raft', text.replaceAll('; ', '\n')).tests[0], { raft });
  const { world } = run.scope;
  while (!run.advance(100)) continue;
  expect(run.result().verdict).toBe('passed');
  fault?.(world);
  world.tick();
  return [...reports];
}

test.each([
  ['nothing while its receiver is paused', PAUSED, []],
  ['a success when its receiver resumes', `${PAUSED}; resume 2; tick 1`, [true]],
  ['a failure when its paused receiver crashes', `${PAUSED}; crash 2; restart 2`, [false]],
])('the sender of a snapshot learns of %s', (_, lines, reports) => {
  expect(reportsOf(lines)).toEqual(reports);
});

test('the sender of a snapshot learns of a failure when a program drops it in flight', () => {
  const held = 'hold snapshot-request; heal 2; tick 8';
  expect(reportsOf(held)).toEqual([]);
  expect(reportsOf(held, (world) => faults.dropInFlight(world, {}))).toEqual([false]);
});
