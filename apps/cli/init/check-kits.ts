// Checks a project's kits before a command builds and starts its adapter.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { withForwardSlashes } from '../../system/files/port.ts';
import type { CommandHost } from '../../system/common/host.ts';
import {
  type InstalledKit,
  isCompiledCopyOfKit,
  findInstalledKit,
  candidateKitRoots,
} from './installed.ts';
import { kitManifestPath } from './kit.ts';
import { type KitLanguage, KIT_LANGUAGES } from './languages.ts';
import { rollBackKilledKitUpdate } from './swap.ts';

/**
 * The only release whose server kits do not block access to real files, so that a server under test
 * can change the user's files and databases.
 */
const RELEASE_WITHOUT_FILE_GUARD = '1.0.0';

/**
 * Undoes an `init --update` that was killed, and warns of a server kit that lets the server change
 * real files. Throws a `UsageError` if a kit is being updated right now.
 */
export function checkInstalledKits(adapter: string, host: CommandHost): void {
  const roots = candidateKitRoots(host.folder, adapter);
  for (const root of roots) {
    const warn = (problem: string): void => {
      const folder = root === host.folder ? '' : ` ${shellQuoted(kitFolderArgument(root, host))}`;
      host.err.write(
        `warning: ${problem}; to replace it: ${commandName()} init --update${printable(folder)}\n`,
      );
    };
    if (rollBackKilledKitUpdate(root)) warn('an update was cut off, so the old kit was put back');
    const kits = Object.values(KIT_LANGUAGES).flatMap(
      (language) => findKitWithoutFileGuard(root, language) ?? [],
    );
    if (kits.some((kit) => !isCompiledCopyOfKit(kit, roots, host.folder)))
      warn(
        `the server kit of ${RELEASE_WITHOUT_FILE_GUARD} lets a server under test change your real files and databases`,
      );
  }
}

function findKitWithoutFileGuard(root: string, language: KitLanguage): InstalledKit | undefined {
  const has = (file: string): boolean => existsSync(join(root, file));
  if (language.server === undefined || !has(language.server.kitPart)) return undefined;
  const kit = has(kitManifestPath(language)) ? undefined : findInstalledKit(root, language);
  return kit?.release === RELEASE_WITHOUT_FILE_GUARD ? kit : undefined;
}

/**
 * The kit's folder as an argument of `init --update`. It gets `./` in front if it could be mistaken
 * for a language or a flag.
 */
function kitFolderArgument(root: string, host: CommandHost): string {
  return withForwardSlashes(relative(host.folder, root)).replace(/^(?=-|[\w+]+$)/, './');
}
