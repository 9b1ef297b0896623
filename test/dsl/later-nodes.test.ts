// Faults cover nodes that join later, and `compact` obeys `snapshot.keep`.

import { expect, test } from 'vitest';
import { TestRun } from '../../dsl/index.ts';
import { linkKey, type World } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { parse, problems, run } from './helpers.ts';

const text = (lines: string): string =>
  `no convergence; cluster of 3; elect 0; tick 9; ${lines}`.replaceAll('; ', '\n');

/** The run is copied at every tick, so a copy must keep the faults and their ends. */
function worldAfter(lines: string): World {
  let running = new TestRun(parse(text(lines)).tests[0]);
  while (!running.advance(1)) running = running.copy();
  expect(running.result().failure?.message).toBeUndefined();
  return running.scope.world;
}

const JOIN = 'attach 3 to 0; attach 4 to 0';

slow.test.each<[string, string, (world: World) => boolean]>([
  ['isolate 2 for 9', 'heal 2', ({ network }) => network.isCut(4, 2)],
  ['isolate all for 9', 'heal all', ({ network }) => network.isCut(3, 4)],
  ['partition 2 for 9', 'partition 1', ({ network }) => network.isCut(2, 4)],
  ['partition 0 1 | 2 for 9', 'heal 2', ({ network }) => network.isCut(0, 4)],
  ['cut all -> 2 for 9', 'heal', ({ network }) => network.isCut(4, 2)],
  ['cut c1 -> all for 9', 'heal c1', ({ network }) => network.isCut(4097, 4)],
  [
    'lose 50% on all -> all for 9',
    'lose 0% on all -> all',
    ({ network }) => network.chanceOn(4, 3, 'lose') === 50,
  ],
  ['delay 7 on 0 <-> all for 9', 'calm', ({ network }) => network.latencyOf(4, 0).max === 7],
  [
    'clog 0 -> all for 9',
    'calm',
    ({ network }) => network.clogs.untilOf(linkKey(0, 4)) !== undefined,
  ],
  [
    'hold from all for 9',
    'release',
    ({ network }) => network.held.some(({ packet }) => packet.from === 4),
  ],
  ['disk all slow 3 for 9', 'disk all works', ({ nodes }) => nodes[4].disk.latency !== null],
  ['disk all full for 9', 'calm', ({ nodes }) => nodes[4].disk.fullSince >= 0],
  [
    'clock all runs 50% for 9',
    'clock all runs 100%',
    ({ nodes }) => nodes[4].clock.ratePercent === 50,
  ],
  ['clock all stops 9', 'calm', ({ nodes, now }) => nodes[4].clock.stoppedUntil > now],
  ['pause apply on all for 9', 'resume apply on all', ({ nodes }) => nodes[4].applier.isSlow],
  ['apply on all lags 2 for 9', 'resume apply on all', ({ nodes }) => nodes[4].applier.isSlow],
])(
  'the fault `%s` also affects a node that joins later, until it expires or until `%s`',
  (fault, repair, isCovered) => {
    const after = (lines: string) => isCovered(worldAfter(lines));
    expect(after(`${fault}; ${JOIN}; tick 3`)).toBe(true);
    expect(after(`check 4.state is absent; ${fault}; ${JOIN}; tick 3`)).toBe(true);
    expect(after(`${fault}; ${JOIN}; tick 10`)).toBe(false);
    expect(after(`${fault}; tick 10; ${JOIN}; tick 3`)).toBe(false);
    expect(after(`${fault}; ${repair}; ${JOIN}; tick 3`)).toBe(false);
  },
);

test.each([
  ['isolate 2; partition 1 for 3; add 3; tick 4', [2]],
  ['isolate 2 for 3; isolate 2 for 9; tick 4; add 3; tick 1', [2]],
  ['isolate 2 for 3; isolate 2 for 9; tick 4; add 3; tick 6', []],
  ['isolate 2 for 3; add 3; cut 2 <-> 3; tick 4', [2]],
  ['isolate 2; partition 1 for 3; heal; tick 4; add 3', []],
  ['isolate 1 2; heal 1; add 3', [2]],
  ['partition all | 2; add 3', [2]],
  ['cut {0 1} <-> 2; add 3', []],
])('after `%s`, n3 is cut off from %j', (lines, peers) => {
  const { network } = worldAfter(lines);
  expect([0, 1, 2].filter((id) => network.isCut(3, id))).toEqual(peers);
});

test('the trace shows the links that an earlier `isolate` cuts for a newly added node', () => {
  const { trace = [] } = run(text('isolate 2; add 3'), { trace: true });
  expect(trace.map(({ change }) => change)).toContainEqual({
    kind: 'fault',
    code: 'cut n3 <-> n2',
  });
});

test.each([
  ['compact 0', 3],
  ['compact 0 to 4', 4],
])('with `snapshot.keep` at 2, `%s` drops %i of 5 entries', (line, dropped) => {
  const lines = `client a b c d; tick until 0 has applied d; set snapshot.keep to 2; ${line}`;
  const { snapshot, log } = worldAfter(lines).nodes[0].core!;
  expect([snapshot?.index, log.baseIndex]).toEqual([5, dropped]);
});

test.each(['no host help', 'set network.latency to 2'])(
  '`%s` has the same effect above `cluster of` as below it',
  (line) => {
    const { hash } = run(`cluster of 3\n${line}\nelect 0`);
    expect(run(`test "a"\n${line}\ncluster of 3\nelect 0`).hash).toBe(hash);
    const { tests } = parse(`cluster of 3\ntest "b"\n${line}\ncluster of 3`);
    expect(tests.map(({ statements }) => statements.length)).toEqual([0, 1]);
  },
);

test('`crash` above `cluster of` gets one error, which says where the cluster begins', () => {
  expect(problems('test "a"\ncrash 0\ncluster of 3')).toEqual([
    expect.stringContaining('in line 3'),
  ]);
});
