// `npm run designs`: each legal design must pass `check-adapter`, random runs and the suite.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command, InvalidArgumentError } from '@commander-js/extra-typings';
import { grouped } from '../../sim/index.ts';
import type { Answerer } from './raft/index.ts';
import { createDesign, DESIGNS, SMALL_RAFTS, switchesIn, VARIANTS } from './designs.ts';
import { reachOf } from './reach.ts';
import { failureLine, inSuite, runSuite, suiteTests } from './suite.ts';
import { slowTemplate, TEMPLATES } from './template.ts';
import { failedConformanceChecks, randomRun, type Trial } from './trial.ts';

const command = new Command('npm run designs --')
  .description('Tests correct implementations of Raft with unusual designs. All of them must pass.')
  .argument('[designs...]', 'such as rpc, like-openraft or rpc+chunks; by default all', known)
  .option('--runs <n>', 'how many random runs to make of each design', natural, 1000)
  .option('--first <n>', 'the number of the first run', natural, 1)
  .option('--out <folder>', 'where to save runs that fail', 'whitewater-out/designs')
  .option(
    '--suite [pattern]',
    'run the suite instead, or its files that match; --first is the seed',
  )
  .option('--cases', 'run the suite, which must reach each case of the protocol')
  .parse();
const { runs, first, out, cases, suite = cases } = command.opts();
const chosen =
  command.args.length > 0
    ? command.args
    : cases
      ? [...SMALL_RAFTS.keys()]
      : [...DESIGNS, ...TEMPLATES.keys()];

const templates = new Map<string, () => Answerer>();
for (const [name, batch] of TEMPLATES) {
  if (!chosen.includes(name)) continue;
  if (cases) command.error(`${name} has no list of the cases that it can reach; use --suite`);
  templates.set(
    name,
    await slowTemplate('adapters/javascript', `.whitewater/designs/${name}`, batch),
  );
}

const tests = suite === undefined ? [] : suiteTests(new RegExp(suite === true ? '' : suite));
if (suite !== undefined && tests.length === 0)
  command.error(`no file of the suite matches ${suite}`);

const failed = chosen.filter((design) =>
  suite === undefined ? !passes(design, runsOf(design)) : !passesSuite(design),
);
const { user, system } = process.cpuUsage();
const seconds = Math.round((user + system) / 1e6);
console.log(`${chosen.length - failed.length} of ${chosen.length} pass, CPU time: ${seconds} s`);
process.exitCode = failed.length === 0 ? 0 : 1;

/** Unless they are named, the variants of one design share its runs. */
function runsOf(design: string): number {
  const variants = Object.values(VARIANTS).find((all) => all.some((one) => one === design));
  return command.args.length > 0 ? runs : Math.ceil(runs / (variants?.length ?? 1));
}

function passes(design: string, count: number): boolean {
  const create = creatorOf(design);
  const adapter = adapterOf(design);
  const failedChecks = failedConformanceChecks(create);
  for (const failure of failedChecks) report(`${design}, ${failure}`, `check-adapter ${adapter}`);
  let passed = 0;
  let excused = 0;
  for (let number = first; number < first + count; number++) {
    const trial = randomRun(create, `${design}-${number}`);
    const { verdict, failure, skipped, seed, gaps = [] } = trial.result;
    if (verdict === 'passed') passed += 1;
    else if (skipped !== undefined && gaps.some(({ code }) => code === 'test/former-sole-voter')) {
      excused += 1;
      console.log(`${seed} skipped: ${skipped.reason}`);
    } else {
      const why = failure?.message ?? skipped?.reason ?? '';
      report(`${seed} ${verdict}: ${why}`, `run ${save(trial)} --adapter ${adapter}`);
    }
  }
  console.log(`${design}: ${grouped(passed)} of ${grouped(count)} runs pass`);
  return failedChecks.length === 0 && passed + excused === count;
}

function passesSuite(design: string): boolean {
  const results = runSuite(creatorOf(design), tests.map(inSuite), `${first}`, cases);
  for (const result of results) {
    const [{ file, line }, failure] = [result, failureLine(result)];
    if (failure === undefined) continue;
    report(
      `${design}, ${failure}`,
      `run ${file}:${line} --seed ${first} --adapter ${adapterOf(design)}`,
    );
  }
  const ran = results.filter(({ verdict }) => verdict !== 'skipped').length;
  const passed = results.filter(({ verdict }) => verdict === 'passed').length;
  console.log(`${design}: ${passed} of ${ran} tests pass, ${tests.length - ran} skipped`);
  if (cases === undefined) return passed === ran;
  const { reached, explained, problems } = reachOf(design, results);
  for (const problem of problems) console.log(`✗ ${design}, ${problem}`);
  console.log(`${design}: ${reached} cases reached, and ${explained} that it cannot reach`);
  return passed === ran && problems.length === 0;
}

function creatorOf(design: string): () => Answerer {
  return templates.get(design) ?? (() => createDesign(design));
}

function adapterOf(design: string): string {
  if (TEMPLATES.has(design)) return `"node .whitewater/designs/${design}/main.mjs"`;
  return `"node .whitewater/designs/adapter.js ${design}"`;
}

function save({ run }: Trial): string {
  const file = join(out, `${run.spec.seed}.raft`);
  mkdirSync(out, { recursive: true });
  writeFileSync(file, run.planText());
  return file;
}

function report(message: string, words: string): void {
  console.log(`✗ ${message}\n  reproduce  node bin/whitewater.js ${words}`);
}

function known(design: string): string {
  try {
    if (!TEMPLATES.has(design)) switchesIn(design);
    return design;
  } catch (error) {
    throw error instanceof RangeError ? new InvalidArgumentError(error.message) : error;
  }
}

function natural(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Use a whole number.');
  return Number(text);
}
