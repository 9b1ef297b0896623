// Options that several commands have.

import { type Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { EvidenceKind, Stage } from '../../../../sim/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { parseNonEmpty, wholeNumberParser } from './commander.ts';
import { REPORTER_NAMES } from '../common/run-options.ts';

/** The most runs that `fuzz` and `shrink` make. */
export const MAX_RUNS_FLAG_VALUE = 1_000_000_000;

/**
 * Adds the options that configure a random run, such as `--nodes`, except for `--profile`. The
 * function is not generic in the command's type, because its type declaration would be huge.
 */
export function addRandomRunOptions(command: Command) {
  const pace = new Option(
    '--pace <name>',
    'inject faults continuously, or in steps with waits between them',
  );
  return command
    .option('--nodes <count>', 'initial number of voters')
    .option('--learners <count>', 'initial number of learners')
    .option('--clients <count>', 'number of concurrent clients')
    .option('--keys <count>', 'number of keys that clients use')
    .option('--ticks <count>', 'how long to inject faults before the cluster must recover')
    .option('--gap <ticks>', 'typical time between faults or operations')
    .addOption(pace.choices(['steady', 'stepwise'] as const))
    .option('--unrestricted', 'allow more data loss than the cluster can recover from');
}

export function knownBugsOption() {
  const help = 'do not fail on the known bugs that this file lists';
  return new Option('--known <file>', help).argParser(parseNonEmpty);
}

export function updateKnownBugsOption() {
  const help = 'add new failures to the --known file';
  return new Option('--update-known', help).conflicts('waive');
}

export function failOnOption(usual = 'what the adapter asks for, or convention') {
  const help = `what fails a run: outcome (only user-visible failures), act (also unsafe messages and writes) or convention (every rule); default: ${usual}`;
  return new Option('--fail-on <evidence>', help).argParser((typed): EvidenceKind => {
    if (typed === 'outcome' || typed === 'act' || typed === 'convention') return typed;
    throw new InvalidArgumentError(
      'Use outcome (only user-visible failures), act (also unsafe messages and writes) or convention (every rule).',
    );
  });
}

/** The `--stage` option. Its value is validated later, by `validateStageOption`. */
export function stageOption() {
  const help =
    'how far the Raft is written: elections, replication (also writes and reads) or persistence (also restarts); default: test everything';
  return new Option('--stage <name>', help).argParser((typed) => typed as Stage);
}

/**
 * Validates `--stage` just before a command runs. An option parser could do that only if `--help`
 * loaded the scenario language too, which is slow.
 */
export async function validateStageOption(typed: unknown): Promise<void> {
  if (typed === undefined) return;
  const mistake = (await import('../../../../dsl/index.ts')).stageMistake(typed);
  if (mistake !== undefined) throw new UsageError(`--stage: ${mistake.message}`, ...mistake.hints);
}

export function withoutPowerCutsOption() {
  return new Option('--without-power-cuts', 'let a server’s unsynced data survive each crash');
}

/** The `--waive` option. Its values are validated later, by `validateWaiveOption`. */
export function waiveOption() {
  return new Option('--waive <rule>', 'turn off this rule; can be repeated').argParser(
    (typed, earlier: readonly string[] | undefined): readonly string[] => [
      ...(earlier ?? []),
      parseNonEmpty(typed),
    ],
  );
}

/** Validates `--waive` just before a command runs, so that `--help` need not load the rules. */
export async function validateWaiveOption(typed: unknown): Promise<void> {
  if (!Array.isArray(typed)) return;
  const { waiverMistake } = await import('../../../../dsl/index.ts');
  for (const rule of typed as readonly string[]) {
    const mistake = waiverMistake(rule);
    if (mistake === undefined) continue;
    const hint = rule.includes(',') ? 'give each rule its own --waive' : mistake.hint.text;
    throw new UsageError(`--waive: ${mistake.message}`, hint);
  }
}

export function stderrOutOption() {
  return new Option('--stderr-out <file>', 'write the adapter’s stderr to this file').argParser(
    parseOutputFilePath,
  );
}

export function callsOutOption() {
  return new Option(
    '--calls-out <file>',
    'save the protocol calls of the first failing run, or else of the last run',
  ).argParser(parseOutputFilePath);
}

export function queueOption(help: string) {
  return new Option('--queue [url]', `${help} (without a URL: $WHITEWATER_QUEUE)`);
}

export function queueTimeoutOption(help: string) {
  return new Option('--queue-timeout <seconds>', `${help} (default: 60)`).argParser(
    wholeNumberParser(1, 1e6),
  );
}

export function verboseOption() {
  return new Option('-v, --verbose', 'also print stacks, library logs, waivers and skips');
}

export function noCauseOption() {
  return new Option('--no-cause', 'do not search for the lines that cause a failure');
}

export function htmlOption(
  help = 'write an HTML report with a viewer for each failure to this folder',
) {
  return new Option('--html <folder>', help).argParser((typed) => {
    if (!/\.(raft(:\d+)?|html)$/.test(typed)) return parseNonEmpty(typed);
    throw new InvalidArgumentError('That is a file. Name a folder, as in --html pages');
  });
}

export function parseHtmlFilePath(typed: string): string {
  if (/\.html?$/i.test(typed)) return typed;
  throw new InvalidArgumentError('A browser needs the ending .html, as in --out run.html');
}

/** Parses the path of an output file. Rejects a `.raft` file, which is probably the file to run. */
export function parseOutputFilePath(typed: string): string {
  if (!/\.raft$/i.test(typed)) return parseNonEmpty(typed);
  throw new InvalidArgumentError('That is a scenario. Use another file, such as trace.jsonl.');
}

export function reporterOption() {
  return new Option('--reporter <name>', 'format of the report')
    .choices(REPORTER_NAMES)
    .conflicts('json');
}

export const OUTPUT_HELP = 'write the report to this file, and text to the terminal';

/** `--output` for a command that also has `--out` or `--save`, where `-o` could mean either. */
export function outputOption() {
  return new Option('--output <file>', OUTPUT_HELP).argParser(parseOutputFilePath);
}
