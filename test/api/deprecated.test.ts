// The aliases of 0.1.0 that do more than rename. `npm run released` runs its scenarios and programs.

import { expect, test } from 'vitest';
import { createCluster, RandomRun, runScenario } from '../../index.ts';
import * as core from '../../api/public/core.ts';
import * as sim from '../../api/public/sim.ts';
import { long } from '../setup/tier.ts';

test.each(['add 0\ntick 30', 'cut 0 -> 0', 'partition 0 1 2', 'heal candidate'])(
  'only edition 0.1 continues after %j',
  (lines) => {
    const text = `cluster of 3\ntick until one leader\n${lines}`;
    expect([runScenario(text).passed, runScenario(`edition 0.1\n${text}`).passed]).toEqual([
      false,
      true,
    ]);
  },
);

test('shuffle(false) stops shuffling', () => {
  const cluster = createCluster();
  cluster.shuffle();
  expect(cluster.world.shuffle).not.toBeNull();
  cluster.shuffle(false);
  expect(cluster.world.shuffle).toBeNull();
});

test('old names draw what the new ones do', () => {
  const [old, current] = [createCluster(), createCluster()];
  old.storm(40, ['swizzles', 'Suicides']);
  current.runRandom(40, ['staggered-clogs', 'leader-crashes']);
  expect(old.hash).toBe(current.hash);
  const { spec } = new RandomRun({ seed: '1', profile: 'calm', overrides: { pace: 'script' } });
  expect(spec).toEqual({ seed: '1', profile: 'clients', overrides: { pace: 'stepwise' } });
});

long.test('nodes survive encoding throughout a random run', () => {
  const cluster = createCluster({ nodes: 5 });
  for (let round = 0; round < 20; round++) {
    cluster.runRandom(10, ['writes', 'reads', 'compactions', 'campaigns', 'transfers']);
    for (const node of cluster.world.nodes.flatMap((server) => server.core ?? [])) {
      expect(core.decodeNode(core.encodeNode(node))).toEqual(core.copyNode(node));
    }
  }
  expect(() => core.decodeNode([2, 0])).toThrow('restoreNode');
});

test('old arguments mean what they did', () => {
  expect(new core.Log([], 3, 2, 1).base).toEqual({ index: 3, term: 2, checksum: 1 });
  const { world } = createCluster();
  sim.faults.cut(world, 0, 1, true);
  expect(world.network.isCut(1, 0)).toBe(true);
  const log = new sim.TraceLog();
  log.cause = 4;
  log.record(7, { kind: 'note', node: 0, text: '' });
  expect(log.copy().events).toMatchObject([{ tick: 7, cause: 4 }]);
});

test('histories can be checked', () => {
  const cluster = createCluster();
  cluster.client(1).write('x', 5).wait();
  expect(sim.checkHistory(sim.historyOf(cluster.world))).toMatchObject({
    verdict: 'linearizable',
    operations: 1,
  });
  const effect = { client: 1, sequence: 2, response: 'a' };
  expect(sim.exactlyOnceProblem([effect], [effect])).toBeUndefined();
  expect(sim.exactlyOnceProblem([effect, effect])).toContain('twice');
  expect(sim.exactlyOnceProblem([effect], [{ ...effect, response: 'b' }])).toContain('"b"');
});

test('a member that is gone names its replacement', () => {
  expect(() => Object.assign(createCluster().world, { onLoss: null })).toThrow('world.listen');
});
