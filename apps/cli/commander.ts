// The library that reads command lines, set up to write to a host and to explain mistakes as all our commands do.

import {
  Command,
  CommanderError,
  type CommandUnknownOpts,
  InvalidArgumentError,
  Option,
} from '@commander-js/extra-typings';
import type { EditionName } from '../../sim/index.ts';
import { EXIT, type ExitStatus, UsageError } from '../system/exit.ts';
import { breathe, type Host } from '../system/host.ts';
import { groupedCommands, groupedFlags } from './help-groups.ts';
import { explain } from './mistakes.ts';

/** What a command needs to add itself to the program. */
export interface Setting {
  readonly program: Command;
  readonly host: Host;
  /** Takes the exit status of the command that ran. */
  readonly onStatus: (status: ExitStatus) => void;
}

/** A program without commands. */
export function newProgram(name: string, host: Host): Command {
  return new Command(name)
    .helpOption('-h, --help', 'print help')
    .configureHelp({
      // Commands are described in a list, where texts begin small and have no stop.
      commandDescription: (command) =>
        command
          .description()
          .replace(/^[a-z]/, (letter) => letter.toUpperCase())
          .replace(/[a-z]$/, '$&.'),
      subcommandTerm: (command) => command.name(),
      groupItems: (_all, items) =>
        items.at(0) instanceof Option ? groupedFlags(items) : groupedCommands(items),
    })
    .configureOutput({
      writeOut: (text) => host.out.write(text),
      writeErr: (text) => host.err.write(text),
      getOutHelpWidth: () => Math.min(host.out.columns, 100),
      getErrHelpWidth: () => Math.min(host.err.columns, 100),
      // `runProgram` explains mistakes.
      outputError: () => undefined,
    })
    .exitOverride();
}

/** Does what a program was asked for. Never throws: explains what went wrong. Returns the exit status. */
export async function runProgram(
  program: Command,
  words: readonly string[],
  host: Host,
  run: () => Promise<ExitStatus>,
): Promise<ExitStatus> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.ok;
    // The help was printed, since nothing was typed.
    if (error instanceof CommanderError && error.code === 'commander.help') return EXIT.usage;
    const name = (await nameAsStarted(host)) ?? program.name();
    // Ctrl-C also ends an adapter that is starting. The first turn may end before signals are read.
    await breathe();
    await breathe();
    if (error instanceof UsageError && host.interrupted.aborted) return EXIT.interrupted;
    const mistake =
      error instanceof CommanderError ? await mistakeOf(error, program, name, words) : error;
    return await explain(mistake, (text) => host.err.write(text));
  }
}

/** Makes reports name the command as it was started. Runs late, because `--help` must not wait for it. */
export async function nameAsStarted({ folder, script }: Host): Promise<string | undefined> {
  if (script === undefined) return undefined;
  const { commandIn, shellOf } = await import('../system/started.ts');
  const { setCommandName, setCommandShell } = await import('../../sim/view/index.ts');
  setCommandShell(shellOf());
  const name = commandIn(folder, script);
  setCommandName(name);
  return name;
}

/** An error of the library, as one of ours. */
async function mistakeOf(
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
  const meant = await meantWords(error, program, words);
  if (meant !== undefined) {
    const { shellQuoted } = await import('../../sim/view/index.ts');
    return new UsageError(sentence, `type ${name} ${meant.map(shellQuoted).join(' ')}`);
  }
  const help = `type ${name} ${isCommand ? `${typed} ` : ''}--help`;
  return new UsageError(sentence, proposal?.replace('Did', 'did') ?? help);
}

/** What to type instead, if the mistake is a habit from another tool. */
async function meantWords(
  { code, message }: CommanderError,
  program: Command,
  words: readonly string[],
): Promise<string[] | undefined> {
  const { withOurCommand, withOurFlag } = await import('./habits.ts');
  if (code === 'commander.unknownCommand') return withOurCommand(words);
  const command = program.commands.find((one) => one.name() === words[0]);
  if (command === undefined) return undefined;
  // The library names the flag only in its message. A time with a unit is an invalid argument.
  const [, flag] =
    /^error: unknown option '([^']*)'/.exec(message) ??
    /^error: option '(--seconds|--minutes) [^']*' argument '\d+[a-z]+'/.exec(message) ??
    [];
  return flag === undefined ? undefined : withOurFlag(words, flag, command);
}

/** For options that take a whole number. Both bounds are allowed. */
export function wholeNumber(min: number, max: number): (typed: string) => number {
  return (typed) => {
    const number = /^\d{1,10}$/.test(typed) ? Number(typed) : NaN;
    if (number >= min && number <= max) return number;
    throw new InvalidArgumentError(`Use a whole number from ${min} to ${max}.`);
  };
}

/** For options that take a number above 0, such as 0.5. */
export function decimal(typed: string): number {
  const number = /^\d{1,6}(\.\d{1,3})?$/.test(typed) ? Number(typed) : 0;
  if (number > 0) return number;
  throw new InvalidArgumentError('Use a number above 0 and below 1000000.');
}

/** For options that take a text or a path. */
export function nonEmpty(typed: string): string {
  if (typed !== '') return typed;
  throw new InvalidArgumentError('It must not be empty.');
}

/** The option that tests another implementation, which all commands that run tests have. */
export function adapterOption() {
  const help =
    'test the library behind this adapter (default: the one in whitewater.config.json, or else the built-in Raft)';
  return new Option('--adapter <command>', help).argParser(nonEmpty);
}

export function builtInOption() {
  const help = 'test the built-in Raft, not the one in whitewater.config.json';
  return new Option('--built-in', help).conflicts('adapter');
}

export function adapterTimeoutOption() {
  const help = 'timeout for each call to the adapter (default: 30)';
  return new Option('--adapter-timeout <seconds>', help).argParser(decimal);
}

/** `checkEdition` checks its value. */
export function editionOption(
  help = 'the edition of files without an `edition` line (default: the project’s, or else 0.5)',
) {
  return new Option('--edition <name>', help).argParser((typed) => typed as EditionName);
}

/** Runs before a command, because `--help` must not wait for the simulator to load. */
export async function checkEdition(command: CommandUnknownOpts): Promise<void> {
  const typed = command.getOptionValue('edition');
  if (typed === undefined) return;
  const { normalizeEditionName, editionProblems, NEWEST_EDITION } =
    await import('../../sim/index.ts');
  const meant = normalizeEditionName(typed);
  if (meant !== typed) command.setOptionValueWithSource('edition', meant, 'cli');
  const problem = editionProblems(meant).at(0);
  if (problem === undefined) return;
  throw new UsageError(
    problem,
    `the newest that this version knows is --edition ${NEWEST_EDITION}`,
  );
}
