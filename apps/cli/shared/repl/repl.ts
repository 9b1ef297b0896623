// For `repl` and `--repl-on-failure`: connects a `Session` and a `ReplInterpreter` to a
// terminal or a pipe.

import { resolve } from 'node:path';
import { nameOf } from '../../../../sim/index.ts';
import { loadEngine } from '../../../engine/load.ts';
import { EXIT_STATUS, type ExitStatus } from '../../../system/common/exit.ts';
import type { InputFile } from '../../../system/files/collect.ts';
import { createConfinedFileReader } from '../../../system/files/port.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { standardOutput } from '../../../system/common/own-process.ts';
import { defaultEditionForFile } from '../../../system/project/project-search.ts';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import { textStylesFor } from '../common/paint.ts';
import { resolveSeedOption } from '../common/seed.ts';
import { type HistoryFile, defaultHistoryPath, openHistory } from './history-file.ts';
import { ReplInterpreter } from './prompt.ts';
import { feedLinesToRepl, type ReplStreams } from './terminal.ts';

export interface ReplFlags extends TestTargetOptions {
  readonly seed: string;
  /** The path of the history file; false for `--no-history`. */
  readonly history?: string | boolean | undefined;
}

/** The test that the REPL runs before it reads the first line. */
export interface ReplStartupTest {
  readonly file: InputFile;
  readonly text: string;
  /** The test's offset among the tests of the file; null for the last test. */
  readonly test: number | null;
  /** Whether the user has just seen the test's failure, so that it is not reported again. */
  readonly isKnown?: boolean;
}

/** Runs the REPL until its input ends, starting with the `opening` test if there is one. */
export async function runRepl(
  opening: ReplStartupTest | null,
  typed: ReplFlags,
  host: CommandHost,
  streams: ReplStreams = standardStreams(),
): Promise<ExitStatus> {
  const { seed } = resolveSeedOption(typed.seed);
  using engine = await loadEngine(typed, host.folder);
  const file = opening?.file ?? { path: resolve(host.folder, 'prompt'), shown: 'prompt' };
  const session = engine.runner.startSession({
    name: file.shown,
    seed,
    edition: defaultEditionForFile(typed, file.path, opening?.text ?? ''),
    files: createConfinedFileReader(file, host.folder),
    isInteractive: true,
  });
  const prompt = new ReplInterpreter({
    session,
    host,
    style: textStylesFor(host.out),
    tested: typed,
    opensBrowser: streams.isTerminal,
    renderDiagnostic: engine.renderDiagnostic,
  });
  const history = openHistoryIfEnabled(typed.history, host, streams);
  const on = engine.raft === undefined ? '' : `, ${nameOf(engine.raft.about)}`;
  printReplGreeting(history, `${seed}${on}`, opening === null, host, streams);
  if (opening !== null) {
    const { text, test, isKnown } = opening;
    if (!(await prompt.open(text, test, isKnown))) return EXIT_STATUS.usage;
  }
  if (!host.interrupted.aborted) await feedLinesToRepl(prompt, streams, history, host);
  if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
  return streams.isTerminal ? EXIT_STATUS.ok : prompt.status;
}

function openHistoryIfEnabled(
  wanted: string | boolean | undefined,
  host: CommandHost,
  { isTerminal }: ReplStreams,
): HistoryFile {
  if (!isTerminal || wanted === false) {
    return { lines: [], remarks: [], add: () => undefined };
  }
  const path =
    typeof wanted === 'string' ? resolve(host.folder, wanted) : defaultHistoryPath(process.env);
  if (path !== null) return openHistory(path);
  const remark = 'no history, because there is no home folder; choose a file with --history FILE';
  return { lines: [], remarks: [remark], add: () => undefined };
}

function printReplGreeting(
  history: HistoryFile,
  seed: string,
  isEmpty: boolean,
  host: CommandHost,
  { isTerminal }: ReplStreams,
): void {
  for (const remark of history.remarks) host.out.write(`${remark}\n`);
  if (!isTerminal) return;
  const begin = isEmpty ? ' Begin with `cluster of 3`, or' : ' To see all commands,';
  const more = host.out.columns < 50 ? '' : `${begin} type \`help\`.`;
  host.out.write(`Whitewater, seed ${seed}.${more}\n`);
}

function standardStreams(): ReplStreams {
  const output = standardOutput();
  // For a pipe, isTTY is undefined, although its type is boolean.
  const isTerminal = Boolean(process.stdin.isTTY) && Boolean(output.isTTY);
  return { input: process.stdin, output, isTerminal };
}
