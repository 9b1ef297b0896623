// `npm run known-bugs`: fixes the listed bugs in copies of real libraries, and searches for each of them again.

import { resolve } from 'node:path';
import { Option } from '@commander-js/extra-typings';
import {
  createCommanderProgram,
  parseNonEmpty,
  wholeNumberParser,
} from '../../../apps/cli/shared/arguments/commander.ts';
import { readFuzzOptions } from '../../../apps/cli/shared/fuzzing/options.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../apps/system/common/exit.ts';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { EDITION_NAMES } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { LibraryCopy } from '../planting-go/copy.ts';
import { LIBRARIES, LIBRARY_NAMES } from '../planting-go/libraries.ts';
import { checkOnly, runBenchmark } from '../shared/command.ts';
import { CatchTable } from '../shared/table.ts';
import { type Fix, fixFiles, loadFix } from './fix.ts';
import { JUDGE_NAMES, JUDGES } from './judges.ts';
import { keepAdapters } from './keep.ts';

const HELP = `
Needs Go. tools/detection/known-bugs/README.md explains how to add a fix.

Examples:
  npm run known-bugs -- --library etcd
  npm run known-bugs -- --only hashicorp-torn-vote --judge runs --seed 2
  npm run known-bugs -- --keep fixed && node bin/whitewater.js fuzz --adapter fixed/etcd-all

Exit status: 0 green with all fixes, and each bug was found without its fix, 1 otherwise,
2 an invalid command or a fix that does not apply or compile, 130 interrupted.`;

function programFor(host: CommandHost) {
  const judges = 'what to run (default: suite and runs, or nothing with --keep)';
  return createCommanderProgram('npm run known-bugs --', host)
    .description('Fixes the listed bugs of real libraries, and searches for each of them again.')
    .addOption(new Option('--library <name>', 'only this library').choices(LIBRARY_NAMES))
    .option('--only <id...>', 'search only for the bugs of these fixes, until they are found')
    .addOption(new Option('--judge <name...>', judges).choices(JUDGE_NAMES))
    .option('-n, --runs <count>', 'number of random runs', wholeNumberParser(1, 1_000_000), 1_000)
    .option('-s, --seed <seed>', 'the seed of the random runs', '1')
    .addOption(new Option('--edition <name>', 'of the random runs').choices(EDITION_NAMES))
    .option('--keep <folder>', 'save an adapter for each choice of fixes there', parseNonEmpty)
    .addHelpText('after', HELP);
}

type Options = ReturnType<ReturnType<typeof programFor>['opts']>;

await runBenchmark(programFor, fixAndJudge);

async function fixAndJudge(options: Options, host: CommandHost): Promise<ExitStatus> {
  const root = packageRoot();
  const { seed } = readFuzzOptions({ seed: options.seed, profile: 'everything', out: '' });
  const session = { seed, runs: options.runs, edition: options.edition };
  const judges = options.judge ?? (options.keep === undefined ? (['suite', 'runs'] as const) : []);
  const all = fixFiles(root).map(loadFix);
  const ids = all.map(({ id }) => id);
  checkOnly(options.only, ids, 'fix');
  const chosen = all.filter(
    ({ id, library }) =>
      (options.only?.includes(id) ?? true) && (options.library ?? library) === library,
  );
  if (chosen.length === 0) throw new UsageError('these options choose no fix');

  let isGood = true;
  for (const library of LIBRARIES) {
    const fixes = chosen.filter((fix) => fix.library === library.name);
    if (fixes.length === 0) continue;
    const say = (line: string): void => void host.out.write(`${printable(line)}\n`);
    using copy = new LibraryCopy<Fix>(library, root);
    const errors = copy.plant(all.filter((fix) => fix.library === library.name));
    if (errors.length > 0)
      throw new UsageError(
        `not every fix of ${library.name} can be made`,
        ...errors.flatMap(({ message }) => message.split('\n')),
      );
    if (options.keep !== undefined) {
      keepAdapters(copy, resolve(host.folder, options.keep));
      say(`${library.name} with all fixes: --adapter ${options.keep}/${library.name}-all`);
    }
    const table = new CatchTable();
    const isWhole = options.only === undefined;
    const job = { copy, fixes, table, session, isWhole, root, say, signal: host.interrupted };
    for (const judge of judges) isGood = (await JUDGES[judge](job)) && isGood;
    if (!judges.some((judge) => judge === 'suite' || judge === 'runs')) continue;
    for (const line of ['', ...table.lines(), '']) say(line);
    const lost = fixes.filter((fix) => !fix.isHalf && !fix.byDesign && !table.isFound(fix.id));
    if (lost.length > 0) say(`${library.name}: not found: ${lost.map(({ id }) => id).join(' ')}`);
    isGood &&= lost.length === 0;
  }
  return isGood ? EXIT_STATUS.ok : EXIT_STATUS.failed;
}
