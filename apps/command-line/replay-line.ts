// Builds the command lines that reports suggest for reproducing a test.

import type { EditionName, Stage, Strictness } from '../../sim/index.ts';
import { commandName } from './command-name.ts';
import { shellQuoted, quotedCommand } from './quoting.ts';
import { PLAIN } from '../../sim/view/index.ts';

/** The name of standard input in messages. */
export const STANDARD_INPUT = '<stdin>';

/**
 * The options that select the Raft under test and how strictly it is judged. Without any, it is the built-in
 * Raft.
 */
export interface TestTargetOptions extends Strictness {
  /** The folder of a planted bug. */
  readonly bug?: string | undefined;
  /** The command that starts an adapter. */
  readonly adapter?: string | undefined;
  /** Seconds that the adapter may take for an answer. */
  readonly adapterTimeout?: number | undefined;
  /** Whether a server's files survive each crash, whatever its adapter declares. */
  readonly withoutPowerCuts?: true | undefined;
  /** The edition of tests without an `edition` line. */
  readonly edition?: EditionName | undefined;
  /**
   * The project file's edition, which `edition` overrides. Commands read it from that file, so it needs no
   * flag.
   */
  readonly projectEdition?: EditionName | undefined;
  /** The path of the list of known bugs. */
  readonly known?: string | undefined;
  /** The project file, if `adapter` or a service is from there. */
  readonly project?: Project | undefined;
  /** Whether a command needs `--built-in`, because a project file would otherwise select an adapter. */
  readonly builtIn?: boolean | undefined;
}

/** What a project file says. */
export interface Project {
  /** It has either the command of an adapter, or the path of the module of a service. */
  readonly adapter?: string | undefined;
  readonly service?: string | undefined;
  /** Whether the service is no module, but the program that the key `machine` names. */
  readonly isProgram?: boolean;
  readonly known?: string | undefined;
  /** The absolute path of the folder in which the adapter starts. Default: the current one. */
  readonly folder?: string;
  /** The line of `adapter` or `service` in the project file, from 1. */
  readonly line: number;
  /** The command that builds the adapter. */
  readonly build?: ValueWithLine<string> | undefined;
  /** Patterns for the files that the adapter is made from. Never empty. */
  readonly sources?: readonly ValueWithLine<string>[] | undefined;
  /** The edition of the project's own scenarios and of its fuzz sessions. */
  readonly edition?: ValueWithLine<EditionName> | undefined;
  readonly stage?: ValueWithLine<Stage> | undefined;
}

/** A value in the project file, with its line. */
interface ValueWithLine<Value> {
  readonly value: Value;
  readonly line: number;
}

/** What a command needs to run one test again. */
export interface Replay {
  readonly file: string;
  /** The value for `--seed`. Null if the file sets a non-numeric seed, which applies without the flag. */
  readonly seed: string | null;
  /** The line number that selects the test in its file. Null if the file has only one test. */
  readonly line: number | null;
  /** The test's name for `--grep`. Null unless `for` lines expand the test's line into several tests. */
  readonly name: string | null;
  readonly tested?: TestTargetOptions | undefined;
  /** Whether the test ran with `--strict`. */
  readonly isStrict?: boolean;
  /**
   * The test's file in the suite, such as `commit/figure-8.raft`. Set if only `suite`, not `run`, reproduces
   * the result.
   */
  readonly suite?: string;
  /** The replay id of a random run, which has no file. */
  readonly replayId?: string;
  /** @internal If `replayId` is only the seed of the run: all options that it needs, as typed. */
  readonly seedOptions?: string;
  /** The HTML file that shows the run in the viewer, if one was written. */
  readonly page?: string;
  /** The command that starts Whitewater. Set when Whitewater runs as a library inside another program. */
  readonly program?: string | undefined;
}

/** How to select a test among all tests of its file. */
export function replayOf(
  { file, seed }: { readonly file: string; readonly seed: string },
  test: TestInFile,
  all: readonly TestInFile[],
  tested?: TestTargetOptions,
): Replay {
  const sameLine = all.filter(({ line }) => line === test.line);
  return {
    file,
    // A seed that the file sets applies without `--seed`, so the command repeats it only if it is a number.
    seed: test.seed === null || /^[0-9]+$/.test(seed) ? seed : null,
    line: all.length === 1 ? null : test.line,
    name: sameLine.length === 1 ? null : test.name,
    tested,
  };
}

interface TestInFile {
  /** The seed that the test's file sets; null if it sets none. */
  readonly seed: object | null;
  readonly line: number;
  readonly name: string;
}

/** The command that repeats the test with its trace. */
export function traceCommandLine(replay: Replay): string {
  return `${reproduceCommandLine(replay)} --trace`;
}

/** The command that repeats the test or the replay id. `command` replaces `run` or `replay`. */
export function reproduceCommandLine(replay: Replay, command?: string): string {
  const { tested, replayId, program = commandName() } = replay;
  if (replayId === undefined) return rerunCommandLine(replay, command);
  // A replay id already has its stage, and one without `:on=` implies the built-in Raft, so omit those flags.
  const own = { ...tested, stage: undefined };
  const options =
    replay.seedOptions ??
    targetFlagsText(replayId.includes(':on=') ? own : { ...own, builtIn: false });
  return `${program} ${command ?? 'replay'} ${shellQuoted(replayId)}${options}`;
}

/**
 * The command that opens the REPL where the test fails. Null for standard input, which cannot be read again,
 * and for a test that needs `suite`, where the REPL would stop at an earlier line.
 */
export function replCommandLine(replay: Replay): string | null {
  if (replay.file === STANDARD_INPUT && replay.replayId === undefined) return null;
  if (replay.suite !== undefined) return null;
  return `${reproduceCommandLine(replay)} --repl-on-failure`;
}

/** The command that repeats the test. */
function rerunCommandLine(replay: Replay, command = 'run'): string {
  const { file, seed, line, name, tested, isStrict, suite, program = commandName() } = replay;
  const place = line === null || file === STANDARD_INPUT ? '' : `:${line}`;
  const pick = name === null ? '' : ` --grep ${shellQuoted(name)}`;
  const pin = seed === null ? '' : ` --seed ${shellQuoted(seed)}`;
  const strict = isStrict === true ? ' --strict' : '';
  const [verb, path] = suite === undefined ? [command, fileArgumentOf(file)] : ['suite', suite];
  return `${program} ${verb} ${shellQuoted(`${path}${place}`)}${pick}${pin}${strict}${targetFlagsText(tested)}`;
}

/** Copies only the fields of `TestTargetOptions` out of a larger object of options. */
export function pickTargetOptions(tested: TestTargetOptions): TestTargetOptions {
  const { bug, adapter, adapterTimeout, edition, known, failOn, waive, stage, project, builtIn } =
    tested;
  const { projectEdition, withoutPowerCuts } = tested;
  return {
    projectEdition,
    bug,
    adapter,
    adapterTimeout,
    withoutPowerCuts,
    edition,
    known,
    failOn,
    waive,
    stage,
    project,
    builtIn,
  };
}

/** The options that have to be typed: those that neither the project file nor another option implies. */
export function withoutImpliedOptions(options: TestTargetOptions): TestTargetOptions {
  const { project, projectEdition: _implied, builtIn, ...typed } = options;
  if (typed.adapter === undefined)
    return builtIn === true && typed.bug === undefined ? { ...typed, builtIn } : typed;
  if (typed.adapter !== project?.adapter) return typed;
  const known = typed.known === project.known ? undefined : typed.known;
  const stage = typed.stage === project.stage?.value ? undefined : typed.stage;
  return { ...typed, adapter: undefined, stage, known };
}

/** The command that checks the adapter. */
export function checkAdapterLine(tested: TestTargetOptions): string {
  const { adapter, stage } = withoutImpliedOptions(tested);
  const named = adapter === undefined ? '' : ` ${quotedCommand(adapter)}`;
  return `${commandName()} check-adapter${named}${stage === undefined ? '' : ` --stage ${stage}`}`;
}

/**
 * The flags that select the same Raft and strictness again, each with a leading space. Empty for the defaults.
 */
export function targetFlagsText(tested: TestTargetOptions = {}): string {
  const typed = withoutImpliedOptions(tested);
  const { builtIn, bug, adapter, adapterTimeout, edition, known, failOn, waive = [] } = typed;
  return [
    ...(builtIn === true ? [' --built-in'] : []),
    ...(bug === undefined ? [] : [` --bug ${shellQuoted(bug)}`]),
    ...(adapter === undefined ? [] : [` --adapter ${quotedCommand(adapter)}`]),
    ...(adapterTimeout === undefined ? [] : [` --adapter-timeout ${adapterTimeout}`]),
    ...(typed.withoutPowerCuts === true ? [' --without-power-cuts'] : []),
    ...(edition === undefined ? [] : [` --edition ${edition}`]),
    ...(typed.stage === undefined ? [] : [` --stage ${typed.stage}`]),
    ...(known === undefined ? [] : [` --known ${shellQuoted(known)}`]),
    ...(failOn === undefined ? [] : [` --fail-on ${failOn}`]),
    ...waive.map((rule) => ` --waive ${rule}`),
  ].join('');
}

/** The command that rewrites the expected output of `show` in the test's file. */
export function updateCommandLine(replay: Pick<Replay, 'file' | 'tested' | 'program'>): string {
  const { file, tested, program = commandName() } = replay;
  return `${program} run ${shellQuoted(fileArgumentOf(file))} --update${targetFlagsText({ ...tested, bug: undefined })}`;
}

/** The commands to type after a failure, each after its label. They are never wrapped, because they are copied. */
export function nextCommands(
  replay: Replay,
  failure?: {
    readonly difference?: unknown;
    readonly cause?: { readonly plan: readonly string[] };
  },
  style = PLAIN,
): string[] {
  const isInFile =
    replay.replayId === undefined && replay.file !== STANDARD_INPUT && replay.name === null;
  const isOfSuite = replay.suite !== undefined;
  const isRandom = isInFile && !isOfSuite && (failure?.cause?.plan.length ?? 0) > 0;
  const view =
    replay.file === STANDARD_INPUT || isOfSuite ? null : reproduceCommandLine(replay, 'view');
  const commands = {
    accept: failure?.difference === undefined ? null : updateCommandLine(replay),
    shrink: isRandom ? rerunCommandLine(replay, 'shrink') : null,
    view: replay.page === undefined ? view : shellQuoted(replay.page),
    reproduce: traceCommandLine(replay),
    debug: replCommandLine(replay),
  };
  return Object.entries(commands).flatMap(([label, command]) =>
    command === null ? [] : `${style.faint(label.padEnd(10))}${style.strong(command)}`,
  );
}

/** A file as an argument that cannot be mistaken for an option. */
function fileArgumentOf(file: string): string {
  if (file === STANDARD_INPUT) return '-';
  return file.startsWith('-') ? `./${file}` : file;
}
