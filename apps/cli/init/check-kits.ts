// Checks a project's kits before a command builds and starts its adapter.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { commandName, printable, shellQuoted } from '../../../sim/view/index.ts';
import { withSlashes } from '../../system/files/port.ts';
import type { Host } from '../../system/host.ts';
import { type InstalledKit, isBuildOutput, kitIn, kitRoots } from './installed.ts';
import { stampPath } from './kit.ts';
import { type Language, LANGUAGES } from './languages.ts';
import { undoKilledSwap } from './swap.ts';

/**
 * The only release whose server kits do not block access to real files, so that a server under test
 * can change the user's files and databases.
 */
const UNGUARDED_RELEASE = '1.0.0';

/**
 * Undoes an `init --update` that was killed, and warns of a server kit that lets the server change
 * real files. Throws a `UsageError` if a kit is being updated right now.
 */
export function checkKits(adapter: string, host: Host): void {
  const roots = kitRoots(host.folder, adapter);
  for (const root of roots) {
    const warn = (problem: string): void => {
      const folder = root === host.folder ? '' : ` ${shellQuoted(folderArgument(root, host))}`;
      host.err.write(
        `warning: ${problem}; to replace it: ${commandName()} init --update${printable(folder)}\n`,
      );
    };
    if (undoKilledSwap(root)) warn('an update was cut off, so the old kit was put back');
    const kits = Object.values(LANGUAGES).flatMap((language) => unguardedKit(root, language) ?? []);
    if (kits.some((kit) => !isBuildOutput(kit, roots, host.folder)))
      warn(
        `the server kit of ${UNGUARDED_RELEASE} lets a server under test change your real files and databases`,
      );
  }
}

function unguardedKit(root: string, language: Language): InstalledKit | undefined {
  const has = (file: string): boolean => existsSync(join(root, file));
  if (language.server === undefined || !has(language.server.kitPart)) return undefined;
  const kit = has(stampPath(language)) ? undefined : kitIn(root, language);
  return kit?.release === UNGUARDED_RELEASE ? kit : undefined;
}

/**
 * The kit's folder as an argument of `init --update`. It gets `./` in front if it could be mistaken
 * for a language or a flag.
 */
function folderArgument(root: string, host: Host): string {
  return withSlashes(relative(host.folder, root)).replace(/^(?=-|[\w+]+$)/, './');
}
