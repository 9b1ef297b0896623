// The options and help of `run`.

import { type CommandContext, wholeNumberParser } from '../shared/arguments/commander.ts';
import { addRunAndSuiteOptions, RULE_COVERAGE_HELP } from '../shared/arguments/test-options.ts';

const RUN_HELP = `
A seed gives the same run every time. When it searches a folder, \`run\` skips the
paths in that folder's .whitewaterignore.

Examples:
  whitewater run scenarios
  whitewater run my-test.raft --seed random
  whitewater run my-test.raft --seeds 1..10000
  whitewater run my-test.raft:4 --trace
  whitewater run 'scenarios/**/*.raft' --grep "split vote" --trace`;

export function addRunCommand({ program, host, onStatus }: CommandContext): void {
  const run = program
    .command('run')
    .description(
      'Runs the tests in .raft files and explains each failure. PATH is a file, a folder to search, ' +
        'a glob in quotes, or - for standard input. The default is the current folder. To run one ' +
        'test, add any of its line numbers: my-test.raft:12',
    )
    .summary('run the tests in .raft files')
    .argument('[path...]', '', ['.']);
  addRunAndSuiteOptions(run, RULE_COVERAGE_HELP)
    .option('-j, --jobs <count>', 'threads (default: 1)', wholeNumberParser(1, 256))
    .addHelpText('after', RUN_HELP)
    .action(async (paths, options, command) => {
      const { runCommand } = await import('./action.ts');
      onStatus(await runCommand(paths, options, host, command));
    });
}
