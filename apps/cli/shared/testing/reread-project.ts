// `--watch`: fills in the options from the project file again.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { hasProjectFile } from '../../../system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../../system/files/users-work.ts';
import { applyProjectFile } from '../arguments/project-options.ts';
import type { RunOptions } from '../common/run-options.ts';

/**
 * Returns the options after rereading the project file. Throws a `UsageError` if the file is
 * invalid.
 */
export type ProjectRereader = () => RunOptions;

export function createProjectRereader(
  command: CommandUnknownOpts,
  host: CommandHost,
): ProjectRereader {
  const isTyped = (name: string): boolean => command.getOptionValueSource(name) === 'cli';
  const isChosen = ['adapter', 'builtIn', 'bug'].some(isTyped);
  let hadFile = hasProjectFile(host.folder);
  return () => {
    if (!isChosen && hadFile && !hasProjectFile(host.folder)) {
      const hint = 'put it back; to test the built-in Raft, start again with --built-in';
      throw new UsageError(`${PROJECT_FILE_NAME} is gone`, hint);
    }
    hadFile = hasProjectFile(host.folder);
    for (const name of Object.keys(command.opts())) {
      if (!isTyped(name) && command.getOptionValueSource(name) !== 'default')
        command.setOptionValue(name, undefined);
    }
    applyProjectFile(command, host.folder);
    return { ...command.opts() } as unknown as RunOptions;
  };
}
