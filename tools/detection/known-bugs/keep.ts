// Saves a library with fixes as programs for `--adapter`, one for each choice of fixes.

import { copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describeSystemError, UsageError } from '../../../apps/system/common/exit.ts';
import { makeFolder } from '../../../apps/system/files/make-folder.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { Switches } from '../planting-go/switches.ts';
import { type Fix, only, without } from './fix.ts';

/** Errors: a `UsageError` if the adapter cannot be built or saved. */
export function keepAdapters(copy: LibraryCopy<Fix>, folder: string): void {
  const { planted, library } = copy;
  const ids = planted.map(({ id }) => id);
  const choices = new Map([
    [`${library.name}-all`, without(planted)],
    [`${library.name}-none`, only(planted)],
  ]);
  for (const { id, isHalf } of planted) {
    choices.set(`${isHalf ? 'half' : 'only'}/${id}`, only(planted, id));
    if (!isHalf) choices.set(`without/${id}`, without(planted, id));
  }
  const built = copy.buildAdapter('planted');
  const program = join(folder, 'built', library.name);
  try {
    makeFolder(dirname(program));
    // A program that is running cannot be overwritten.
    rmSync(program, { force: true });
    copyFileSync(built, program);
    for (const [name, bugs] of choices) {
      const switches = new Switches(join(folder, 'built', `${name.replace('/', '.')}.on`), ids);
      switches.set(bugs);
      const script = `#!/bin/sh\nexec ${switches.commandFor(program)} "$@"\n`;
      makeFolder(dirname(join(folder, name)));
      writeFileSync(join(folder, name), script, { mode: 0o755 });
    }
  } catch (error) {
    throw new UsageError(`cannot write to ${folder}: ${describeSystemError(error, 'write')}`);
  }
}
