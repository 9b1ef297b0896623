// The options and help of `suite`.

import { type CommandContext, wholeNumberParser } from '../shared/arguments/commander.ts';
import { addRunAndSuiteOptions, RULE_COVERAGE_HELP } from '../shared/arguments/test-options.ts';
import { suiteTopics } from '../shared/common/suite-topics.ts';

const SUITE_HELP = `
Without --adapter or whitewater.config.json, it tests the built-in Raft.
With --bail and --watch, the last failures run first, and then the cheap tests.

Examples:
  whitewater suite --adapter ./my-adapter
  whitewater suite elections commit --adapter ./my-adapter --seeds 1..20
  whitewater suite --adapter ./my-adapter --grep "Figure 8" --trace
  whitewater suite --adapter ./my-adapter --known known.json --update-known`;

export function addSuiteCommand({ program, host, onStatus }: CommandContext): void {
  const suite = program
    .command('suite')
    .description(
      'Runs the bundled scenarios that every Raft must pass, and summarizes the results by topic. A test is inconclusive if the library cannot complete its setup.',
    )
    .summary('run the bundled test suite on a library')
    .argument('[topic...]', 'such as elections, or one file: commit/figure-8.raft (default: all)');
  addRunAndSuiteOptions(
    suite,
    `${RULE_COVERAGE_HELP}; also list the cases of the protocol that no node reached`,
  )
    .option('-j, --jobs <count>', 'threads (default: one for each core)', wholeNumberParser(1, 256))
    .addHelpText(
      'after',
      ({ command }) =>
        `\n${command.createHelp().boxWrap(`Topics: ${suiteTopics().join(', ')}`, 80)}\n${SUITE_HELP}`,
    )
    .action(async (topics, options, command) => {
      const { suiteCommand } = await import('./action.ts');
      onStatus(await suiteCommand(topics, options, host, command));
    });
}
