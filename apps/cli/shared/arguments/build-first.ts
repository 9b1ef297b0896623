// Decides whether a command builds the project's adapter before it runs.

import { resolve } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { type CodeChangeDetector, buildAndTrackCode } from '../kits/build-and-track.ts';

/**
 * Builds the project's adapter before a command runs, and returns a way to detect later changes to
 * its code. With `--watch`, or for `view` on a recorded trace, it builds nothing and returns
 * undefined. Throws a `UsageError` if the build fails.
 */
export async function buildAdapterBeforeCommand(
  command: CommandUnknownOpts,
  host: CommandHost,
): Promise<CodeChangeDetector | undefined> {
  const options: TestTargetOptions & { readonly watch?: boolean } = command.opts();
  // Do not build for `--watch`, which builds before each of its runs and survives a failed build.
  if (options.watch === true || (await isViewOfRecordedTrace(command, host))) return;
  return buildAndTrackCode(options, host);
}

/** Whether the command is `view` on a recorded trace, which needs no adapter. */
async function isViewOfRecordedTrace(
  command: CommandUnknownOpts,
  { folder }: CommandHost,
): Promise<boolean> {
  if (command.name() !== 'view') return false;
  const { isRecordedTraceFile } = await import('../common/trace-file.ts');
  return isRecordedTraceFile(resolve(folder, command.args[0]));
}
