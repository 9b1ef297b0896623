// The options and help of `merge`.

import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  parseNonEmpty,
  type CommandContext,
} from '../shared/arguments/commander.ts';
import {
  noCauseOption,
  failOnOption,
  htmlOption,
  knownBugsOption,
  updateKnownBugsOption,
  verboseOption,
  waiveOption,
  outputOption,
  reporterOption,
} from '../shared/arguments/shared-options.ts';

const MERGE_HELP = `
The totals, hash, bugs and exit status are those of the same fuzz session on one
machine. To see what happened in each bug, pass the flags that told the shards
what to test, such as --adapter and --known. whitewater.config.json counts as
those flags; to merge where its adapter is not built, add --built-in.

Examples:
  whitewater merge shard-1 shard-2 --out merged
  whitewater merge downloads --adapter ./my-adapter --reporter markdown`;

export function addMergeCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('merge')
    .description('combine the shards of a fuzz session')
    .argument('<folder...>', 'the --out folders of `fuzz --shard`, or a folder above them')
    .addOption(adapterOption())
    .addOption(builtInOption())
    .option('--out <folder>', 'where to save bugs', parseNonEmpty, 'whitewater-out')
    .addOption(htmlOption())
    .addOption(verboseOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(reporterOption())
    .addOption(outputOption())
    .addOption(noCauseOption())
    .addOption(failOnOption('what the shards used'))
    .addOption(waiveOption())
    .addOption(knownBugsOption())
    .addOption(updateKnownBugsOption())
    .addHelpText('after', MERGE_HELP)
    .action(async (folders, typed) => {
      const { mergeCommand } = await import('./action.ts');
      onStatus(await mergeCommand(folders, typed, host));
    });
}
