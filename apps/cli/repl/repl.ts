// `whitewater repl` and `run --repl-on-failure`: connects a `Session` and a `Prompt` to a terminal
// or a pipe.

import { resolve } from 'node:path';
import { DEFAULT_EDITION } from '../../../sim/index.ts';
import { nameOf } from '../../../sim/index.ts';
import { loadEngine, loadModules } from '../../system/engine-loader.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { type FoundFile, theFile } from '../../system/files/collect.ts';
import { fileReaderFor } from '../../system/files/port.ts';
import { refuseUsersWork } from '../../system/files/target.ts';
import type { Host } from '../../system/host.ts';
import { editionFor } from '../../system/project-search.ts';
import type { TestTargetOptions } from '../../../sim/view/index.ts';
import { textStylesFor } from '../paint.ts';
import { loadFile, pickTests } from '../run/load.ts';
import { resolveSeedOption } from '../run/seed.ts';
import { type HistoryFile, historyPath, openHistory } from './history-file.ts';
import { Prompt } from './prompt.ts';
import { feedLines, type Streams } from './terminal.ts';

export interface TypedReplOptions extends TestTargetOptions {
  readonly seed: string;
  /** The path of the history file; false for `--no-history`. */
  readonly history?: string | boolean | undefined;
}

/** The test that the REPL runs before it reads the first line. */
export interface InitialTest {
  readonly file: FoundFile;
  readonly text: string;
  /** The test's offset among the tests of the file; null for the last test. */
  readonly test: number | null;
  /** Whether the user has just seen the test's failure, so that it is not reported again. */
  readonly isKnown?: boolean;
}

/** Starts the REPL. At a terminal, the exit status is 0; with piped input, it is as for `run`. */
export async function replCommand(
  typedFile: string | undefined,
  typed: TypedReplOptions,
  host: Host,
  streams: Streams = standardStreams(),
): Promise<ExitStatus> {
  if (typeof typed.history === 'string')
    refuseUsersWork(typed.history, { option: '--history', folder: host.folder, writes: 'history' });
  const opening = typedFile === undefined ? null : await initialTestOf(typedFile, host);
  return runRepl(opening, typed, host, streams);
}

/** Runs the REPL until its input ends, starting with the `opening` test if there is one. */
export async function runRepl(
  opening: InitialTest | null,
  typed: TypedReplOptions,
  host: Host,
  streams: Streams = standardStreams(),
): Promise<ExitStatus> {
  const { seed } = resolveSeedOption(typed.seed);
  const modules = await loadModules(typed, host.folder);
  const file = opening?.file ?? { path: resolve(host.folder, 'prompt'), shown: 'prompt' };
  const session = new modules.Session({
    name: file.shown,
    seed,
    edition: editionFor(typed, file.path, opening?.text ?? '') ?? DEFAULT_EDITION,
    random: modules.createRandomPort(),
    files: fileReaderFor(file, host.folder),
    isInteractive: true,
    raft: modules.raft,
  });
  const prompt = new Prompt({
    session,
    host,
    style: textStylesFor(host.out),
    tested: typed,
    opensBrowser: streams.isTerminal,
    renderDiagnostic: modules.renderDiagnostic,
  });
  const history = historyFor(typed.history, host, streams);
  const on = modules.raft === undefined ? '' : `, ${nameOf(modules.raft.about)}`;
  greet(history, `${seed}${on}`, opening === null, host, streams);
  if (opening !== null) {
    const { text, test, isKnown } = opening;
    if (!(await prompt.open(text, test, isKnown))) return EXIT.usage;
  }
  if (!host.interrupted.aborted) await feedLines(prompt, streams, history, host);
  if (host.interrupted.aborted) return EXIT.interrupted;
  return streams.isTerminal ? EXIT.ok : prompt.status;
}

/** The test that `FILE` or `FILE:LINE` names. */
async function initialTestOf(typedFile: string, host: Host): Promise<InitialTest> {
  const file = await theFile(typedFile, host.folder);
  const read = loadFile(await loadEngine(), file, host.folder);
  if (!read.ok) throw new UsageError(read.problem);
  const { text, tests } = read.loaded.parsed;
  // A file without tests is passed on, so that `Prompt.open` reports what is wrong with it.
  if (file.lines === undefined || tests.length === 0) return { file, text, test: null };
  const [picked] = pickTests(read.loaded);
  return { file, text, test: picked?.index ?? null };
}

function historyFor(
  wanted: string | boolean | undefined,
  host: Host,
  { isTerminal }: Streams,
): HistoryFile {
  if (!isTerminal || wanted === false) {
    return { lines: [], remarks: [], add: () => undefined };
  }
  const path = typeof wanted === 'string' ? resolve(host.folder, wanted) : historyPath(process.env);
  if (path !== null) return openHistory(path);
  const remark = 'no history, because there is no home folder; choose a file with --history FILE';
  return { lines: [], remarks: [remark], add: () => undefined };
}

function greet(
  history: HistoryFile,
  seed: string,
  isEmpty: boolean,
  host: Host,
  { isTerminal }: Streams,
): void {
  for (const remark of history.remarks) host.out.write(`${remark}\n`);
  if (!isTerminal) return;
  const begin = isEmpty ? ' Begin with `cluster of 3`, or' : ' To see all commands,';
  const more = host.out.columns < 50 ? '' : `${begin} type \`help\`.`;
  host.out.write(`Whitewater, seed ${seed}.${more}\n`);
}

function standardStreams(): Streams {
  // For a pipe, isTTY is undefined, although its type is boolean.
  const isTerminal = Boolean(process.stdin.isTTY) && Boolean(process.stdout.isTTY);
  return { input: process.stdin, output: process.stdout, isTerminal };
}
