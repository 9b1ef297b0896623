// `npm run implementations` writes `docs/bugs-found.md` and each adapter's `BUGS.md` from `adapters/known/`,
// `labels/` and `measured/`.
//
//   -- ID …              first measures these libraries or servers again; `--only suite` or `--only fuzz`
//   -- ID --from FILE    takes the output of an earlier `suite --json` or `fuzz --json` instead
//   -- --check [ID …]    fails if a page or a list is out of date. It runs a scenario of every listed bug, three
//                        files of the suite, the guide's examples of membership changes and snapshots, and for each
//                        adapter one documented command. It leaves out the servers that are not built, and says so.
//                        With IDs, it runs their whole lists and all their commands, the suite, and those
//                        examples with five seeds.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { V8_FLAGS_BY_WORKLOAD } from '../../apps/system/workers/v8-flags.ts';
import { demonstrationProblems } from './demonstrations.ts';
import { byAdapter } from './findings.ts';
import { guideProblems } from './guide.ts';
import { unlabelled } from './known.ts';
import {
  figuresOf,
  measuredFile,
  measuredOf,
  problemsOf,
  type Summary,
  summaryIn,
  whitewater,
} from './measure.ts';
import { formatted, pages } from './pages.ts';
import { executableOf, type Program, PROGRAMS } from './programs.ts';
import { sampleProblems } from './sample.ts';

const { values, positionals: ids } = parseArgs({
  allowPositionals: true,
  options: {
    check: { type: 'boolean', default: false },
    only: { type: 'string' },
    from: { type: 'string' },
    runs: { type: 'string', default: '1000' },
    jobs: { type: 'string', default: String(availableParallelism()) },
  },
});
const chosen = PROGRAMS.filter(({ id }) => ids.includes(id));
const commands = [['suite'], ['fuzz', '--runs', values.runs, '--jobs', values.jobs]].filter(
  ([name]) => name === (values.only ?? name),
);
const problems = ids
  .filter((id) => !chosen.some((one) => one.id === id))
  .map((id) => `there is no ${id}; choose from ${PROGRAMS.map((one) => one.id).join(', ')}`);
if (commands.length === 0) problems.push('--only takes suite or fuzz');
if (!(Number(values.jobs) >= 1)) problems.push('--jobs takes a number from 1');
if (values.from !== undefined && ids.length !== 1) problems.push('--from needs exactly one ID');
problems.push(...PROGRAMS.flatMap(unlabelled));
if (values.from === undefined) problems.push(...chosen.filter(isUnbuiltServer).map(howToBuild));

if (problems.length === 0) await (values.check ? check() : write());
if (problems.length > 0) {
  console.error(problems.join('\n'));
  process.exitCode = 1;
}

async function write(): Promise<void> {
  for (const program of chosen) {
    if (values.from !== undefined) await record(program, values.from);
    else for (const words of commands) await record(program, await whitewater(program, words));
  }
  for (const [path, text] of await pages()) writeFileSync(path, text);
}

/** Figures are kept only if the list explains every failure. */
async function record(program: Program, output: string): Promise<void> {
  const summary = cleanSummary(program, output);
  if (summary === undefined) return;
  const file = measuredFile(program);
  writeFileSync(
    file,
    await formatted(file, JSON.stringify({ ...measuredOf(program), ...figuresOf(summary) })),
  );
}

async function check(): Promise<void> {
  for (const [path, text] of await pages()) {
    if (readFileSync(path, 'utf8') !== text)
      problems.push(`${path} is out of date; type npm run implementations`);
  }
  const sampled = PROGRAMS.filter((program) => !isUnbuiltServer(program));
  if (ids.length === 0) await checkSamples(sampled);
  const adapters = byAdapter(ids.length > 0 ? chosen : sampled).values();
  const queue = chosen.values();
  const commandsMax = ids.length > 0 ? Infinity : 1;
  const work = async (): Promise<void> => {
    for (const program of queue) {
      if (!program.isServer) problems.push(...(await guideProblems(program)));
      cleanSummary(program, await whitewater(program, ['suite']));
    }
    for (const programs of adapters)
      problems.push(...(await demonstrationProblems(programs, commandsMax)));
  };
  await Promise.all(Array.from({ length: Number(values.jobs) }, work));
}

/** All libraries share this process, so that V8 compiles the simulator once. */
async function checkSamples(programs: readonly Program[]): Promise<void> {
  for (const flag of V8_FLAGS_BY_WORKLOAD.brief) setFlagsFromString(flag);
  for (const program of programs) {
    const found = await sampleProblems(program);
    problems.push(...found);
    const failed = `FAILED; for a report, type npm run implementations -- --check ${program.id}`;
    console.log(`${program.id}: ${found.length === 0 ? 'a sample agrees with its list' : failed}`);
  }
  for (const program of PROGRAMS.filter(isUnbuiltServer)) console.log(howToBuild(program));
}

function isUnbuiltServer(program: Program): boolean {
  return program.isServer === true && !existsSync(executableOf(program));
}

function howToBuild(program: Program): string {
  return `${program.id}: not run, because it is not built; type npm run adapters -- ${basename(executableOf(program))}`;
}

/** The summary in a file. Notes its problems instead, if it has any. */
function cleanSummary(program: Program, output: string): Summary | undefined {
  const summary = summaryIn(output);
  const found =
    summary === undefined
      ? [`${output} is not the output of a finished suite --json or fuzz --json`]
      : problemsOf(program, summary, output);
  problems.push(...found);
  console.log(`${output}: ${found.length === 0 ? 'agrees with its list' : 'FAILED'}`);
  return found.length === 0 ? summary : undefined;
}
