// Sets up Commander, the command-line parser, to write to a `CommandHost` and to report usage
// errors in Whitewater's format.

import {
  Command,
  CommanderError,
  type CommandUnknownOpts,
  InvalidArgumentError,
  Option,
} from '@commander-js/extra-typings';
import type { EditionName } from '../../../../sim/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../system/common/exit.ts';
import { yieldToEventLoop, type CommandHost } from '../../../system/common/host.ts';
import { groupCommandsForHelp, groupFlagsForHelp } from './help-groups.ts';
import { printErrorForUser } from '../common/mistakes.ts';

/** The arguments with which each `add…` function in commands/ declares its command. */
export interface CommandContext {
  readonly program: Command;
  readonly host: CommandHost;
  /** Called with the exit status of the command that ran. */
  readonly onStatus: (status: ExitStatus) => void;
}

/** Creates a Commander program with our help format and no subcommands yet. */
export function createCommanderProgram(name: string, host: CommandHost): Command {
  return new Command(name)
    .helpOption('-h, --help', 'print help')
    .configureHelp({
      // Descriptions are written for the command list, in lower case and without a full stop. A
      // command's own help shows its description as a sentence.
      commandDescription: (command) =>
        command
          .description()
          .replace(/^[a-z]/, (letter) => letter.toUpperCase())
          .replace(/[a-z]$/, '$&.'),
      subcommandTerm: (command) => command.name(),
      groupItems: (_all, items) =>
        items.at(0) instanceof Option ? groupFlagsForHelp(items) : groupCommandsForHelp(items),
    })
    .configureOutput({
      writeOut: (text) => host.out.write(text),
      writeErr: (text) => host.err.write(text),
      getOutHelpWidth: () => Math.min(host.out.columns, 100),
      getErrHelpWidth: () => Math.min(host.err.columns, 100),
      // `runCommandCatchingErrors` prints usage errors, so Commander must not.
      outputError: () => undefined,
    })
    .exitOverride();
}

/** Calls `run`, and returns the exit status. Never throws: an error is explained on stderr. */
export async function runCommandCatchingErrors(
  program: Command,
  words: readonly string[],
  host: CommandHost,
  run: () => Promise<ExitStatus>,
): Promise<ExitStatus> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT_STATUS.ok;
    // No command was given, and Commander has printed the help.
    if (error instanceof CommanderError && error.code === 'commander.help')
      return EXIT_STATUS.usage;
    const name = (await setCommandNameAsInvoked(host)) ?? program.name();
    // Ctrl-C also kills an adapter that is starting, which looks like a usage error. Yield twice,
    // because the first turn of the event loop may end before signals are delivered.
    await yieldToEventLoop();
    await yieldToEventLoop();
    if (error instanceof UsageError && host.interrupted.aborted) return EXIT_STATUS.interrupted;
    const mistake =
      error instanceof CommanderError
        ? await usageErrorFromCommander(error, program, name, words)
        : error;
    return await printErrorForUser(mistake, (text) => host.err.write(text));
  }
}

/**
 * Sets the command name that reports print to the one that the user typed, such as
 * `node bin/whitewater.js`, and returns that name. The imports are lazy, so that `--help` stays
 * fast.
 */
export async function setCommandNameAsInvoked({
  folder,
  script,
}: CommandHost): Promise<string | undefined> {
  if (script === undefined) return undefined;
  const { invocationCommandFor, detectShell } = await import('../../../system/common/started.ts');
  const { setCommandName, setCommandShell } = await import('../../../command-line/index.ts');
  setCommandShell(detectShell());
  const name = invocationCommandFor(folder, script);
  setCommandName(name);
  return name;
}

/** Converts a Commander error into a `UsageError` with a hint. */
async function usageErrorFromCommander(
  error: CommanderError,
  program: Command,
  name: string,
  words: readonly string[],
): Promise<UsageError> {
  const { message } = error;
  const [typed = ''] = words;
  const [, sentence = '', proposal] =
    /^(?:error: )?([^]*?)(?:\n\(([^\n]*)\))?$/.exec(message) ?? [];
  const isCommand = program.commands.some((command) => command.name() === typed);
  if (!isCommand && /\.raft(:\d+)?$/.test(typed)) {
    return new UsageError(`${typed} is not a command`, `to run it: ${name} run ${typed}`);
  }
  const meant = await correctedCommandLine(error, program, words);
  if (meant !== undefined) {
    const { shellQuoted } = await import('../../../command-line/index.ts');
    return new UsageError(sentence, `type ${name} ${meant.map(shellQuoted).join(' ')}`);
  }
  const help = `type ${name} ${isCommand ? `${typed} ` : ''}--help`;
  return new UsageError(sentence, proposal?.replace('Did', 'did') ?? help);
}

/**
 * If the user typed another tool's command or flag, returns the command line with Whitewater's
 * equivalent. Otherwise it returns undefined.
 */
async function correctedCommandLine(
  { code, message }: CommanderError,
  program: Command,
  words: readonly string[],
): Promise<string[] | undefined> {
  const { translateCommandSynonym, translateFlagSynonym } = await import('./habits.ts');
  if (code === 'commander.unknownCommand') return translateCommandSynonym(words);
  const command = program.commands.find((one) => one.name() === words[0]);
  if (command === undefined) return undefined;
  // Commander's error names the flag only in its message text. A time with a unit, such as
  // `--seconds 30s`, is reported as an invalid argument and not as an unknown flag.
  const [, flag] =
    /^error: unknown option '([^']*)'/.exec(message) ??
    /^error: option '(--seconds|--minutes) [^']*' argument '\d+[a-z]+'/.exec(message) ??
    [];
  return flag === undefined ? undefined : translateFlagSynonym(words, flag, command);
}

/** Returns an option parser for a whole number from `min` to `max`, inclusive. */
export function wholeNumberParser(min: number, max: number): (typed: string) => number {
  return (typed) => {
    const number = /^\d{1,10}$/.test(typed) ? Number(typed) : NaN;
    if (number >= min && number <= max) return number;
    throw new InvalidArgumentError(`Use a whole number from ${min} to ${max}.`);
  };
}

/** Parses an option's value as a number above 0, such as 0.5. */
export function parsePositiveDecimal(typed: string): number {
  const number = /^\d{1,6}(\.\d{1,3})?$/.test(typed) ? Number(typed) : 0;
  if (number > 0) return number;
  throw new InvalidArgumentError('Use a number above 0 and below 1000000.');
}

/** Parses an option's value as a text or path, which must not be empty. */
export function parseNonEmpty(typed: string): string {
  if (typed !== '') return typed;
  throw new InvalidArgumentError('It must not be empty.');
}

/** The `--adapter` option, which every command that runs tests has. */
export function adapterOption() {
  const help =
    'test the library behind this adapter (default: the one in whitewater.config.json, or else the built-in Raft)';
  return new Option('--adapter <command>', help).argParser(parseNonEmpty);
}

export function builtInOption() {
  const help = 'test the built-in Raft, not the one in whitewater.config.json';
  return new Option('--built-in', help).conflicts('adapter');
}

export function adapterTimeoutOption() {
  const help = 'timeout for each call to the adapter (default: 30)';
  return new Option('--adapter-timeout <seconds>', help).argParser(parsePositiveDecimal);
}

/** The `--edition` option. Its value is validated later, by `validateEditionOption`. */
export function editionOption(
  help = 'the edition that generates `run random` in files without an `edition` line (default: the project’s, or else the newest)',
) {
  return new Option('--edition <name>', help).argParser((typed) => typed as EditionName);
}

/**
 * Validates and normalizes `--edition` just before a command runs. An option parser cannot do this,
 * because `--help` would then have to wait for the simulator to load.
 */
export async function validateEditionOption(command: CommandUnknownOpts): Promise<void> {
  const typed = command.getOptionValue('edition');
  if (typed === undefined) return;
  const { normalizeEditionName, editionProblems, NEWEST_EDITION } =
    await import('../../../../sim/index.ts');
  const meant = normalizeEditionName(typed);
  if (meant !== typed) command.setOptionValueWithSource('edition', meant, 'cli');
  const problem = editionProblems(meant).at(0);
  if (problem === undefined) return;
  throw new UsageError(
    problem,
    `the newest that this version knows is --edition ${NEWEST_EDITION}`,
  );
}
