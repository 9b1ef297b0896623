// `npm run bench -- faults`: compares random runs as in a fuzz session with the minimal Raft under random
// faults, or with an earlier commit, in turns.

import { parseArgs } from 'node:util';
import { BASE_V8_FLAGS } from '../../apps/system/workers/v8-flags.ts';
import { type Measurement, sumOf, undisturbed } from './measurement.ts';
import { compile, inTurns, outputOf, runBench, wholeNumber } from './processes.ts';
import { ratioText, spreadOf, table, thousands, undisturbedRate } from './report.ts';
import type { FaultRunMeasurement, FaultRunStages } from './fault-runs.ts';

const HELP = `npm run bench -- faults [options]
  --rounds N      measurements per contender (default 5)
  --runs N        random runs of 2,000 ticks per measurement (default 100)
  --warm-up N     random runs before them, which are not timed (default 400)
  --against REV   also measure the code of this commit
  --json          one JSON object a contender instead of the report`;

/** Ticks per second. */
interface Rates {
  readonly contender: string;
  readonly undisturbed: number;
  /** By round. For random runs, per second of processor time, which includes the compiler's. */
  readonly overall: readonly number[];
}

function main(): void {
  const { values } = parseArgs({
    options: {
      rounds: { type: 'string', default: '5' },
      runs: { type: 'string', default: '100' },
      'warm-up': { type: 'string', default: '400' },
      against: { type: 'string' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return console.log(HELP);
  const { against } = values;
  const rounds = wholeNumber('--rounds', values.rounds);
  const sizes = [
    wholeNumber('--runs', values.runs),
    wholeNumber('--warm-up', values['warm-up']),
  ].map(String);
  const commands = [
    [compile('sketch'), '100000', '30000', 'faults', 'checked'],
    [...BASE_V8_FLAGS, compile('fault-runs'), ...sizes],
    ...(against === undefined
      ? []
      : [[...flagsAt(against), compile('fault-runs', against), ...sizes]]),
  ];
  const [sketch, ours, earlier] = inTurns(commands, rounds, (words): unknown =>
    JSON.parse(outputOf(process.execPath, ['--expose-gc', ...words])),
  ) as [Measurement[], FaultRunMeasurement[], FaultRunMeasurement[]?];
  const all: Rates[] = [
    ratesOf('whitewater, all checks', ours),
    ...(earlier === undefined ? [] : [ratesOf(`at ${against ?? ''}`, earlier)]),
    {
      contender: 'bare sketch, with checks',
      undisturbed: undisturbedRate(sketch),
      overall: sketch.map(({ ticks, seconds }) => ticks / seconds),
    },
  ];
  if (values.json) for (const rates of all) console.log(JSON.stringify(rates));
  else console.log([...comparison(all), '', ...details(ours)].join('\n'));
}

/** Each commit is measured as its fuzz sessions run, and the early ones set no flags. */
function flagsAt(revision: string): readonly string[] {
  const places = ['apps/system', 'system', 'cli'].map((folder) => `${folder}/workers/v8-flags.ts`);
  return outputOf('git', ['ls-tree', revision, ...places]) === '' ? [] : BASE_V8_FLAGS;
}

/** Runs differ tenfold, so each is compared only with itself in the other rounds. */
function ratesOf(contender: string, rounds: readonly FaultRunMeasurement[]): Rates {
  const [first] = rounds;
  const times = first.seconds.map((_, run) =>
    undisturbed(rounds.map(({ seconds }) => seconds[run])),
  );
  const overall = rounds.map(({ ticks, stages }) => ticks / stages.ticks);
  return { contender, undisturbed: first.ticks / sumOf(times), overall };
}

function comparison(all: readonly Rates[]): string[] {
  const [ours] = all;
  return [
    `${ours.overall.length} rounds; node ${process.version}`,
    'ticks per second; a ratio says how many times as fast the first row is',
    '',
    ...table([
      ['', 'undisturbed', 'ratio', 'overall', 'ratio (min..max)'],
      ...all.map((rates) => [
        rates.contender,
        thousands(rates.undisturbed),
        (ours.undisturbed / rates.undisturbed).toFixed(2),
        thousands(spreadOf(rates.overall).median),
        ratioText(spreadOf(rates.overall.map((rate, round) => ours.overall[round] / rate))),
      ]),
    ]),
  ];
}

function details(rounds: readonly FaultRunMeasurement[]): string[] {
  const median = (of: (round: FaultRunMeasurement) => number): number =>
    spreadOf(rounds.map(of)).median;
  const stage = (name: keyof FaultRunStages): string =>
    `${median(({ stages, runs }) => (1000 * stages[name]) / runs).toFixed(2)} ms`;
  const memory = (at: 0 | 1): string =>
    `${(median(({ heap }) => heap[at]) / 2 ** 20).toFixed(1)} MB`;
  return [
    `a run of 2,000 ticks has ${rounds[0].eventsPerTick.toFixed(1)} events a tick`,
    `set-up ${stage('setUp')}, ticks ${stage('ticks')}, isolated quorum ${stage('alone')}, convergence ${stage('convergence')}, clients ${stage('clients')}`,
    `live memory: ${memory(0)} after the runs, ${memory(1)} after as many more`,
  ];
}

runBench(main);
