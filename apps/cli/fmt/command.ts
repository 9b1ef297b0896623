// The options and help of `fmt`.

import type { CommandContext } from '../shared/arguments/commander.ts';

export function addFmtCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('fmt')
    .description('format .raft files in place')
    .argument('<path...>', 'files, folders, globs, or - for standard input')
    .option('--check', 'list files that are not formatted, without changing them')
    .action(async (paths, options) => {
      const { formatCommand } = await import('./action.ts');
      onStatus(await formatCommand(paths, options.check ?? false, host));
    });
}
