// The options and help of `worker`.

import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import {
  queueOption,
  queueTimeoutOption,
  stderrOutOption,
} from '../shared/arguments/shared-options.ts';

const WORKER_HELP = `
A worker serves every \`fuzz --queue\` that has its version of Whitewater and
tests the same code. For that, an adapter must be in whitewater.config.json,
with its "sources". Start and stop a worker at any time. It needs the packages
bullmq and ioredis.

Examples:
  whitewater worker --queue redis://queue.example`;

export function addWorkerCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('worker')
    .description('take fuzz runs from a Redis queue and execute them')
    .addOption(queueOption('the Redis server'))
    .addOption(queueTimeoutOption('as for `fuzz`; a job’s lock lasts a sixth of this time'))
    .option(
      '-j, --jobs <count>',
      'processes (default: one for each core)',
      wholeNumberParser(1, 256),
    )
    .addOption(adapterOption())
    .addOption(builtInOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(stderrOutOption())
    .addHelpText('after', WORKER_HELP)
    .action(async (typed) => {
      const { workerCommand } = await import('./action.ts');
      onStatus(await workerCommand(typed, host));
    });
}
