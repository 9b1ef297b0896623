// Looks at a project's kits before a command builds and starts its adapter.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { commandName, printable, shellQuoted } from '../../../sim/view/index.ts';
import { withSlashes } from '../../system/files/port.ts';
import type { Host } from '../../system/host.ts';
import { kitIn, kitRoots } from './installed.ts';
import { stampPath } from './kit.ts';
import { type Language, LANGUAGES } from './languages.ts';
import { undoKilledSwap } from './swap.ts';

/** The only release whose server kits let a server reach real data. */
const UNGUARDED = '1.0.0';

/** Errors: a `UsageError` if a kit is being updated. */
export function checkKits(adapter: string, host: Host): void {
  for (const root of kitRoots(host.folder, adapter)) {
    const warn = (problem: string): void => {
      const folder = root === host.folder ? '' : ` ${shellQuoted(folderArgument(root, host))}`;
      host.err.write(
        `warning: ${problem}; to replace it: ${commandName()} init --update${printable(folder)}\n`,
      );
    };
    if (undoKilledSwap(root)) warn('an update was cut off, so the old kit was put back');
    if (Object.values(LANGUAGES).some((language) => isUnguarded(root, language)))
      warn(
        `the server kit of ${UNGUARDED} lets a server under test change your real files and databases`,
      );
  }
}

function isUnguarded(root: string, language: Language): boolean {
  const has = (file: string): boolean => existsSync(join(root, file));
  if (language.server === undefined || !has(language.server.kitPart)) return false;
  return !has(stampPath(language)) && kitIn(root, language)?.release === UNGUARDED;
}

/** Cannot be taken for a language or a flag. */
function folderArgument(root: string, host: Host): string {
  return withSlashes(relative(host.folder, root)).replace(/^(?=-|[\w+]+$)/, './');
}
