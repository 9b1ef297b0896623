// Declares `run` and `suite`, the commands that run tests.

import { type Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { plantedBugOption } from '../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  parseNonEmpty,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import { type SeedRange, TRACE_FORMS } from '../shared/common/run-options.ts';
import {
  callsOutOption,
  noCauseOption,
  failOnOption,
  htmlOption,
  knownBugsOption,
  stageOption,
  stderrOutOption,
  parseOutputFilePath,
  updateKnownBugsOption,
  verboseOption,
  waiveOption,
  withoutPowerCutsOption,
  reporterOption,
  OUTPUT_HELP,
} from '../shared/arguments/shared-options.ts';
import { suiteTopics } from '../shared/common/suite-topics.ts';

const RULE_COVERAGE_HELP = 'list each rule as on, waived or off, and why';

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
      const { runCommand } = await import('../shared/testing/run-tests.ts');
      onStatus(await runCommand(paths, options, host, command));
    });
}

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
      const { suiteCommand } = await import('../suite/action.ts');
      onStatus(await suiteCommand(topics, options, host, command));
    });
}

/** Adds the options that `run` and `suite` share. */
function addRunAndSuiteOptions(command: Command<[string[]]>, coverageHelp: string) {
  return command
    .addOption(adapterOption())
    .addOption(builtInOption())
    .option(
      '-s, --seed <seed>',
      'a number, a word, or `random` to generate one; a `seed` line in a file overrides it',
      '1',
    )
    .addOption(
      new Option(
        '--seeds <range>',
        'run each test with many seeds, such as 1..10000, and shrink its first failure',
      )
        .argParser(parseSeedRange)
        .conflicts(['seed', 'update', 'trace', 'traceForm', 'traceOut', 'request']),
    )
    .option('-g, --grep <text>', 'run only tests whose name contains this text', parseNonEmpty)
    .option('--bail', 'stop at the first failure')
    .addOption(
      new Option('-u, --update', 'rewrite the expected output below `show` statements').conflicts([
        'trace',
        'traceForm',
        'traceOut',
        'request',
        'checkDeterminism',
      ]),
    )
    .addOption(verboseOption())
    .option('--trace', 'print every event')
    .addOption(new Option('--trace-form <form>', 'how to print events').choices(TRACE_FORMS))
    .option(
      '--trace-out <file>',
      'write every event to this file, as JSON lines',
      parseOutputFilePath,
    )
    .option('--request <name>', 'show what happened to a request, such as c1.3')
    .option('--json', 'print one JSON object per line')
    .addOption(reporterOption())
    .option('-o, --output <file>', OUTPUT_HELP)
    .addOption(
      new Option('-w, --watch', 'run again when a test or a source changes').conflicts('output'),
    )
    .addOption(htmlOption().conflicts('update'))
    .option('--strict', 'fail on statements that have no effect, and on checks that cannot fail')
    .option('--coverage', coverageHelp)
    .option('--check-determinism', 'run each test twice and compare')
    .addOption(
      new Option('--repl-on-failure', 'open the REPL at the first failure').conflicts([
        'update',
        'watch',
        'json',
        'reporter',
      ]),
    )
    .addOption(debuggerOption())
    .addOption(editionOption())
    .addOption(adapterTimeoutOption())
    .addOption(plantedBugOption())
    .addOption(noCauseOption())
    .addOption(failOnOption())
    .addOption(waiveOption())
    .addOption(withoutPowerCutsOption())
    .addOption(stageOption())
    .addOption(knownBugsOption())
    .addOption(
      updateKnownBugsOption().conflicts(['update', 'watch', 'trace', 'traceForm', 'traceOut']),
    )
    .addOption(stderrOutOption())
    .addOption(callsOutOption());
}

/**
 * Builds the `--debugger` option. It conflicts with every flag that would run a test twice, or in
 * another process.
 */
function debuggerOption() {
  return new Option(
    '--debugger',
    'run each test once, with no timeout and the adapter’s stderr shown',
  )
    .implies({ bail: true, cause: false })
    .conflicts([
      ...['seeds', 'jobs', 'update', 'watch', 'strict', 'checkDeterminism', 'replOnFailure'],
      ...['html', 'adapterTimeout', 'updateKnown', 'callsOut'],
    ]);
}

function parseSeedRange(text: string): SeedRange {
  const [first, last] = /^(\d{1,15})\.\.(\d{1,15})$/.exec(text)?.slice(1).map(Number) ?? [];
  if (first === undefined || last === undefined) {
    const [, from = 1, to = 10_000] =
      /^(?:(\d{1,15})(?:-|:|\.{3}))?([1-9]\d{0,14})$/.exec(text) ?? [];
    throw new InvalidArgumentError(
      `Give the first and the last seed, as in --seeds ${from}..${to}`,
    );
  }
  if (first <= last) return { first, last };
  throw new InvalidArgumentError(`The range runs backwards; type --seeds ${last}..${first}`);
}
