// The options that `run` and `suite` share.

import { type Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { plantedBugOption } from '../../../system/common/clone.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  builtInOption,
  editionOption,
  parseNonEmpty,
} from './commander.ts';
import { type SeedRange, TRACE_FORMS } from '../common/run-options.ts';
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
} from './shared-options.ts';

export const RULE_COVERAGE_HELP = 'list each rule as on, waived or off, and why';

export function addRunAndSuiteOptions(command: Command<[string[]]>, coverageHelp: string) {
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
