// `whitewater run`: runs the tests of files, or of standard input.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import type { RunOptions } from '../shared/common/run-options.ts';
import { runTests } from '../shared/testing/run-tests.ts';

export async function runCommand(
  paths: readonly string[],
  options: RunOptions,
  host: CommandHost,
  command?: CommandUnknownOpts,
): Promise<ExitStatus> {
  const { update, watch, replOnFailure } = options;
  const fileOption =
    (update && '--update') ??
    (options.updateKnown ? '--update-known' : undefined) ??
    (watch && '--watch') ??
    (replOnFailure && '--repl-on-failure');
  if (paths.includes('-') && fileOption !== undefined) {
    throw new UsageError(`${fileOption} needs a file, not standard input`, 'save the test first');
  }
  return runTests(paths, options, host, command);
}
