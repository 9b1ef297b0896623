// `whitewater repl`: opens the REPL, after the test that the command line names.

import { loadEngine } from '../../engine/load.ts';
import { type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { findExactlyOneFile } from '../../system/files/collect.ts';
import { refuseToOverwriteUserFile } from '../../system/files/target.ts';
import { type ReplFlags, type ReplStartupTest, runRepl } from '../shared/repl/repl.ts';
import type { ReplStreams } from '../shared/repl/terminal.ts';
import { loadFile, pickTests } from '../shared/session/load.ts';

/** Starts the REPL. At a terminal, the exit status is 0; with piped input, it is as for `run`. */
export async function replCommand(
  typedFile: string | undefined,
  typed: ReplFlags,
  host: CommandHost,
  streams?: ReplStreams,
): Promise<ExitStatus> {
  if (typeof typed.history === 'string')
    refuseToOverwriteUserFile(typed.history, {
      option: '--history',
      folder: host.folder,
      writes: 'history',
    });
  const opening = typedFile === undefined ? null : await loadStartupTest(typedFile, host);
  return runRepl(opening, typed, host, streams);
}

/** The test that `FILE` or `FILE:LINE` names. */
async function loadStartupTest(typedFile: string, host: CommandHost): Promise<ReplStartupTest> {
  const file = await findExactlyOneFile(typedFile, host.folder);
  const read = loadFile(await loadEngine(), file, host.folder);
  if (!read.ok) throw new UsageError(read.problem);
  const { text, tests } = read.loaded.parsed;
  // A file without tests is passed on, so that `Prompt.open` reports what is wrong with it.
  if (file.lines === undefined || tests.length === 0) return { file, text, test: null };
  const [picked] = pickTests(read.loaded);
  return { file, text, test: picked?.index ?? null };
}
