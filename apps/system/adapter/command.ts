// `--adapter`: the program that runs another Raft implementation. Only the command line, the API
// and the project file can name an adapter. No shell interprets its command. Windows needs cmd.exe
// to run a script, but every word is escaped for cmd.exe.

import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { parse } from 'shell-quote';
import { Adapter, AdapterFailure } from '../../../sim/protocol/index.ts';
import { commandShell, type Project, shellQuoted } from '../../command-line/index.ts';
import { UsageError } from '../common/exit.ts';
import { projectFileError } from '../project/project-file.ts';
import { dropStaleBytecodeForCommand } from './bytecode.ts';
import { withDebuggerFlag } from './debugger.ts';
import { AdapterProcess, type AdapterProcessOptions } from './process.ts';

/** Seconds that an adapter may take for an answer. */
export const ADAPTER_TIMEOUT_SECONDS = 30;

/**
 * Every adapter opened so far. They share one exit listener, because Node warns if there are many
 * listeners.
 */
const openedAdapters: Adapter[] = [];

/** How an adapter is started. */
export interface AdapterOptions {
  /** The program and its arguments, quoted as for a shell, or as a list. */
  readonly adapter: string | readonly string[];
  readonly adapterTimeout?: number | undefined;
  /** The project file, if `adapter` comes from that file. */
  readonly project?: Project | undefined;
}

/** An adapter whose process `using` ends. `Adapter` also runs in browsers that lack `Symbol.dispose`. */
export class DisposableAdapter extends Adapter implements Disposable {
  [Symbol.dispose](): void {
    this.end();
  }
}

/**
 * Starts an adapter, which runs until it is ended or disposed of, or this process exits. `isStopped` is
 * polled while an answer is late. Errors: a `UsageError` if the adapter cannot be started or does
 * not answer `hello` properly.
 */
export function openAdapter(
  options: AdapterOptions & AdapterProcessOptions,
  isStopped?: () => boolean,
): DisposableAdapter {
  try {
    return startAdapter(options, isStopped);
  } catch (error) {
    const { project } = options;
    if (project === undefined || !(error instanceof UsageError)) throw error;
    throw projectFileError(project.line, error.message, ...error.hint);
  }
}

function startAdapter(
  {
    adapter,
    adapterTimeout = ADAPTER_TIMEOUT_SECONDS,
    project,
    ...processOptions
  }: AdapterOptions & AdapterProcessOptions,
  isStopped?: () => boolean,
): DisposableAdapter {
  const words = typeof adapter === 'string' ? splitCommandIntoWords(adapter) : adapter;
  const { isDebugged = false } = processOptions;
  const command = isDebugged ? withDebuggerFlag(words) : words;
  const silenceMs = isDebugged ? Infinity : adapterTimeout * 1000;
  const cwd = project?.folder;
  dropStaleBytecodeForCommand(words, cwd);
  try {
    const opened = new DisposableAdapter(
      () =>
        new AdapterProcess(command, silenceMs, isStopped, {
          onWarning: warnOnce,
          cwd,
          ...processOptions,
        }),
    );
    opened.budget.allowsGuesses = !isDebugged;
    if (openedAdapters.length === 0)
      process.once('exit', () => openedAdapters.forEach((one) => one.end()));
    openedAdapters.push(opened);
    return opened;
  } catch (error) {
    if (!(error instanceof AdapterFailure)) throw error;
    const missing = project && whyAdapterSeemsUnbuilt(error, command, cwd);
    if (missing !== undefined) {
      const first = project?.build ? 'start the built adapter by hand' : 'build the adapter';
      const hint = `${first}, or correct its command in that line`;
      throw new UsageError(`cannot test this adapter: ${missing}`, hint);
    }
    const said = error.lastOutput.split('\n').map((line) => `  ${line}`);
    throw new UsageError(
      `cannot test this adapter: ${error.message}`,
      ...(error.lastOutput === '' ? [] : ['its last output was:', ...said]),
      adapterFailureHint(error),
    );
  }
}

/**
 * A one-line reason if the failure suggests that the adapter has not been built. It replaces the
 * many lines that an interpreter prints for a missing script.
 */
function whyAdapterSeemsUnbuilt(
  failure: AdapterFailure,
  [, ...words]: readonly string[],
  folder = '.',
): string | undefined {
  const { kind, message, lastOutput } = failure;
  if (kind !== 'exited') return undefined;
  if (lastOutput === '') return message;
  const script = words.find((word) => /\.([cm]?[jt]s|jar|py|sh)$/.test(word));
  if (
    script === undefined ||
    existsSync(resolve(folder, script)) ||
    !lastOutput.includes(basename(script))
  )
    return undefined;
  return `there is no file ${script}`;
}

const printedWarnings = new Set<string>();

function warnOnce(warning: string): void {
  if (!printedWarnings.has(warning)) process.stderr.write(`warning: ${warning}\n`);
  printedWarnings.add(warning);
}

const ADAPTER_FAILURE_HINTS = {
  exited: 'start it by hand to see why; it must wait for calls on standard input',
  panicked: 'docs/reference/protocol.md says what an adapter does',
  silent:
    'it must answer each line at once and flush it; docs/reference/protocol.md has an example',
  unclear:
    'standard output is only for answers, a line of JSON each; see docs/reference/protocol.md',
};

/** What to do about an adapter that has failed. */
export function adapterFailureHint({ kind, message }: AdapterFailure): string {
  if (/`(rpcs|inMemory|server)\b/.test(message))
    return 'docs/reference/servers.md has the declarations of a server';
  const isJson = kind === 'unclear' && message.includes('the adapter’s answer to');
  return isJson
    ? 'docs/reference/protocol.md has the fields of each answer'
    : ADAPTER_FAILURE_HINTS[kind];
}

/**
 * Quotes a program's path as an adapter command for `splitCommandIntoWords`. `path` uses forward
 * slashes.
 */
export function adapterCommandForPath(path: string): string {
  // Prefix a bare file name with `./`, or it would be looked up on the PATH.
  const program = path.includes('/') ? path : `./${path}`;
  if (process.platform !== 'win32') return shellQuoted(program);
  if (/^[\w./:-]+$/.test(program)) return program;
  return program.includes("'") ? `"${program.replace(/[$^]/g, '^$&')}"` : `'${program}'`;
}

/** The shell command that starts an adapter with a file as its input. PowerShell has no `<`. */
export function commandWithInputFile(adapter: string, file: string): string {
  if (commandShell() === 'sh') return `${adapter} < ${shellQuoted(file)}`;
  return `Get-Content ${shellQuoted(file)} | & ${splitCommandIntoWords(adapter).map(shellQuoted).join(' ')}`;
}

/**
 * Splits a command into its program and arguments. Errors: a `UsageError` for syntax that needs a
 * shell, such as a pipe.
 */
export function splitCommandIntoWords(command: string, subject = 'an adapter'): readonly string[] {
  // On Windows, a backslash separates folders, so `^` is the escape character.
  const escape = process.platform === 'win32' ? '^' : '\\';
  const words = parse(command, (name) => `$${name}`, { escape }).map((word) => {
    if (typeof word === 'string') return word;
    if ('pattern' in word) return word.pattern;
    const what = 'comment' in word ? '#' : word.op;
    throw new UsageError(
      `the command of ${subject} does not pass through a shell, so it cannot contain ${what}`,
      'put it in quotes, or put the command into a script',
    );
  });
  if (words.length > 0) return words;
  throw new UsageError('--adapter needs a command', '--adapter ./my-adapter');
}
