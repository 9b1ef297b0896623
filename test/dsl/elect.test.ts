// `elect`, and golden lines, on the core and on other designs.

import { expect, test } from 'vitest';
import { parseFile, runTest, type TestResult, TestRun } from '../../dsl/index.ts';
import { createCluster, runScenario } from '../../index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign, DESIGNS } from '../../tools/designs/designs.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const SEEDS = Array.from({ length: Number(process.env.ELECT_SEEDS ?? 1) }, (_, at) => `${at + 1}`);
const testOf = (lines: string) => parseFile('a', lines.replaceAll('; ', '\n')).tests[0];

function run(lines: string, design?: string, seed = '1'): TestResult {
  const raft =
    design === undefined ? undefined : new Adapter(() => connectionTo(() => createDesign(design)));
  return runTest(testOf(lines), { raft, seed });
}

/** A first leader, a takeover with a request under way, and one by a node that is behind. */
const TURNS =
  'elect 1; check 1.state is leader; client a; tick 2; elect 0; check 0.state is leader; ' +
  'crash 2; client b; tick until 0 has committed b; restart 2; elect 2; tick 40; check 2.state is leader';

slow.test.each([...sampleOf(DESIGNS, 4), 'no-timers+always-pre-vote+always-check-quorum'])(
  '`elect` makes each node the leader in turn on the design %s',
  (design) => {
    for (const seed of SEEDS) {
      const { verdict, failure } = run(`cluster of 3; ${TURNS}`, design, seed);
      expect([verdict, failure?.message], `seed ${seed}`).toEqual(['passed', undefined]);
    }
  },
);

test.each([
  '3 with leases on',
  '9 with preVote off',
  '4 with preVote off, checkQuorum off',
  '3 with preVote off, electionTimeout 10..10',
  '3 with checkQuorum off, 1 learners',
  '5; set disk.latency to 0..2; set network.latency to 1..2',
])(
  '`elect` makes each node the leader in turn, without disabling a check: cluster of %s',
  (cluster) => {
    for (const seed of SEEDS) {
      const { verdict, notes, gaps = [] } = run(`cluster of ${cluster}; ${TURNS}`, undefined, seed);
      expect([verdict, notes, gaps], `seed ${seed}`).toEqual(['passed', [], []]);
    }
  },
);

test.each([
  '3; crash 0; elect 0',
  '3 with 1 learners; elect 3',
  '3; crash 1; pause 2; elect 0',
  '3; isolate 0; elect 0',
  '3 with logs [1] [1 1] [1 1]; elect 0',
  '3; elect 0 within 2',
])('a failed `elect` says why the node cannot win: cluster of %s', (lines) => {
  const { failure } = run(`cluster of ${lines}`);
  expect([failure?.message, ...(failure?.why ?? [])].join('; ')).toMatchSnapshot();
});

test('`elect` removes its temporary message filters, and keeps those of the scenario', () => {
  const running = new TestRun(testOf('cluster of 3; drop all from 1 to 2; elect 0'), {
    open: true,
  });
  while (!running.advance(100)) continue;
  expect(running.scope.world.network.rules).toMatchObject([{ filter: { from: [1], to: [2] } }]);
});

test('copying a run at every tick of `elect` does not change its hash', () => {
  const lines = `no convergence; cluster of 3 with preVote off; ${TURNS}`;
  let running = new TestRun(testOf(lines));
  while (!running.advance(1)) running = running.copy();
  expect(running.hash).toBe(run(lines).hash);
});

test('a cluster of the API stays usable after a failed `elect`, and its saved scenario has the same hash', () => {
  const cluster = createCluster();
  cluster.isolate(0);
  expect(() => cluster.elect(0, { within: 50 })).toThrowErrorMatchingSnapshot();
  cluster.elect(1);
  cluster.check('1.state is leader');
  expect(runScenario(cluster.scenario()).tests[0].hash).toBe(cluster.hash);
});

test.each([
  ['', 'paper', 'failed'],
  [' for core', 'paper', 'passed'],
  [' for core', undefined, 'failed'],
])(
  'wrong expected output of `show state%s` on the design %s gives the verdict %s',
  (ending, design, verdict) => {
    expect(run(`seed 1; cluster of 3; show state${ending}; > nonsense`, design).verdict).toBe(
      verdict,
    );
  },
);
