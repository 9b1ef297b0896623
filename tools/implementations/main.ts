// `npm run implementations -- [ID …]` runs the scenarios and a campaign on other implementations, and
// writes `docs/implementations.md`. With IDs or `--reuse`, it takes the last measurements of the others.
// `--check` only runs the scenarios, and fails if the lists of known findings or the page are out of date.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { format, resolveConfig } from 'prettier';
import { UNEXPLAINED } from '../../system/known/format.ts';
import { entriesOf, listOf } from './known.ts';
import { fuzz, isFailed, runScenarios, type Suite } from './measure.ts';
import { findingsText, type Measured, pageText, summaryOf } from './page.ts';
import { type Program, PROGRAMS } from './programs.ts';

const PAGE = 'docs/implementations.md';
const KEPT = '.whitewater/implementations';

const { values, positionals: ids } = parseArgs({
  allowPositionals: true,
  options: {
    check: { type: 'boolean', default: false },
    reuse: { type: 'boolean', default: false },
    runs: { type: 'string', default: '1000' },
    jobs: { type: 'string' },
  },
});
const chosen = PROGRAMS.filter(({ id }) => ids.includes(id) || (ids.length === 0 && !values.reuse));
const entries = PROGRAMS.flatMap(entriesOf);
const problems = [
  ...ids
    .filter((id) => !chosen.some((one) => one.id === id))
    .map((id) => `${id} is not in tools/implementations/programs.ts`),
  ...entries
    .filter(({ reason }) => reason.startsWith(UNEXPLAINED))
    .map(({ program, reason }) => `${listOf(program)}: ${reason}`),
];
if (values.check) {
  chosen.forEach(checkedSuite);
  if (!readFileSync(PAGE, 'utf8').endsWith(await formatted(findingsText(entries))))
    problems.push(`${PAGE} has other findings than the lists; type npm run implementations`);
} else writeFileSync(PAGE, await formatted(pageText(PROGRAMS.map(measured), entries)));
if (problems.length > 0) {
  console.error(`${problems.join('\n')}\nhint: docs/known-findings.md says how to update a list`);
  process.exitCode = 1;
}

function measured(program: Program): Measured {
  const file = `${KEPT}/${program.id}.json`;
  if (!chosen.includes(program) && existsSync(file))
    return JSON.parse(readFileSync(file, 'utf8')) as Measured;
  const { tests } = checkedSuite(program);
  const result = { program, tests, campaign: fuzz(program, values) };
  mkdirSync(KEPT, { recursive: true });
  writeFileSync(file, JSON.stringify(result));
  return result;
}

/** Runs the scenarios, and notes where the program's list disagrees with them. */
function checkedSuite(program: Program): Suite {
  const suite = runScenarios(program);
  const list = listOf(program);
  console.log(summaryOf(program, suite.tests));
  for (const { file, line, failure, accepted } of suite.tests.filter(isFailed)) {
    if (failure !== undefined && !accepted)
      problems.push(`${list} lacks ${file}:${line}: ${failure.message}`);
  }
  for (const { scenario, finding, problem } of suite.stale)
    problems.push(`${list}: ${scenario} no longer shows ${finding}: ${problem}`);
  return suite;
}

async function formatted(text: string): Promise<string> {
  return format(text, { ...(await resolveConfig(PAGE)), parser: 'markdown' });
}
