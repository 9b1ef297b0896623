// `npm run behaviours`: holds the server kits and their real runtimes to the table. See the README.

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Argument, Command, Option } from '@commander-js/extra-typings';
import { openAdapter } from '../../apps/system/adapter/command.ts';
import { NativePair } from './native.ts';
import { PROGRAMS } from './programs.ts';
import { imageOf, resetFolder } from './real-files.ts';
import { type Commands, type Program, type Row, rowsOf } from './row.ts';
import { CRASH_POINTS, type Run, simulate } from './simulated.ts';
import { kitProblem, UNAVAILABLE, unexpected } from './verdict.ts';

const command = new Command('npm run behaviours --')
  .addArgument(new Argument('[programs...]').choices([...PROGRAMS.keys()]))
  .option('--only <pattern>', 'only the rows whose id matches', '')
  .addOption(new Option('--side <side>', 'only one side').choices(['kit', 'native']))
  .option('--seeds <count>', 'the least number of seeds for a row', Number, CRASH_POINTS)
  .option('--trace <seed>', 'only prints the events of one seed', Number)
  .parse();
const { only, side, seeds, trace } = command.opts();

const root = process.cwd();
const scratch = mkdtempSync(join(tmpdir(), 'whitewater-rows-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

let rowCount = 0;
for (const [name, program] of PROGRAMS) {
  const rows = rowsOf(program).filter(({ id }) => new RegExp(only).test(id));
  if (rows.length === 0 || (command.args.length > 0 && !command.args.includes(name))) continue;
  rowCount += rows.length;
  const built = join(root, '.whitewater/behaviours', name);
  mkdirSync(built, { recursive: true });
  const commands = program.prepare(built);
  const wrong = new Set<Row>();
  const report = (row: Row, problem: string) => {
    console.log(`WRONG ${name} ${row.id}: ${problem}`);
    wrong.add(row);
    process.exitCode = 1;
  };
  if (side !== 'native') {
    const cuts = rows.filter((row) => row.powerCuts);
    checkKit(
      program,
      commands,
      rows.filter((row) => !row.powerCuts),
      report,
    );
    checkKit(program, { ...commands, env: { ...commands.env, POWER_CUTS: '1' } }, cuts, report);
  }
  if (trace !== undefined) continue;
  if (side !== 'kit') await checkNative(commands, rows, report);
  const refused = rows.filter(({ id }) => program.refused.includes(id)).length;
  const differing = rows.filter(({ id }) => program.differs?.[id]).length;
  console.log(
    `${name}: ${rows.length} rows, ${refused} refused, ${differing} known to differ, ${wrong.size} wrong`,
  );
}
if (rowCount === 0) command.error(`no row matches ${only}`);

type Report = (row: Row, problem: string) => void;

function checkKit(program: Program, commands: Commands, rows: readonly Row[], report: Report) {
  if (rows.length === 0) return;
  const folder = join(scratch, 'kit');
  resetFolder(folder);
  const image = imageOf(folder);
  process.chdir(folder);
  const variables = Object.entries(commands.env ?? {}).map((pair) => pair.join('='));
  const adapter = openAdapter({ adapter: ['env', ...variables, ...commands.adapter] });
  const checkFiles = (row: Row) => {
    if (imageOf(folder) === image) return;
    report(row, 'real files have changed');
    resetFolder(folder);
  };
  const lastRuns = new Map<Row, { seed: number; run: Run }>();
  for (const row of rows) {
    if (trace !== undefined) {
      console.log(simulate(adapter, row, trace, true));
      continue;
    }
    const hasCrashPoints = row.steps?.some(
      (step) => typeof step === 'object' && 'rebootDuring' in step,
    );
    const least = hasCrashPoints ? Math.max(seeds, CRASH_POINTS) : seeds;
    const problem = kitProblem(program, row, least, (seed) => {
      const run = simulate(adapter, row, seed);
      if (run.error === undefined) lastRuns.set(row, { seed, run });
      return run;
    });
    if (problem !== undefined) report(row, `under the kit, ${problem}`);
    checkFiles(row);
  }
  adapter.end();
  for (const [row, { seed, run }] of lastRuns) {
    const again = simulate(adapter, row, seed);
    if (!isDeepStrictEqual(again, run))
      report(row, `seed ${seed} differs in a new process: ${JSON.stringify([run, again])}`);
  }
  adapter.end();
  // A program may write as its process ends.
  checkFiles(rows[rows.length - 1]);
  process.chdir(root);
}

async function checkNative(commands: Commands, rows: readonly Row[], report: Report) {
  const pair = new NativePair(commands, scratch);
  for (const row of rows) {
    try {
      let outcome = await pair.outcomeOf(row);
      // A loaded machine can make any call time out.
      if (outcome === 'timeout' && !row.outcomes.includes(outcome))
        outcome = await pair.outcomeOf(row);
      if (outcome === UNAVAILABLE) console.log(`skipped ${row.id}: this runtime or build lacks it`);
      else if (!row.outcomes.includes(outcome))
        report(row, `the native run ${unexpected(outcome, row.outcomes)}`);
    } catch (error) {
      report(row, `the native run fails: ${String(error)}`);
      await pair.end();
    }
  }
  await pair.end();
}
