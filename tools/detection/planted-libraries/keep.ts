// Saves an adapter with planted bugs, so that `run` and `fuzz` can use it.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeSystemError, UsageError } from '../../../apps/system/common/exit.ts';
import { makeFolder } from '../../../apps/system/files/make-folder.ts';
import { shellQuoted } from '../../../apps/command-line/index.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { Switches } from '../planting-go/switches.ts';

/** Returns a function that gives the option `--adapter` with one bug on, or none. Errors: a `UsageError`. */
export function keepAdapter(copy: LibraryCopy, folder: string): (bug?: string) => string {
  const { name } = copy.library;
  const program = join(folder, name);
  const built = copy.buildAdapter('planted');
  try {
    makeFolder(folder);
    copyFileSync(built, program);
  } catch (error) {
    throw new UsageError(`cannot write ${program}: ${describeSystemError(error, 'write')}`);
  }
  const ids = copy.planted.map(({ id }) => id);
  return (bug) => {
    const switches = new Switches(join(folder, `${bug ?? name}.switches`), ids);
    switches.set(bug);
    return `--adapter ${shellQuoted(switches.commandFor(program))}`;
  };
}
