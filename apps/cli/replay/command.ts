// The options and help of `replay`.

import { Option } from '@commander-js/extra-typings';
import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  type CommandContext,
} from '../shared/arguments/commander.ts';
import { TRACE_FORMS } from '../shared/common/run-options.ts';
import {
  callsOutOption,
  noCauseOption,
  failOnOption,
  htmlOption,
  knownBugsOption,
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
      const { replayCommand } = await import('./action.ts');
      onStatus(await replayCommand(seed, typed, host));
    });
}
