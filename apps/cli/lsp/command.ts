// The options and help of `lsp`.

import { Option } from '@commander-js/extra-typings';
import type { CommandContext } from '../shared/arguments/commander.ts';

const LSP_HELP = `
Your editor starts this command and exchanges JSON with it. It runs tests on the
built-in Raft, and starts no program. docs/reference/editors.md has the
setup for VS Code and Neovim.

Examples:
  whitewater lsp --stdio
  whitewater lsp --grammar > raft.tmLanguage.json`;

export function addLspCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('lsp')
    .description('start the language server for your editor')
    .option('--stdio', 'run the language server on standard input and output')
    .addOption(new Option('--grammar', 'print the TextMate grammar as JSON').conflicts('stdio'))
    // Some editors pass this flag, and the language server library reads it itself.
    .addOption(new Option('--clientProcessId <id>').hideHelp())
    .addHelpText('after', LSP_HELP)
    .action(async (typed) => {
      const { lspCommand } = await import('./action.ts');
      onStatus(await lspCommand(typed, host));
    });
}
