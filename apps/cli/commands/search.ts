// Declares `replay`, `shrink` and `explore`, which repeat a failure or search for a short one.

import { Option } from '@commander-js/extra-typings';
import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  parsePositiveDecimal,
  editionOption,
  parseNonEmpty,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import { TRACE_FORMS } from '../shared/common/run-options.ts';
import {
  callsOutOption,
  noCauseOption,
  failOnOption,
  htmlOption,
  knownBugsOption,
  MAX_RUNS_FLAG_VALUE,
  stageOption,
  stderrOutOption,
  parseOutputFilePath,
  verboseOption,
  waiveOption,
  withoutPowerCutsOption,
  addRandomRunOptions,
  outputOption,
  reporterOption,
} from '../shared/arguments/shared-options.ts';

const REPLAY_HELP = `
A seed needs the options of its fuzz session, so \`fuzz\` prints the full command.
\`replay\` prints the replay id of the run. Put the replay id into bug reports: it
records the edition, the options and a short hash of the run. \`replay\` says
so if a later release gives another run.

Examples:
  whitewater replay 1.47 --adapter ./my-adapter
  whitewater replay 1.47 --profile disk --nodes 3 --trace
  whitewater replay 0.5.0:everything:1.6:66fc --save found.raft`;

export function addReplayCommand({ program, host, onStatus }: CommandContext): void {
  addRandomRunOptions(program.command('replay'))
    .description('repeat one run of `fuzz`, from its seed or replay id')
    .argument('<seed>', 'the seed of a run, such as 1.47, or its replay id')
    .addOption(adapterOption())
    .addOption(builtInOption())
    .option('--trace', 'print every event')
    .option('--save <file>', 'save the recorded run as a scenario')
    .addOption(htmlOption('if the run fails, write its viewer into this folder'))
    .addOption(verboseOption())
    .option('-p, --profile <name>', 'which faults and operations can occur (default: everything)')
    .addOption(new Option('--trace-form <form>', 'how to print events').choices(TRACE_FORMS))
    .option(
      '--trace-out <file>',
      'write every event to this file, as JSON lines',
      parseOutputFilePath,
    )
    .option('--request <name>', 'show what happened to a request, such as c1.3')
    .addOption(
      new Option('--repl-on-failure', 'open the REPL at the failure').conflicts([
        'json',
        'reporter',
      ]),
    )
    .addOption(
      editionOption(
        'the edition that generated the seed’s run, such as 0.6 (default: the project’s, or else the newest)',
      ),
    )
    .option('--anyway', 'replay a library’s run on the built-in Raft, for comparison')
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(reporterOption())
    .addOption(outputOption())
    .addOption(noCauseOption())
    .addOption(failOnOption('as for `fuzz`, or as recorded in the replay id'))
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addOption(knownBugsOption())
    .addOption(stderrOutOption())
    .addOption(callsOutOption())
    .addHelpText('after', REPLAY_HELP)
    .action(async (seed, typed) => {
      const { replayCommand } = await import('../replay/action.ts');
      onStatus(await replayCommand(seed, typed, host));
    });
}

const SHRINK_HELP = `
The shrunk scenario fails for the same reason as the original. Ctrl-C stops
early, and saves the smallest scenario so far.

Examples:
  whitewater shrink found.raft
  whitewater shrink found.raft --out small.raft
  whitewater shrink my-tests.raft:12 --runs 500`;

export function addShrinkCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('shrink')
    .description('shrink a failing test to a minimal scenario')
    .argument('<file>', 'a .raft file; to choose a test, add any of its line numbers: FILE:LINE')
    .option('--out <file>', 'the file to write (default: FILE.shrunk.raft)')
    .option(
      '-n, --runs <count>',
      'maximum number of runs (default: 30000)',
      wholeNumberParser(1, MAX_RUNS_FLAG_VALUE),
    )
    .option('-s, --seed <seed>', 'the seed, unless the file has a `seed` line', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(builtInOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addOption(knownBugsOption())
    .addHelpText('after', SHRINK_HELP)
    .action(async (file, typed) => {
      const { shrinkCommand } = await import('../shrink/action.ts');
      onStatus(await shrinkCommand(file, typed, host));
    });
}

const EXPLORE_HELP = `
The search starts at the file's \`explore\` line, or else after its last line. A
scope can limit terms, campaigns, commands, crashes, changes, snapshots,
partitions, interruptions, races and lines. The default scope is small.

Examples:
  whitewater explore
  whitewater explore --scope "3 terms, 2 commands, 1 crash, partitions"
  whitewater explore my-test.raft --scope "2 campaigns, 1 change, 1 race"
  whitewater explore --adapter ./my-adapter --minutes 10`;

export function addExploreCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('explore')
    .description('search all short scenarios exhaustively for a failure')
    .argument('[file]', 'a .raft file to start from (default: a new cluster)')
    .option(
      '--scope <limits>',
      'the bounds of the search, as in the `explore` statement',
      parseNonEmpty,
    )
    .option('--nodes <count>', 'nodes of the new cluster (default: 3)', wholeNumberParser(1, 7))
    .option(
      '--minutes <minutes>',
      'stop after this time, and report what was covered',
      parsePositiveDecimal,
    )
    .option(
      '--memory <megabytes>',
      'the memory limit (default: 4000)',
      wholeNumberParser(1, 16_000),
    )
    .option('--worlds', 'run every line in the full simulator, which is much slower')
    .option('--out <file>', 'where to save a failure (default: in whitewater-out)')
    .option('-s, --seed <seed>', 'the seed, unless the file has a `seed` line', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(builtInOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(noCauseOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addHelpText('after', EXPLORE_HELP)
    .action(async (file, typed) => {
      const { exploreCommand } = await import('../explore/action.ts');
      onStatus(await exploreCommand(file, typed, host));
    });
}
