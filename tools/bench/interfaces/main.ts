// `npm run bench -- interfaces`: the time of each command, of the API, of the vitest plugin and of a
// service, on a small input and on one that is ten times as large.

import { cpus } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { loadOrBuildPage } from '../../../apps/system/page/built.ts';
import { progress, root, runBench, UsageError, wholeNumber } from '../processes.ts';
import { install, Project } from './project.ts';
import { LEFT_OUT, type Row, ROWS } from './rows.ts';
import { FACTOR, type Result, TABLE_HEAD, tableRow } from './table.ts';

const NAMES = [...new Set(ROWS.map(({ name }) => name.replace(/^--/, '')))];
const HELP = `npm run bench -- interfaces [options] [INTERFACE …]
  ${NAMES.join(', ')}
  --input TEXT      only the rows whose input contains this text
  --seed N          the seed of the inputs (default 1)
  --scale N         make all inputs N times as large (default 1)
  --package FOLDER  measure this built checkout instead`;

async function measure(row: Row, seed: number, scale: number): Promise<Result> {
  const time = (label: string, size: number) => {
    const project = new Project(`${ROWS.indexOf(row)}-${label}`);
    return project.time(row.prepare(project, size, `${seed}`));
  };
  const { name, input, sizes } = row;
  if (sizes === undefined) return { name, input, small: await time('small', 1) };
  const size = scale * sizes[1];
  const least = sizes[0] < size && { least: await time('least', sizes[0]) };
  const small = await time('small', size);
  return {
    name,
    input,
    small,
    grown: { size, ...least, large: await time('large', FACTOR * size) },
  };
}

function selectedRows(names: readonly string[], text: string): Row[] {
  const unknown = names.find((name) => !NAMES.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`there is no row for ${unknown}; choose from ${NAMES.join(', ')}`);
  const rows = ROWS.filter(
    ({ name, input }) =>
      (names.length === 0 || names.includes(name.replace(/^--/, ''))) && input.includes(text),
  );
  if (rows.length === 0) throw new UsageError(`no input contains "${text}"; leave out --input`);
  return rows;
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      input: { type: 'string', default: '' },
      seed: { type: 'string', default: '1' },
      scale: { type: 'string', default: '1' },
      package: { type: 'string', default: root },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return console.log(HELP);
  const rows = selectedRows(positionals, values.input);
  const seed = wholeNumber('--seed', values.seed);
  const scale = wholeNumber('--scale', values.scale);
  const build = resolve(values.package);
  if (rows.some(({ name }) => name === 'view')) await loadOrBuildPage('viewer', build);
  install(build);
  const machine = `Node ${process.version}, ${cpus().length} cores, ${cpus()[0]?.model ?? ''}`;
  console.log(`Seed ${seed}; ${machine.trim()}. Growth is the ratio of the CPU times.\n`);
  console.log(TABLE_HEAD);
  for (const row of rows) {
    await measure(row, seed, scale).then(
      (result) => console.log(tableRow(result)),
      (error: Error) => {
        progress(`bench: ${row.name}, ${row.input}: ${error.message}`);
        process.exitCode = 1;
      },
    );
  }
  if (rows.length < ROWS.length) return;
  console.log('\nThese commands have no row:\n');
  for (const [name, reason] of Object.entries(LEFT_OUT)) console.log(`- \`${name}\`: ${reason}.`);
}

runBench(main);
