// The options and help of `view`.

import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  parseNonEmpty,
  type CommandContext,
} from '../shared/arguments/commander.ts';
import {
  noCauseOption,
  failOnOption,
  parseHtmlFilePath,
  knownBugsOption,
  stageOption,
  waiveOption,
  withoutPowerCutsOption,
  addRandomRunOptions,
} from '../shared/arguments/shared-options.ts';

const VIEW_HELP = `
FILE is a .raft file, - for standard input, a trace from --trace-out, or the
seed or replay id of a run of \`fuzz\`. The viewer shows the first test that
fails, or else the first test, and needs no network.
The exit status is 0 even if the test fails.

Examples:
  whitewater view my-test.raft
  whitewater view my-test.raft:12 --seed 7 --adapter ./my-adapter
  whitewater view 1.47
  whitewater view trace.jsonl --out failure.html --no-open`;

export function addViewCommand({ program, host, onStatus }: CommandContext): void {
  addRandomRunOptions(program.command('view'))
    .description('show a run in the browser, as one HTML file')
    .argument('<file>', 'a scenario, FILE:LINE, a trace, or what `replay` takes')
    .option(
      '-o, --out <file>',
      'the file to write (default: one in whitewater-out/pages)',
      parseHtmlFilePath,
    )
    .option('--no-open', 'do not open a browser')
    .option('-g, --grep <text>', 'show a test whose name contains this text', parseNonEmpty)
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--strict', 'fail on statements that have no effect, and on checks that cannot fail')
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
    .addOption(knownBugsOption())
    .option('-p, --profile <name>', 'which faults and operations can occur (default: everything)')
    .option('--anyway', 'replay a library’s run on the built-in Raft, for comparison')
    .addHelpText('after', VIEW_HELP)
    .action(async (file, options) => {
      const { viewCommand } = await import('./action.ts');
      onStatus(await viewCommand(file, options, host));
    });
}
