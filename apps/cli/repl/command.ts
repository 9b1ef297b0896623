// The options and help of `repl`.

import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  type CommandContext,
} from '../shared/arguments/commander.ts';
import {
  failOnOption,
  knownBugsOption,
  stageOption,
  waiveOption,
  withoutPowerCutsOption,
} from '../shared/arguments/shared-options.ts';

const REPL_HELP = `
With FILE, it first runs the last test of the file; with FILE:LINE, the test at
that line. You can also pipe lines into it. The history is in
$XDG_STATE_HOME/whitewater/history, by default below ~/.local/state.

Examples:
  whitewater repl
  whitewater repl my-test.raft
  cat typed.txt | whitewater repl --seed 7`;

export function addReplCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('repl')
    .description('build a scenario line by line, in a REPL')
    .argument('[file]', 'a .raft file, or FILE:LINE for one of its tests')
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--history <file>', 'keep the history in this file')
    .option('--no-history', 'keep no history')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(builtInOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addOption(knownBugsOption())
    .addHelpText('after', REPL_HELP)
    .action(async (file, options) => {
      const { replCommand } = await import('./action.ts');
      onStatus(await replCommand(file, options, host));
    });
}
