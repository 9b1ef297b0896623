// When simulated clients send their requests, and when they give up.

import { expect, test } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { createCluster, runScenario } from '../../index.ts';

const resultsOf = (lines: string) => runScenario(lines.replaceAll('; ', '\n')).tests;

const BUSY = 'cluster of 3; elect 0; tick until all follow 0';
const SEEDS = 'for $s in 1 2 3 4 5 6 7 8 9 10; seed $s';

test.each([20, 21, 22, 23])('busy clients mostly have an open entry after %i ticks', (ticks) => {
  const lines = `${SEEDS}; ${BUSY}; keep 6 clients busy; tick ${ticks}; check 0.lastIndex > 0.commitIndex`;
  const open = resultsOf(lines).filter(({ verdict }) => verdict === 'passed');
  expect(open.length).toBeGreaterThanOrEqual(7);
});

test('busy clients are out of step again after they have all waited for one leader', () => {
  const cluster = createCluster({ nodes: 3 });
  cluster.do('elect 0\nkeep 4 clients busy\ntick 10\npause 0 1 2\ntick 8\nresume 0 1 2\ntick 12');
  const growth = Array.from({ length: 20 }, () => {
    const before = cluster.node(0).lastIndex;
    cluster.tick();
    return cluster.node(0).lastIndex - before;
  });
  expect(Math.max(...growth)).toBe(1);
});

test('a stored run of edition 2.0 keeps its busy clients in step', () => {
  const lines = `edition 2.0; ${SEEDS}; ${BUSY}; keep 3 clients busy; tick 20; check 0.lastIndex = 0.commitIndex`;
  expect(resultsOf(lines).map(({ verdict }) => verdict)).toEqual(Array(10).fill('passed'));
});

test.each([false, true])('a queued request gets its whole timeout, with `Host`: %s', (usesHost) => {
  const writes = 'repeat 20 times; client 1 writes x = 1; end';
  const lines = `cluster of 3; set client.timeout to 30; elect 0; ${writes}; eventually client 1 is answered`;
  const [parsed] = parseFile('a.raft', lines.replaceAll('; ', '\n')).tests;
  const run = new TestRun(parsed, usesHost ? { host: 'shipped' } : {});
  while (!run.advance(1000));
  expect(run.result().verdict).toBe('passed');
});

test('a request that is sent still times out', () => {
  const lines =
    'cluster of 3; set client.timeout to 30; crash all; allow error timed-out: client 1 writes x = 1; client 1 writes x = 2; tick 45; check client 1 is waiting; tick 20; check client 1 got timed-out';
  expect(resultsOf(lines)[0].failure).toBeUndefined();
});
