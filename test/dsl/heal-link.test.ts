// `heal` with a link restores only the directions that it names.

import { expect, test } from 'vitest';
import { createCluster } from '../../api/index.ts';
import { run } from './helpers.ts';

const after = (lines: string) => run(`cluster of 3; elect 0; ${lines}`.replaceAll('; ', '\n'));

test.each([
  ['cut 0 <-> 1; heal 0 -> 1', '0 -> 1 is not cut and 1 -> 0 is cut'],
  ['isolate 0; heal 1 -> 0', '1 -> 0 is not cut and 0 -> {1 2} is cut and 2 -> 0 is cut'],
  ['partition 0 | 1 2; heal 0 <-> 1', '0 <-> 1 is not cut and 0 <-> 2 is cut'],
  ['isolate 0; heal leader -> followers', '0 -> {1 2} is not cut and {1 2} -> 0 is cut'],
  ['cut c1 <-> 0; heal c1 -> 0', 'c1 -> 0 is not cut and 0 -> c1 is cut'],
  ['cut 0 <-> 1 for 5; heal 0 -> 1; tick 5', '0 <-> 1 is not cut'],
  ['cut 0 -> 1; cut 0 -> 1 for 5; heal 0 -> 1; tick 5', '0 -> 1 is not cut'],
  ['isolate 2; heal 2 -> all; add 3; tick 9', '2 -> 3 is not cut and 3 -> 2 is cut'],
  ['isolate 2; heal 2 <-> {0 1}; add 3; tick 9', '2 <-> 3 is cut'],
  [
    'isolate 1; heal 0 -> 1; tick 3',
    'event append-refused on 1 happened 0 times and 1.leader is 0',
  ],
])('after `%s`, %s', (lines, condition) => {
  expect(after(`${lines}; check ${condition}`).failure).toBeUndefined();
});

test('a link that was not cut gets a note', () => {
  const { lineNotes } = after('cut 0 -> 1; tick 3; heal 1 -> 0');
  expect(lineNotes).toMatchObject([{ kind: 'no-effect', statement: 'heal 1 -> 0' }]);
});

test('a link needs two ends', () => {
  expect(after('heal 0 -> leader').failure?.message).toContain('names no link');
});

test('the TypeScript API heals a link as it cuts one', () => {
  const cluster = createCluster({ nodes: 3 });
  cluster.isolate(0);
  cluster.heal({ from: 0, to: 1 });
  cluster.heal({ from: 0, to: 2, bothWays: true });
  cluster.always('0 -> 1 is not cut and 1 -> 0 is cut and 0 <-> 2 is not cut for 5');
  cluster.tick(5);
  cluster.heal(0, 1);
  expect(() => cluster.always('1 -> 0 is cut')).toThrow(/became false/);
});
