// `npm run mechanical-mutants`: each mechanical mutant of a correct Raft fails the suite, or is listed with a reason.

import { Argument, Command, InvalidArgumentError } from '@commander-js/extra-typings';
import { suiteTests } from '../../designs/suite.ts';
import { designSubject } from './design-subject.ts';
import { goSubject } from './go-subject.ts';
import { Search } from './search.ts';
import { lineOf, problemsOf, readSurvivors, summaryOf } from './survivors.ts';

const FOLDER = '.whitewater/mechanical-mutants';
/** A listed mutant gets only a few tests, which may disprove its reason. */
const LISTED_DEPTH = 4;

const command = new Command('npm run mechanical-mutants --')
  .description('Runs the suite on mechanical mutants of a correct Raft.')
  .addArgument(new Argument('<raft>', 'what to mutate').choices(['designs', 'go'] as const))
  .option('--only <pattern>', 'take only the mutants whose names match', pattern)
  .option('--tests <pattern>', 'take only the files of the suite that match', pattern)
  .option('--depth <n>', 'run at most this many tests for each mutant', natural)
  .option('--resume', 'keep the earlier results of test files that have not changed')
  .option('--verbose', 'print what became of each mutant')
  .parse();
const [name] = command.processedArgs;
const {
  only = /./,
  tests: files,
  depth = Infinity,
  resume = false,
  verbose = false,
} = command.opts();

const path = `tools/detection/mechanical-mutants/survivors/${name}.json`;
const listed = readSurvivors(path);
// A catch by a random run is luck.
const tests = suiteTests(files).filter(({ file }) => !file.includes('/random/'));
if (tests.length === 0) command.error('no file of the suite matches --tests');
const subject = name === 'go' ? goSubject(FOLDER) : await designSubject();
const ids = subject.mutants.map(({ id }) => id);
if (!ids.some((id) => only.test(id))) command.error('no mutant matches --only');

console.log(`noting where ${ids.length} mutants differ in ${tests.length} tests`);
const search = new Search(subject, tests, `${FOLDER}/${name}`, resume);
const fates = search.fates.filter(({ mutant }) => only.test(mutant.id));
const rarestFirst = fates.toSorted((one, other) => one.left.size - other.left.size);
// Each round learns from the catches of the one before.
for (
  let round = 1;
  round < 2 * Math.min(depth, tests.length * subject.designs.length);
  round *= 2
) {
  for (const fate of rarestFirst) {
    search.pursue(fate, Math.min(round, depth, listed.has(fate.mutant.id) ? LISTED_DEPTH : depth));
  }
  const alive = fates.filter(({ end }) => end === undefined).length;
  console.log(`depth ${Math.min(round, depth)}: ${alive} mutants are left`);
}
search.end();

if (verbose) for (const fate of fates) console.log(lineOf(fate));
const problems = [
  ...search.falseAlarms.map((line) => `fails without a mutant: ${line}`),
  ...[...listed.keys()]
    .filter((id) => !ids.includes(id))
    .map((id) => `listed, but no mutant: ${id}`),
  ...problemsOf(fates, listed),
];
for (const problem of problems) console.log(`✗ ${problem}`);
console.log(summaryOf(fates, listed));
if (problems.length > 0)
  console.log(`Correct the suite or ${path}, and repeat this with --resume.`);
process.exitCode = problems.length === 0 ? 0 : 1;

function pattern(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch {
    throw new InvalidArgumentError('Use a regular expression.');
  }
}

function natural(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Use a whole number.');
  return Number(text);
}
