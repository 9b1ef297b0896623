// Writes to an output file that the user has named, piece by piece while the tests run.

import { resolve } from 'node:path';
import { describeSystemError, UsageError } from '../exit.ts';
import { isStreamPath, refuseToOverwriteUserFile } from './target.ts';
import { openToWrite } from './write.ts';

/**
 * Opens the output file that `option` names, which may be a device or a pipe. Errors: a
 * `UsageError`, also from the returned functions.
 */
export function openOutputStream(
  typed: string,
  option: string,
  folder: string,
): { readonly write: (text: string) => void; readonly close: () => void } {
  refuseToOverwriteUserFile(typed, { option, folder, writes: 'report' });
  const tried = <T>(attempt: () => T): T => {
    try {
      return attempt();
    } catch (error) {
      throw new UsageError(`cannot write ${typed}: ${describeSystemError(error, 'write')}`);
    }
  };
  const path = resolve(folder, typed);
  // Append to a stream such as /dev/stdout. If the shell has redirected it with `>> ci.log`,
  // truncating it would empty that log.
  const existing = isStreamPath(path) && path.startsWith('/') ? 'append' : 'truncate';
  const file = tried(() => openToWrite(path, { existing }));
  return { write: (text) => tried(() => file.write(text)), close: () => tried(() => file.close()) };
}
