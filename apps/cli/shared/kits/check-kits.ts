// Checks a project's kits before a command builds and starts its adapter.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { printable } from '../../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../../command-line/index.ts';
import { displayPathOf, withForwardSlashes } from '../../../system/files/port.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import {
  candidateKitRoots,
  isServerProject,
  type KitPlace,
  kitPlacesIn,
  newProjectCommand,
} from './installed.ts';
import { kitManifestPath } from './kit.ts';
import { rollBackKilledKitUpdate } from './swap.ts';

/**
 * Undoes an `init --update` that was killed, and warns of a server kit that lets the server change
 * real files. Throws a `UsageError` if a kit is being updated right now.
 */
export function checkInstalledKits(adapter: string, host: CommandHost): void {
  const roots = candidateKitRoots(host.folder, adapter);
  const warn = (text: string): void => void host.err.write(`warning: ${printable(text)}\n`);
  for (const root of roots.filter(rollBackKilledKitUpdate)) {
    const folder = root === host.folder ? '' : ` ${shellQuoted(kitFolderArgument(root, host))}`;
    warn(
      `an update was cut off, so the old kit was put back; to replace it: ${commandName()} init --update${folder}`,
    );
  }
  for (const kit of kitPlacesIn(roots).filter(lacksFileGuard)) {
    const where = kit.root === host.folder ? 'this folder' : displayPathOf(kit.root, host.folder);
    const command = newProjectCommand(kit.name, isServerProject(kit), host.folder);
    warn(
      `the kit in ${where} lets a server under test change your real files and databases, and is too old to update; move your adapter into a new project: ${command}`,
    );
  }
}

/** Whether a kit runs servers, but does not keep them from real files. Each kit with a manifest does. */
function lacksFileGuard({ root, language }: KitPlace): boolean {
  const has = (file: string): boolean => existsSync(join(root, file));
  const { server } = language;
  return (
    server !== undefined &&
    has(server.kitPart) &&
    !has(server.fileGuard) &&
    !has(kitManifestPath(language))
  );
}

/**
 * The kit's folder as an argument of `init --update`. It gets `./` in front if it could be mistaken
 * for a language or a flag.
 */
function kitFolderArgument(root: string, host: CommandHost): string {
  return withForwardSlashes(relative(host.folder, root)).replace(/^(?=-|[\w+]+$)/, './');
}
