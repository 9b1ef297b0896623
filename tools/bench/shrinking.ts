// `npm run bench -- shrinking`: what shrinking and explaining add to a fuzz session, and how good its scenarios are.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { loadEngine, type Engine } from '../../apps/engine/load.ts';
import { countStatements } from '../../apps/bugs/failures/statements.ts';
import { bugKeyOf } from '../../sim/index.ts';
import { sumOf } from './measurement.ts';
import { built, progress, root, UsageError, wholeNumber } from './processes.ts';
import { table } from './report.ts';

const HELP = `npm run bench -- shrinking [options] [ADAPTER …]
  ADAPTER       one in adapters/bin (default: etcd-3.7.0 raft-rs-0.7.0 hashicorp-1.8.0)
  --runs N      runs of a session (default 1000)
  --seeds A,B   a session for each (default 1,2)
  --jobs N      threads of a session (default 1)`;

const ADAPTERS = ['etcd-3.7.0', 'raft-rs-0.7.0', 'hashicorp-1.8.0'];
const UNSEEN_SEEDS = Array.from({ length: 20 }, (_, at) => String(101 + at));
const HITS_MIN = 16;
const STATEMENTS_MAX = 25;

interface Times {
  readonly wall: number;
  /** With that of the adapter. */
  readonly cpu: number;
}

interface Scenario {
  readonly statements: number;
  readonly isReliable: boolean;
  readonly hasSeed: boolean;
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: '1000' },
      seeds: { type: 'string', default: '1,2' },
      jobs: { type: 'string', default: '1' },
      help: { type: 'boolean' },
    },
  });
  if (values.help === true) return console.log(HELP);
  const runs = wholeNumber('--runs', values.runs);
  const jobs = wholeNumber('--jobs', values.jobs);
  const adapters = (positionals.length > 0 ? positionals : ADAPTERS).map(programOf);
  const rows: string[][] = [];
  const all: Scenario[] = [];
  for (const { name, adapter } of adapters) {
    for (const seed of values.seeds.split(',')) {
      progress(`bench: ${name}, seed ${seed}`);
      const out = join(built, 'shrinking', `${name}-${rows.length + 1}`);
      const words = ['--adapter', adapter, '--seed', seed, '-n', `${runs}`, '-j', `${jobs}`];
      const search = timedSession([...words, '--no-shrink', '--no-cause'], out);
      const whole = timedSession(words, out);
      const scenarios = await scenariosIn(out, adapter);
      all.push(...scenarios);
      rows.push([`${name}, seed ${seed}`, ...timeCells(search, whole), ...sizeCells(scenarios)]);
      progress(`bench: ${rows.at(-1)?.join(', ') ?? ''}`);
      progress(`bench: statements ${scenarios.map(({ statements }) => statements).join(' ')}`);
    }
  }
  const times = ['search', 'default', 'ratio', 'CPU ratio'];
  const sizes = ['scenarios', 'median', `≤ ${STATEMENTS_MAX}`, 'reliable', 'with seed'];
  const total = ['all', ...times.map(() => ''), ...sizeCells(all)];
  console.log(table([['', ...times, ...sizes], ...rows, total]).join('\n'));
}

function programOf(name: string): { name: string; adapter: string } {
  const adapter = join('adapters/bin', name);
  if (!existsSync(join(root, adapter)))
    throw new UsageError(`there is no ${adapter}; type \`npm run adapters\``);
  return { name, adapter };
}

/** The shell's `times` counts every process that was waited for, which Node cannot. The report stays in `out`. */
function timedSession(words: readonly string[], out: string): Times {
  rmSync(out, { recursive: true, force: true });
  mkdirSync(out, { recursive: true });
  const fuzz = [process.execPath, 'bin/whitewater.js', 'fuzz', '--out', out, ...words];
  const script = '"$@" >"$0"; status=$?; times; exit $status';
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(
    'sh',
    ['-c', script, join(out, 'report.txt'), ...fuzz],
    {
      cwd: root,
      encoding: 'utf8',
      maxBuffer: Infinity,
    },
  );
  const wall = (performance.now() - start) / 1000;
  if (status !== 0 && status !== 1)
    throw new Error(`fuzz exited with ${String(status)}: ${stderr}`);
  const parts = [...stdout.matchAll(/(\d+)m\s*([\d.]+)s/g)];
  return { wall, cpu: sumOf(parts.map(([, min, sec]) => 60 * Number(min) + Number(sec))) };
}

/** One for each bug: its shrunk scenario, or else its recorded run. */
async function scenariosIn(out: string, adapter: string): Promise<Scenario[]> {
  const names = readdirSync(out).filter((name) => name.endsWith('.raft'));
  const texts = names
    .filter((name) => !name.endsWith('.plan.raft') || !names.includes(name.replace('.plan', '')))
    .map((name) => readFileSync(join(out, name), 'utf8'));
  using engine = await loadEngine({ adapter }, root);
  return texts.map((text) => {
    const bug = bugOf(engine, text, '1');
    const seedless = text.replace(/^seed .*\n/m, '');
    const hits = UNSEEN_SEEDS.filter((seed) => bugOf(engine, seedless, seed) === bug);
    const isReliable = bug !== undefined && hits.length >= HITS_MIN;
    return { statements: countStatements(text), isReliable, hasSeed: seedless !== text };
  });
}

function bugOf(engine: Engine, text: string, seed: string): string | undefined {
  const test = engine.parseFile('scenario.raft', text).tests.at(0);
  if (test === undefined) throw new Error(`a saved scenario does not parse:\n${text}`);
  const run = engine.runner.start(test, { seed });
  while (!run.advance(1_000)) continue;
  const finding = run.result().failure?.finding;
  return finding && bugKeyOf(finding);
}

function timeCells(search: Times, whole: Times): string[] {
  const ratios = [whole.wall / search.wall, whole.cpu / search.cpu];
  const seconds = [search, whole].map(({ wall }) => `${wall.toFixed(1)} s`);
  return [...seconds, ...ratios.map((ratio) => ratio.toFixed(2))];
}

function sizeCells(scenarios: readonly Scenario[]): string[] {
  const sizes = scenarios.map(({ statements }) => statements).sort((a, b) => a - b);
  const count = (counts: (scenario: Scenario) => boolean): string =>
    `${scenarios.filter(counts).length}`;
  return [
    `${sizes.length}`,
    `${sizes.at(sizes.length >> 1) ?? ''}`,
    count(({ statements }) => statements <= STATEMENTS_MAX),
    count(({ isReliable }) => isReliable),
    count(({ hasSeed }) => hasSeed),
  ];
}

main().catch((error: unknown) => {
  progress(`bench: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
});
