// Declares `repl`, `check` and `fmt`, the commands that help to write tests.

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
      const { replCommand } = await import('../shared/repl/repl.ts');
      onStatus(await replCommand(file, options, host));
    });
}

export function addCheckCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('check')
    .description('check .raft files for errors without running them')
    .argument('[path...]', 'files, folders, globs, or -', ['.'])
    .option('--json', 'print one JSON object per line')
    .action(async (paths, options) => {
      const { checkFilesCommand } = await import('../check/action.ts');
      onStatus(await checkFilesCommand(paths, options.json ?? false, host));
    });
}

export function addFmtCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('fmt')
    .description('format .raft files in place')
    .argument('<path...>', 'files, folders, globs, or - for standard input')
    .option('--check', 'list files that are not formatted, without changing them')
    .action(async (paths, options) => {
      const { formatCommand } = await import('../fmt/action.ts');
      onStatus(await formatCommand(paths, options.check ?? false, host));
    });
}
