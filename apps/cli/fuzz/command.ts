// The options and help of `fuzz`.

import { Option } from '@commander-js/extra-typings';
import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  parseNonEmpty,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import {
  noCauseOption,
  failOnOption,
  htmlOption,
  knownBugsOption,
  queueOption,
  queueTimeoutOption,
  MAX_RUNS_FLAG_VALUE,
  stageOption,
  stderrOutOption,
  updateKnownBugsOption,
  verboseOption,
  waiveOption,
  withoutPowerCutsOption,
  addRandomRunOptions,
  outputOption,
  reporterOption,
} from '../shared/arguments/shared-options.ts';

const FUZZ_HELP = `
Run number N has the seed SEED.N, which \`replay\` repeats. Each bug is saved as a
shrunk scenario and as a recorded run, and the next fuzz session tries the saved
scenarios first. After Ctrl-C, the same command continues the fuzz session.

With files or --suite, each run is one of those tests with one more fault, such
as a crash or a lost message. The rarest injection points come first. The tests'
own assertions are off, and all rules are on.

Profiles: clients, network, crash, disk, reconfiguration, clock, everything.

Examples:
  whitewater fuzz --adapter ./my-adapter
  whitewater fuzz --minutes 10 --seed random
  whitewater fuzz scenarios/my-test.raft
  whitewater fuzz --suite --minutes 30
  whitewater fuzz --profile disk --nodes 3 --runs 5000 --out disks
  whitewater fuzz --coverage --runs 10000
  whitewater fuzz --runs 80000 --shard 2/8 --out shard-2
  whitewater fuzz --runs 1000000 --queue redis://queue.example`;

export function addFuzzCommand({ program, host, onStatus }: CommandContext): void {
  addRandomRunOptions(program.command('fuzz'))
    .description('search for bugs with random faults, and shrink what fails')
    .argument('[file...]', 'repeat these tests with one more fault; files, folders or FILE:LINE')
    .option('--suite', 'repeat the tests of the suite with one more fault')
    .addOption(adapterOption())
    .addOption(builtInOption())
    .option(
      '-n, --runs <count>',
      'number of runs (default: 1000, 40 for a service, or as many as fit the time limit)',
      wholeNumberParser(1, MAX_RUNS_FLAG_VALUE),
    )
    .option('--minutes <count>', 'time limit, not counting shrinking', wholeNumberParser(1, 1e6))
    .option('-s, --seed <seed>', 'a number, a word, or `random` to generate one', '1')
    .option('--bail', 'stop at the first run that fails')
    .option('--out <folder>', 'where to save bugs', parseNonEmpty, 'whitewater-out')
    .addOption(htmlOption())
    .addOption(verboseOption())
    .option('-p, --profile <name>', 'which faults and operations can occur', 'everything')
    .addOption(
      new Option('--seconds <count>', 'like --minutes, in seconds')
        .argParser(wholeNumberParser(1, 6e7))
        .conflicts('minutes'),
    )
    .option('-j, --jobs <count>', 'threads (default: one for each core)', wholeNumberParser(1, 256))
    .option('--shard <part>', 'run only this shard, such as 2/8; `merge` combines the shards')
    .addOption(
      queueOption('distribute the runs to workers through this Redis server').conflicts('shard'),
    )
    .addOption(
      queueTimeoutOption('give up if Redis, or every worker, is unreachable for this long'),
    )
    .option('--fresh', 'start again instead of continuing an interrupted fuzz session')
    .option('--no-shrink', 'save only the recorded run of each bug')
    .option(
      '--shrink-runs <count>',
      'runs for shrinking each bug (default: about as long as the search)',
      wholeNumberParser(1, MAX_RUNS_FLAG_VALUE),
    )
    .option(
      '--coverage',
      'list the checked rules and the coverage points; with 1,000 runs or more, fail if a point is never reached',
    )
    .option('--check-determinism', 'run everything twice and compare')
    .addOption(
      editionOption(
        'generate runs as an older edition did, such as 0.6 (default: that of the interrupted fuzz session, the project’s, or else the newest)',
      ),
    )
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(reporterOption())
    .addOption(outputOption())
    .addOption(noCauseOption())
    .addOption(stageOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(knownBugsOption())
    .addOption(updateKnownBugsOption())
    .addOption(stderrOutOption())
    .addHelpText('after', FUZZ_HELP)
    .action(async (files, typed) => {
      const { fuzzCommand } = await import('./action.ts');
      onStatus(await fuzzCommand({ ...typed, files }, host));
    });
}
