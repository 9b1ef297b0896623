// The options and help of `shrink`.

import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import {
  failOnOption,
  knownBugsOption,
  MAX_RUNS_FLAG_VALUE,
  stageOption,
  waiveOption,
  withoutPowerCutsOption,
} from '../shared/arguments/shared-options.ts';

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
      const { shrinkCommand } = await import('./action.ts');
      onStatus(await shrinkCommand(file, typed, host));
    });
}
