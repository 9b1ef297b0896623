// `npm run bench`: compares Whitewater with other Raft implementations under the same load, as
// ratios. There are five nodes, no faults, a heartbeat and a proposal every tick, and messages are
// delivered until none are left. Each measurement is a separate process, and the contenders take
// turns, so that other load on the machine affects them all.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Measurement } from './measurement.ts';
import {
  built,
  compile,
  inTurns,
  outputOf,
  progress,
  root,
  runBench,
  wholeNumber,
} from './processes.ts';
import { renderReport, summarize } from './report.ts';

const peers = join(root, 'tools/bench/peers');

interface ContenderProcess {
  readonly name: string;
  readonly command: readonly string[];
  readonly variants: readonly string[];
}

const HELP = `npm run bench -- [replication] [options]
  --rounds N      measurements per contender (default 5)
  --ticks N       timed ticks per measurement (default 30000)
  --warm-up N     untimed ticks before each measurement (default 30000)
  --against REV   also measure the code of this commit
  --json          print one JSON object per line instead of the table`;

function main(): void {
  const { values } = parseArgs({
    options: {
      rounds: { type: 'string', default: '5' },
      ticks: { type: 'string', default: '30000' },
      'warm-up': { type: 'string', default: '30000' },
      against: { type: 'string' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return console.log(HELP);
  const rounds = wholeNumber('--rounds', values.rounds);
  const ticks = wholeNumber('--ticks', values.ticks);
  const warmUpTicks = wholeNumber('--warm-up', values['warm-up']);
  const { against } = values;
  const [ours, sketch] = [compile('whitewater'), compile('sketch')];
  const contenders = [
    script('whitewater, all checks', ours),
    ...(against === undefined ? [] : [script(`at ${against}`, compile('whitewater', against))]),
    script('whitewater, general path', ours, 'general'),
    coaty(),
    ...etcd(),
    script('bare sketch', sketch, 'steady', 'bare'),
    script('bare sketch, with checks', sketch, 'steady', 'checked'),
  ];
  const results = inTurns(contenders, rounds, (each) => runOnce(each, ticks, warmUpTicks));
  const summaries = summarize(
    contenders.map(({ name }, at) => ({ name, measurements: results[at] })),
  );
  if (values.json) for (const summary of summaries) console.log(JSON.stringify(summary));
  else console.log(renderReport(summaries, { rounds, ticks }));
}

function script(name: string, file: string, ...variants: string[]): ContenderProcess {
  return { name, command: [process.execPath, '--expose-gc', file], variants };
}

/** It is in a separate package, because only this command needs its many files. */
function coaty(): ContenderProcess {
  if (!existsSync(join(peers, 'node_modules/@coaty/consensus.raft'))) {
    progress('bench: installing the peers, once: npm ci --prefix tools/bench/peers');
    const words = ['ci', '--prefix', peers, '--ignore-scripts', '--no-audit', '--no-fund'];
    execFileSync('npm', words, { stdio: ['ignore', 2, 2], shell: process.platform === 'win32' });
  }
  compile('measurement');
  return script('@coaty/consensus.raft', join(peers, 'coaty.cjs'));
}

function etcd(): ContenderProcess[] {
  if (spawnSync('go', ['version']).status !== 0) {
    progress('bench: etcd’s raft is left out, because `go` is missing');
    return [];
  }
  const program = join(built, 'etcd');
  outputOf('go', ['build', '-C', join(peers, 'etcd'), '-buildvcs=false', '-o', program]);
  return [{ name: 'etcd raft 3.6.0, in Go', command: [program], variants: [] }];
}

function runOnce(contender: ContenderProcess, ticks: number, warmUpTicks: number): Measurement {
  const [program, ...words] = contender.command;
  const output = outputOf(program, [...words, `${ticks}`, `${warmUpTicks}`, ...contender.variants]);
  const measured = JSON.parse(output) as Measurement;
  // A cluster that commits nothing would be the fastest, so check that it did its work.
  if (Math.abs(measured.committed - measured.ticks) > measured.ticks / 100)
    throw new Error(
      `${contender.name} committed ${measured.committed} of ${measured.ticks} proposals`,
    );
  return measured;
}

runBench(main);
