// A wrong guess of the look-ahead repeats a node's calls from its start. At most a fifth of all calls
// may be such repeats, whatever a library does.

import { expect, test } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { type AdapterOutput, connectionTo } from '../../sim/protocol/index.ts';
import { countCalls, randomScenario } from '../../tools/bench/count-calls.ts';
import { shippedAdapters } from '../../tools/bench/shipped.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { long, slow } from '../setup/tier.ts';
import type { Answer } from './mistakes.ts';

/** After its nth message, a node makes `count(n)` writes in a row that change nothing. */
function withExtraWrites(count: (n: number) => number): Answer {
  const answer = createDesign('paper');
  const nodes = new Map<number, { steps: number; left: number }>();
  return (call) => {
    if (call.call === 'start') nodes.set(call.node, { steps: 0, left: 0 });
    if (call.call !== 'step' && call.call !== 'written') return answer(call);
    const node = nodes.get(call.node)!;
    if (call.call === 'written' && node.left > 0) return --node.left > 0 ? { write: {} } : {};
    const output = answer(call) as AdapterOutput;
    if (call.call === 'written' || output.write !== undefined) return output;
    node.left = count(++node.steps);
    return node.left > 0 ? { ...output, write: {} } : output;
  };
}

const IDLE = `cluster of 5\ntick ${sweep(2000, 200)}\n`;

test('the look-ahead replays no adapter calls for a library that writes on every heartbeat', () => {
  const { calls, repeats } = countCalls(() => connectionTo(() => withExtraWrites(() => 1)), IDLE);
  expect(calls).toBeGreaterThan(500);
  expect(repeats).toBe(0);
});

slow.test.each([30, 70])(
  'the look-ahead replays at most a fifth of the calls if a burst of writes grows every %i messages',
  (period) => {
    const surprising = () => withExtraWrites((n) => (n % period === 0 ? n / period : 0));
    const { calls, repeats } = countCalls(() => connectionTo(surprising), IDLE);
    expect(repeats / calls).toBeLessThanOrEqual(0.2);
  },
);

test('the look-ahead replays at most a fifth of the calls in a random run with blocking storage', () => {
  const open = () => connectionTo(() => createDesign('like-openraft'));
  const { calls, repeats } = countCalls(open, randomScenario(sweep(2000, 100)));
  expect(repeats / calls).toBeLessThanOrEqual(0.2);
});

const SHIPPED = shippedAdapters('.').flatMap((name) =>
  sweep([200, 2000], [200]).map((ticks) => ({ name, ticks })),
);

long.test.each(sampleOf(SHIPPED, 4))(
  'the look-ahead replays at most a fifth of the calls to $name in $ticks ticks',
  ({ name, ticks }) => {
    const open = () => new AdapterProcess([`adapters/bin/${name}`], 60_000);
    const { calls, repeats } = countCalls(open, randomScenario(ticks));
    expect(calls).toBeGreaterThan(100);
    expect(repeats / calls).toBeLessThanOrEqual(0.2);
  },
);
