// The project file's `stage`, as the default of `--stage`.

import { resolve } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { Project } from '../../../command-line/index.ts';
import { readText } from '../../../system/files/read.ts';
import { hasStatementChecksum } from '../../../system/files/seal.ts';
import { looksLikeReplayId } from '../common/replay-id.ts';

/**
 * Sets `--stage` from the project file, unless every argument is a replay id or a saved failure,
 * which keep the stage at which they were found.
 */
export function applyProjectStage(
  command: CommandUnknownOpts,
  project: Project,
  folder: string,
): void {
  const takesStage = command.options.some(({ long }) => long === '--stage');
  if (!takesStage || project.stage === undefined || command.getOptionValue('stage')) return;
  const { args } = command;
  if (args.length > 0 && args.every((word) => isReplayIdOrSavedFailure(word.trim(), folder)))
    return;
  command.setOptionValue('stage', project.stage.value);
}

function isReplayIdOrSavedFailure(word: string, folder: string): boolean {
  if (looksLikeReplayId(word)) return true;
  const file = /^(.*\.raft)(:\d+)?$/i.exec(word)?.[1];
  const read = file === undefined ? undefined : readText(resolve(folder, file), file);
  return read?.ok === true && hasStatementChecksum(read.text);
}
