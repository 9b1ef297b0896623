// The help of `complete`. Shells pass it unfinished command lines, so its action runs before the parser.

import type { CommandContext } from '../shared/arguments/commander.ts';

const COMPLETE_HELP = `
Add the line for your shell to its start-up file:
  bash        source <(whitewater complete bash)
  zsh         source <(whitewater complete zsh)
  fish        whitewater complete fish | source
  powershell  whitewater complete powershell | Out-String | Invoke-Expression`;

export function addCompleteCommand({ program }: CommandContext): void {
  program
    .command('complete')
    .description('print the completion script for a shell')
    .argument('<shell>', 'bash, zsh, fish or powershell')
    .addHelpText('after', COMPLETE_HELP);
}
