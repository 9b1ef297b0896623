// The options and help of `explore`.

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
import {
  noCauseOption,
  failOnOption,
  stageOption,
  waiveOption,
  withoutPowerCutsOption,
} from '../shared/arguments/shared-options.ts';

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
      const { exploreCommand } = await import('./action.ts');
      onStatus(await exploreCommand(file, typed, host));
    });
}
