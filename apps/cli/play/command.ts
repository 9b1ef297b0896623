// The options and help of `play`.

import {
  parseNonEmpty,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';

const PLAY_HELP = `
Only this machine can reach the playground. It does not change your files.

Examples:
  whitewater play
  whitewater play my-test.raft:12
  whitewater play "#story=figure-8"`;

export function addPlayCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('play')
    .description('edit and run scenarios in the browser')
    .argument('[file]', 'a scenario, FILE:LINE, or a link in quotes')
    .option(
      '--port <number>',
      'the port; 0 for any (default: 7238 if it is free)',
      wholeNumberParser(0, 65_535),
    )
    .option('--no-open', 'do not open a browser')
    .option('-g, --grep <text>', 'open a test whose name contains this text', parseNonEmpty)
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', PLAY_HELP)
    .action(async (file, options) => {
      const { playCommand } = await import('./action.ts');
      onStatus(await playCommand(file, options, host));
    });
}
