// `npm run planted-libraries`: plants bugs in real libraries, and reports which tests find them.

import { basename, join, resolve } from 'node:path';
import { Option } from '@commander-js/extra-typings';
import {
  createCommanderProgram,
  parseNonEmpty,
  wholeNumberParser,
} from '../../../apps/cli/shared/arguments/commander.ts';
import { readFuzzOptions } from '../../../apps/cli/shared/fuzzing/options.ts';
import {
  EXIT_STATUS,
  type ExitStatus,
  describeSystemError,
  UsageError,
} from '../../../apps/system/common/exit.ts';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { BugError, bugIds } from '../planting/index.ts';
import { LibraryCopy } from '../planting-go/copy.ts';
import { checkOnly, runBenchmark } from '../shared/command.ts';
import { JUDGE_NAMES } from './search.ts';
import { keepAdapter } from './keep.ts';
import { LIBRARIES, LIBRARY_NAMES } from '../planting-go/libraries.ts';
import { measure } from './measure.ts';
import { loadMutant, type Mutant, mutantFiles } from './mutant.ts';
import { replay } from './replay.ts';
import { Report } from './report.ts';

const SETS = 'fixtures/mutants';

const HELP = `
Needs Go. Results are kept in .whitewater/planted-libraries/results, so an
interrupted command resumes. To add a bug, see
tools/detection/planted-libraries/README.md.

Examples:
  npm run planted-libraries -- --replay
  npm run planted-libraries -- --library etcd --judge suite runs
  npm run planted-libraries -- --only etcd-commit-old-term --runs 100
  npm run planted-libraries -- --bugs my-bugs --check

Exit status: 0 Whitewater found every bug, 1 it missed some or lost a catch, 2 an
invalid command or a bug that does not apply or compile, 130 interrupted.`;

function programFor(host: CommandHost) {
  const judges =
    'what to run on each bug: the suite, random runs, the library’s own tests (default: all)';
  return createCommanderProgram('npm run planted-libraries --', host)
    .description('Plants bugs in copies of real libraries, and reports which tests find them.')
    .addOption(new Option('--library <name>', 'only this library').choices(LIBRARY_NAMES))
    .option('--set <name...>', `only these folders of ${SETS}`)
    .option(
      '--bugs <folder>',
      'a folder of your own bugs, instead of --set or in addition',
      parseNonEmpty,
    )
    .option('--only <id...>', 'plant only these bugs')
    .addOption(new Option('--judge <name...>', judges).choices(JUDGE_NAMES))
    .option('--any', 'skip the random runs for a bug that the suite has found')
    .option('-n, --runs <count>', 'number of random runs', wholeNumberParser(1, 1_000_000), 1_000)
    .option('-s, --seed <seed>', 'the seed of the random runs', '1')
    .option('--check', 'only check that the bugs apply and compile')
    .addOption(
      new Option('--replay', 'only run the scenario that each bug has recorded').conflicts([
        'judge',
        'any',
        'runs',
        'seed',
        'check',
        'json',
      ]),
    )
    .option('--keep <folder>', 'also save the adapter there, to study a bug', parseNonEmpty)
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', HELP);
}

type Options = ReturnType<ReturnType<typeof programFor>['opts']>;

await runBenchmark(programFor, plantAndSearch);

async function plantAndSearch(options: Options, host: CommandHost): Promise<ExitStatus> {
  const root = packageRoot();
  const { seed } = readFuzzOptions({ seed: options.seed, profile: 'everything', out: '' });
  const session = { seed, runs: options.runs };
  const judges = JUDGE_NAMES.filter(
    (name) => !options.check && (options.judge?.includes(name) ?? true),
  );
  const report = new Report(host, judges, options.json ?? false);
  const statuses: ExitStatus[] = [EXIT_STATUS.ok];
  const refuse = ({ message }: BugError): void => {
    report.error(message);
    statuses.push(EXIT_STATUS.usage);
  };
  const all = loadAll(chosenFiles(options, root, host.folder), refuse);
  const isChosen = ({ id, library }: Mutant): boolean =>
    (options.only?.includes(id) ?? true) && (options.library ?? library) === library;
  if (statuses.length === 1 && !all.some(isChosen))
    throw new UsageError('these options choose no bug', `the sets of bugs are in ${SETS}`);

  for (const library of LIBRARIES) {
    const own = all.filter((mutant) => mutant.library === library.name);
    if (!own.some(isChosen)) continue;
    using copy = new LibraryCopy<Mutant>(library, root);
    // Those that are not chosen are planted too, so that one survey serves every choice.
    copy.plant(own).forEach(refuse);
    const chosen = copy.planted.filter(isChosen);
    if (options.keep !== undefined) {
      const adapterWith = keepAdapter(copy, resolve(host.folder, options.keep));
      for (const { id } of chosen) host.err.write(`${id}: ${adapterWith(id)}\n`);
    }
    if (options.replay) {
      if (!(await replay(copy, chosen, root, host))) statuses.push(EXIT_STATUS.failed);
      continue;
    }
    for (const judge of judges) {
      const skipsFound = options.any === true && judge === 'runs';
      const searched = chosen.filter((mutant) => !skipsFound || !report.isFound(mutant));
      await measure(judge, searched, { copy, session, root, host }, (mutant, verdict) =>
        report.verdict(mutant, judge, verdict),
      );
    }
    report.library(library.name, chosen);
    const isSimulated = judges.some((judge) => judge !== 'tests');
    if (isSimulated && !chosen.every((one) => report.isFound(one)))
      statuses.push(EXIT_STATUS.failed);
  }
  return Math.max(...statuses) as ExitStatus;
}

/** Errors: a `UsageError` for a set, a folder or a bug that does not exist. */
function chosenFiles({ set, bugs, only }: Options, root: string, folder: string): string[] {
  const sets = bugIds(join(root, SETS));
  const unknownSet = set?.find((name) => !sets.includes(name));
  if (unknownSet !== undefined)
    throw new UsageError(`there is no set ${unknownSet}`, `the sets are: ${sets.join(', ')}`);
  const folders = [
    ...(set ?? (bugs === undefined ? sets : [])).map((name) => join(root, SETS, name)),
    ...(bugs === undefined ? [] : [resolve(folder, bugs)]),
  ];
  const files = [...new Set(folders)].flatMap((path) => {
    try {
      return mutantFiles(path);
    } catch (error) {
      const hint = 'name a folder with one JSON file for each bug';
      throw new UsageError(`cannot read ${path}: ${describeSystemError(error, 'read')}`, hint);
    }
  });
  const ids = files.map((file) => basename(file, '.json'));
  checkOnly(only, ids, 'bug');
  return files;
}

function loadAll(files: readonly string[], refuse: (error: BugError) => void): Mutant[] {
  const mutants = new Map<string, Mutant>();
  for (const file of files) {
    try {
      const mutant = loadMutant(file);
      const other = mutants.get(mutant.id);
      if (other === undefined) mutants.set(mutant.id, mutant);
      else refuse(new BugError(mutant.id, [`rename ${file}, because ${other.set} has this name`]));
    } catch (error) {
      if (!(error instanceof BugError)) throw error;
      refuse(error);
    }
  }
  return [...mutants.values()];
}
