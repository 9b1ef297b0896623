// The scenarios and programs that the benchmark of the interfaces runs. Each follows from a seed,
// and grows in one dimension.

import seedrandom from 'seedrandom';

/** Returns a whole number from 0 that is below `count`. */
type Draw = (count: number) => number;

const ROUND_LINES = 10;

/** A passing test on five nodes. Its clients write a few keys while one node at a time is away. */
export function longTest(lines: number, seed: string): string {
  const below = drawsOf(seed);
  return testOf('cluster of 5', lines / ROUND_LINES, (round) => {
    const key = `k${below(5)}`;
    return [
      ...outage(below),
      `client 1 writes ${key} = ${round}`,
      'tick until client 1 is answered',
      `client 2 reads ${key} expecting ${round}`,
      'tick until client 2 is answered',
      `client 3 sends c${round}`,
      `eventually all has committed c${round}`,
      `check leader.stateMachine.${key} is ${round}`,
    ];
  });
}

/** Like `longTest`, but its last line fails. */
export function failingTest(lines: number, seed: string): string {
  return `${longTest(lines, seed)}check leader.stateMachine.k0 is 999999999\n`;
}

/** The same hundred lines for any number of nodes. */
export function wideTest(nodes: number, seed: string): string {
  return longTest(10 * ROUND_LINES, seed).replace('cluster of 5', `cluster of ${nodes}`);
}

/** Each write has a new key, and the nodes take snapshots. */
export function largeStateTest(keys: number, seed: string): string {
  const below = drawsOf(seed);
  return testOf('cluster of 3\nset snapshot.every to 200', keys, (round) => [
    `client 1 writes k${round} = ${below(1e9)}`,
    'tick until client 1 is answered',
  ]);
}

/** Like `longTest`, for the locks of `init service`. */
export function serviceTest(lines: number, seed: string): string {
  const below = drawsOf(seed);
  return testOf('needs service "Locks"\ncluster of 5', lines / ROUND_LINES, (round) => {
    const lock = `k${below(5)}`;
    return [
      ...outage(below),
      `client 1 sends "acquire ${lock} ${round}"`,
      'tick until client 1 is answered',
      `client 2 reads "${lock}" expecting "${round + 1}"`,
      'tick until client 2 is answered',
      `client 3 sends "release ${lock} ${round + 1}"`,
      'tick until client 3 is answered',
      'check client 3 got ""',
    ];
  });
}

/** Each command takes a new lock of `init service`, and none is released. */
export function largeServiceTest(locks: number, seed: string): string {
  const below = drawsOf(seed);
  return testOf('needs service "Locks"\ncluster of 3', locks, (round) => [
    `client 1 sends "acquire k${round} ${below(1e6)}"`,
    'tick until client 1 is answered',
  ]);
}

/** The work of `longTest` as calls of the API, one for each line. */
export function longProgram(calls: number, seed: string): string {
  return `import { createCluster } from 'whitewater';
const cluster = createCluster({ nodes: 5, seed: ${JSON.stringify(seed)} });
for (let round = 0; round < ${calls / ROUND_LINES}; round++) {
  const key = 'k' + (round % 5);
  cluster.crash(round % 5);
  cluster.tick(15);
  cluster.restart(round % 5);
  cluster.client(1).write(key, round).wait();
  if (cluster.client(2).read(key).value() !== String(round)) throw new Error('a wrong read');
  cluster.client(3).send('c' + round);
  cluster.tickUntil('all has committed c' + round);
  cluster.check('leader.stateMachine.' + key + ' is ' + round);
}
cluster.expectConverges();
`;
}

function outage(below: Draw): string[] {
  const node = below(5);
  const wait = `tick ${5 + below(20)}`;
  return below(2) === 0
    ? [`crash ${node}`, wait, `restart ${node}`]
    : [`isolate ${node}`, wait, 'heal'];
}

function testOf(setup: string, rounds: number, round: (number: number) => string[]): string {
  const body = Array.from({ length: Math.ceil(rounds) }, (_, number) => round(number)).flat();
  return ['test "generated"', setup, 'tick until one leader', ...body, ''].join('\n');
}

function drawsOf(seed: string): Draw {
  const random = seedrandom.alea(seed);
  return (count) => Math.floor(random() * count);
}
