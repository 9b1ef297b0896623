// `npm run fixed-upstream`: says which bugs Whitewater finds in the versions before their upstream fixes.

import { join, resolve } from 'node:path';
import { Option } from '@commander-js/extra-typings';
import {
  createCommanderProgram,
  parseNonEmpty,
  wholeNumberParser,
} from '../../../apps/cli/shared/arguments/commander.ts';
import { printErrorForUser } from '../../../apps/cli/shared/common/mistakes.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../apps/system/common/exit.ts';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { EDITION_NAMES, NEWEST_EDITION } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { checkOnly, runBenchmark } from '../shared/command.ts';
import { type Bug, readBugs } from './list.ts';
import { measure } from './measure.ts';
import {
  isFound,
  otherText,
  type Outcome,
  outcomeText,
  summaryText,
  tableLines,
} from './report.ts';
import type { OnOther } from './search.ts';

const LIST = 'tools/detection/fixed-upstream/bugs.json';

const HELP = `
Needs Go, Rust, Java with Maven, and Python, or those of them that the chosen bugs need.
tools/detection/fixed-upstream/README.md explains what counts as found.

Examples:
  npm run fixed-upstream
  npm run fixed-upstream -- --only etcd-sole-voter
  npm run fixed-upstream -- --seeds 1 2 3 --edition 0.7

Exit status: 0 every bug was found, 1 some were missed, 2 a mistake in the command
or the list, or a version that is missing or does not build, 130 interrupted.`;

function programFor(host: CommandHost) {
  return createCommanderProgram('npm run fixed-upstream --', host)
    .description('Searches old versions of libraries for bugs that were fixed upstream.')
    .option('--only <id...>', 'search only for these bugs')
    .option('--bugs <file>', `another list than ${LIST}`, parseNonEmpty)
    .option(
      '-n, --runs <count>',
      'random runs after the suite',
      wholeNumberParser(0, 1_000_000),
      1_000,
    )
    .option('--seeds <seed...>', 'leave out the suite, and search once with each of these seeds')
    .addOption(
      new Option('--edition <name>', 'the edition of the random runs')
        .choices(EDITION_NAMES)
        .default(NEWEST_EDITION),
    )
    .option('--check', 'only build the versions, and run the scenario of each bug on both')
    .addHelpText('after', HELP);
}

type Options = ReturnType<ReturnType<typeof programFor>['opts']>;

await runBenchmark(programFor, measureAll);

async function measureAll(options: Options, host: CommandHost): Promise<ExitStatus> {
  const root = packageRoot();
  const { runs, seeds, edition } = options;
  const searches = options.check
    ? []
    : (seeds ?? ['1']).map((seed) => ({ hasSuite: seeds === undefined, runs, seed, edition }));
  const onOther: OnOther = (...other) => host.err.write(`${printable(otherText(...other))}\n`);
  const outcomes: Outcome[] = [];
  for (const bugs of byPair(chosenBugs(options, root, host))) {
    const catches = await measure(bugs, { searches, root, host, onOther }).catch(async (error) => {
      if (host.interrupted.aborted || !(error instanceof UsageError)) throw error;
      await printErrorForUser(error, (text) => host.err.write(text));
      return undefined;
    });
    for (const bug of bugs) {
      const outcome = { bug, catches: catches?.map((ofSearch) => ofSearch.get(bug.id)) };
      outcomes.push(outcome);
      for (const line of outcomeText(outcome, searches)) host.out.write(`${printable(line)}\n`);
    }
  }
  if (!options.check) {
    const lines = ['', ...tableLines(outcomes, searches), '', summaryText(outcomes)];
    for (const line of lines) host.out.write(`${printable(line)}\n`);
  }
  if (outcomes.some(({ catches }) => catches === undefined)) return EXIT_STATUS.usage;
  return options.check || outcomes.every(isFound) ? EXIT_STATUS.ok : EXIT_STATUS.failed;
}

/** Errors: a `UsageError` for a damaged list, or a bug that is not in it. */
function chosenBugs({ bugs: file, only }: Options, root: string, host: CommandHost): Bug[] {
  const bugs = readBugs(file === undefined ? join(root, LIST) : resolve(host.folder, file));
  const ids = bugs.map(({ id }) => id);
  checkOnly(only, ids, 'bug');
  return bugs.filter(({ id }) => only?.includes(id) ?? true);
}

function byPair(bugs: readonly Bug[]): Bug[][] {
  const keyOf = ({ library, before, after, planted, fix, waive, profile }: Bug): string =>
    JSON.stringify([library, before, after, planted, fix, waive, profile]);
  return [...new Set(bugs.map(keyOf))].map((key) => bugs.filter((bug) => keyOf(bug) === key));
}
