// Clusters with unusual but valid settings: extremes of every option and combinations of them, for
// all nodes or for one, from the start or during a run.

import { RANDOM_PROFILES } from '../../dsl/index.ts';
import { type Dice, type ProfileOverrides, streamsOf } from '../../fuzz/index.ts';

/** A scenario that a correct implementation must pass, and the clients of its `run random`. */
export interface OddScenario {
  readonly text: string;
  readonly overrides: ProfileOverrides;
}

/** For one request. */
const RETRIES_MAX = 2_000;

/** Draws the scenario with this number: settings, a few statements, and usually random faults. */
export function oddScenario(number: number): OddScenario {
  const dice = streamsOf(`${number}`, 'odd settings')('scenario');
  const size = dice.chance(4) ? dice.between(8, 15) : dice.pick([1, 2, 3, 3, 3, 3, 4, 5, 5, 7]);
  const density = dice.pick([10, 25, 50]);
  const some = (settings: Settings): [string, string][] =>
    Object.entries(settings)
      .filter(() => dice.chance(density))
      .map(([name, values]) => [name, `${dice.pick(values)}`]);
  const settings = new Map(some(WORLD_SETTINGS));
  if (dice.chance(1))
    settings.set(dice.pick(['network.latency', 'disk.latency']), dice.pick(LONG_LATENCIES));
  // Each retry may append an entry, and a slow cluster would take minutes to work off those of several clients.
  if (Number(settings.get('client.timeout')) / Number(settings.get('client.retry')) > RETRIES_MAX)
    settings.delete('client.retry');
  const options = new Map([...drawTiming(dice, settings), ...some(NODE_SETTINGS)]);
  if (options.get('checkQuorum') === 'off') options.delete('leaseReads');
  if (dice.chance(15)) options.set('sessions', `${dice.pick([1, 2, 5])}`);
  const start = dice.pick(['', '', '', 'logs', 'learners']);
  if (start === 'logs') options.set('logs', drawLogs(dice, size));
  if (start === 'learners') options.set(`${dice.pick([1, 2, 5])}`, 'learners');
  const families = dice.pick([[CLIENTS], [CLIENTS, FAULTS], [CLIENTS, FAULTS, OPERATORS]]);
  const isRandom = dice.chance(70);
  const length = isRandom ? dice.between(0, 3) : dice.between(1, 12);
  const lines = [
    'plan',
    `seed ${number}`,
    `cluster of ${size} with ${[...options].map((option) => option.join(' ')).join(', ')}`,
    ...[...settings].map(([name, value]) => `set ${name} to ${value}`),
    ...Array.from({ length }, () => drawStep(dice, families, size)),
  ];
  if (isRandom) {
    const profile = dice.chance(50) ? 'everything' : dice.pick(RANDOM_PROFILES);
    lines.push(`run random ${dice.pick([10, 20, 40, 80, 200])} ticks with ${profile}`);
  }
  return { text: `${lines.join('\n')}\n`, overrides: { clients: dice.pick([1, 3, 6, 12]) } };
}

/** Most timeouts leave time for an election, often only just, so that liveness is checked. */
function drawTiming(dice: Dice, settings: ReadonlyMap<string, string>): [string, string][] {
  const longest = (range: string): number => Number(range.split('..').at(-1));
  const trip =
    longest(settings.get('network.latency') ?? '1') + longest(settings.get('disk.latency') ?? '0');
  const least = dice.chance(15)
    ? dice.pick(TIMEOUTS)
    : Math.max(2, 2 * trip + dice.pick([1, 2, 4, 8, 8, 2 * trip, 30]));
  const heartbeat = dice.pick([1, 2, 2, least >> 2, least >> 1, least - 1]);
  return [
    ['electionTimeout', drawTimeout(dice, least)],
    ['heartbeat', `${Math.max(1, least >> 5, Math.min(least - 1, heartbeat))}`],
  ];
}

function drawTimeout(dice: Dice, least: number): string {
  return `${least}..${least + dice.pick([0, 1, 2, least >> 1, least, least, least, 5 * least])}`;
}

function drawStep(dice: Dice, families: readonly (readonly string[])[], size: number): string {
  if (dice.chance(25)) return `tick ${dice.pick([1, 3, 20, 60, 200])}`;
  if (dice.chance(15)) return drawChange(dice, size);
  return dice
    .pick(dice.pick(families))
    .replaceAll('NODE', () => `${dice.between(0, size - 1)}`)
    .replaceAll('NEW', () => `${size + dice.between(0, 1)}`)
    .replaceAll('KEY', () => `k${dice.between(1, 9)}`)
    .replaceAll('TEXT', () => 'v'.repeat(dice.pick([1, 1, 30, 30, 300, 1500])));
}

/** A setting that changes during a run. */
function drawChange(dice: Dice, size: number): string {
  if (dice.chance(40)) {
    const [name, values] = dice.pick(Object.entries(WORLD_SETTINGS));
    return `set ${name} to ${dice.pick(values)}`;
  }
  const node = dice.chance(50) ? 'all' : `${dice.between(0, size - 1)}`;
  const timers = [
    `leaderTimeout to ${dice.pick([0, 1, 1000])}`,
    `electionTimeout to ${drawTimeout(dice, dice.pick(TIMEOUTS))}`,
    `heartbeat to ${dice.pick([1, 4, 9])}`,
  ];
  if (dice.chance(40)) return `set ${node}.${dice.pick(timers)}`;
  const [name, values] = dice.pick(Object.entries(NODE_SETTINGS));
  return `set ${node}.${name} to ${dice.pick(values)}`;
}

function drawLogs(dice: Dice, size: number): string {
  return Array.from({ length: size }, () => {
    const length = dice.pick([0, 1, 20, 100]);
    const isSteep = dice.chance(50);
    return `[${Array.from({ length }, (_, offset) => (isSteep ? offset + 1 : 1)).join(' ')}]`;
  }).join(' ');
}

/** The values to draw from, by the name of their setting. */
type Settings = Readonly<Record<string, readonly (string | number)[]>>;

const TIMEOUTS = [10, 10, 10, 2, 3, 5, 30, 150];
/** Drawn rarely, because their runs take long. */
const LONG_LATENCIES = ['60', '1..100', '150', '300'];
const LATENCIES = ['0', '0', '1', '1', '2', '3', '5', '0..2', '1..3', '1..9', '20'];

const NODE_SETTINGS: Settings = {
  batch: [1, 2, 1000],
  batchSize: [1, 10, 100, 2000, 50_000],
  window: [1, 2, 100],
  preVote: ['on', 'off'],
  leaseReads: ['on'],
  checkQuorum: ['on', 'off'],
  noop: ['on', 'off'],
  joint: ['on', 'off'],
  leaseDrift: [0, 50, 99],
  maxLeaderTicks: [0, 1, 2, 3, 5, 8, 13, 20, 50, 300],
  snapshotChunk: [1, 2, 7, 30, 50_000],
};

const WORLD_SETTINGS: Settings = {
  'network.latency': LATENCIES,
  'network.queue': [1, 2, 5, 30],
  'disk.latency': LATENCIES,
  'client.timeout': [1, 2, 10, 50, 5000],
  'client.retry': [1, 2, 5, 100, 1000],
  'snapshot.every': [1, 1, 2, 5],
  'snapshot.keep': [1, 10],
};

const CLIENTS = [
  'client 1 writes KEY = TEXT',
  'client 2 writes KEY = TEXT',
  'client a b c d e f g h',
  'client 3 reads KEY from NODE',
  'repeat 30 times\nclient 4 writes KEY = TEXT\nend\nsettle',
  'settle',
];

const FAULTS = [
  'crash NODE',
  'restart all',
  'isolate NODE',
  'heal',
  'pause NODE',
  'resume all',
  'lose 30%',
  'disk NODE slow 1..300',
  'disk NODE full',
  'clock NODE runs 30%',
  'clock NODE runs 300%',
  'clock NODE stops 500',
  'hold all',
  'delay 100..600',
  'check all recover alone',
];

const OPERATORS = [
  'add NEW',
  'add NEW then promote',
  'add NEW as learner',
  'remove NODE',
  'demote NODE',
  'promote NODE',
  'attach NEW to NODE',
  'transfer leadership to NODE',
  'snapshot NODE',
];
