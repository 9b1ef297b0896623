// The options and help of `check`.

import type { CommandContext } from '../shared/arguments/commander.ts';

export function addCheckCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('check')
    .description('check .raft files for errors without running them')
    .argument('[path...]', 'files, folders, globs, or -', ['.'])
    .option('--json', 'print one JSON object per line')
    .action(async (paths, options) => {
      const { checkFilesCommand } = await import('./action.ts');
      onStatus(await checkFilesCommand(paths, options.json ?? false, host));
    });
}
