// The clock that `start` gives to an adapter with `wantsClock`.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';

/** What n0 is told at each of its starts. */
function clocksOf(lines: string, hello: object = { wantsClock: true }) {
  const clocks: (number | undefined)[] = [];
  const create = () => {
    const answer = createAdapter();
    return (call: Call) => {
      if (call.call === 'start' && call.id === 0) clocks.push(call.clock);
      return call.call === 'hello' ? { ...(answer(call) as object), ...hello } : answer(call);
    };
  };
  const raft = new Adapter(() => ({ ...connectionTo(create), received: 0 }));
  const text = `cluster of 3\n${lines.replaceAll('; ', '\n')}\nno convergence\n`;
  expect(runTest(parseFile('test.raft', text).tests[0], { raft }).verdict).toBe('passed');
  // A node that has run ahead may be started again with the same call.
  return clocks.filter((clock, at) => at === 0 || clock !== clocks[at - 1]);
}

test.each([
  ['goes on while a node is down', 'tick 5; crash 0; tick 3; restart 0', [0, 8]],
  ['shows no moment twice', 'tick 5; crash 0; restart 0; crash 0; restart 0', [0, 6, 7]],
  [
    'counts each downtime once',
    'crash 0; tick 5; restart 0; crash 0; tick 2; restart 0',
    [0, 5, 7],
  ],
  ['keeps its lead', 'clock 0 runs at 200%; tick 4; crash 0; tick 1; restart 0', [0, 9]],
])('the clock that a restarted node gets %s', (_, lines, clocks) => {
  expect(clocksOf(lines)).toEqual(clocks);
});

test('`start` has no clock without `wantsClock`', () => {
  expect(clocksOf('tick 5; crash 0; restart 0', {})).toEqual([undefined]);
});
