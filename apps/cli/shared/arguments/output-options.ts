// Checks the files that a command's options name, against each other, before it runs.

import { realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { printable } from '../../../../sim/view/index.ts';
import { tryStat } from '../../../system/code/checksums.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { openDescriptorOf } from '../../../system/files/stream.ts';
import {
  followSymlinks,
  isStreamPath,
  refuseToOverwriteUserFile,
} from '../../../system/files/target.ts';

/** Throws a `UsageError` if two options name one file, or if a report or trace would replace the user's work. */
export function checkFileOptions(command: CommandUnknownOpts, folder: string): void {
  const optionsByFile = new Map<string, string>();
  for (const option of command.options) {
    const typed = command.getOptionValue(option.attributeName());
    if (!option.flags.endsWith('<file>') || typeof typed !== 'string') continue;
    const path = resolve(folder, typed);
    // The text for the terminal would garble a report that goes there too.
    if (option.long === '--output' && openDescriptorOf(path) === 1)
      command.setOptionValue('output', undefined);
    const file = identityOfFile(path);
    if (file === undefined) continue;
    const [earlier, name] = [optionsByFile.get(file), `--${option.name()}`];
    if (earlier !== undefined) {
      throw new UsageError(
        `${earlier} and ${name} both name ${printable(typed)}`,
        'give each its own file',
      );
    }
    optionsByFile.set(file, name);
  }
  for (const [option, name] of Object.entries({
    '--output': 'output',
    '--trace-out': 'traceOut',
  })) {
    const typed = command.getOptionValue(name);
    if (typeof typed === 'string')
      refuseToOverwriteUserFile(typed, { option, folder, writes: 'report' });
  }
}

/** The same text for all paths of a file, which may not exist yet. Undefined for a device or a pipe. */
function identityOfFile(named: string): string | undefined {
  if (isStreamPath(named) || tryStat(named)?.isFile() === false) return undefined;
  const path = followSymlinks(named);
  const parent = tryStat(dirname(path)) ? realpathSync.native(dirname(path)) : dirname(path);
  const real = join(parent, basename(path));
  return process.platform === 'linux' ? real : real.toLowerCase();
}
