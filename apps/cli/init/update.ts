// `whitewater init --update`: replaces a project's kit with this release's.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { commandName } from '../../command-line/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { packageVersion } from '../../system/common/version.ts';
import { type InitOptions, resolveLanguageName } from './action.ts';
import {
  candidateKitRoots,
  isPathInFolder,
  isServerProject,
  type KitPlace,
  kitPlacesIn,
  newProjectCommand,
} from '../shared/kits/installed.ts';
import { kitManifestPath, readJsonObject, readKitManifest } from '../shared/kits/kit.ts';
import { APPLICATION_KIT, LANGUAGE_ALIASES, KIT_LANGUAGES } from '../shared/kits/languages.ts';
import {
  type KitFileChanges,
  replaceKitFilesAtomically,
  rollBackKilledKitUpdate,
} from '../shared/kits/swap.ts';
import { type InstalledKit, planKitUpdate } from './update-plan.ts';

/** Runs `init --update`. `words` are a language and a folder, and either can be left out. */
export async function updateKitCommand(
  words: readonly string[],
  { server, json }: InitOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  if (server)
    throw new UsageError(
      '--update replaces only the kit, so it takes no --server',
      'leave out --server',
    );
  const hasLanguage =
    words.length > 1 ||
    Object.hasOwn({ ...KIT_LANGUAGES, ...LANGUAGE_ALIASES }, words.at(0)?.toLowerCase() ?? '');
  const folder = resolve(host.folder, words.at(hasLanguage ? 1 : 0) ?? '.');
  const kits = findKitsToUpdate(
    folder,
    hasLanguage ? resolveLanguageName(words[0]) : undefined,
    host,
  );
  const plans = kits.map((kit) => ({ kit, changes: planKitUpdate(kit, host.folder) }));
  for (const { kit, changes } of plans) {
    if (!(await replaceKitFilesAtomically(kit.root, changes, host.interrupted))) {
      host.err.write(
        `whitewater: interrupted; the kit in ${folderNameForMessage(kit.root, host)} is unchanged\n`,
      );
      return EXIT_STATUS.interrupted;
    }
    if (!json) host.out.write(formatKitUpdateSummary(kit, changes, host));
  }
  const updated = plans.map(({ kit, changes }) => ({
    language: kit.name,
    folder: kit.root,
    written: [...changes.written.keys()].sort(),
    removed: changes.removed,
  }));
  if (json)
    writeJson(host.out, {
      type: 'update',
      release: packageVersion(),
      kits: updated,
      status: EXIT_STATUS.ok,
    });
  return EXIT_STATUS.ok;
}

function findKitsToUpdate(
  folder: string,
  named: string | undefined,
  host: CommandHost,
): InstalledKit[] {
  const { adapter } = readJsonObject(join(folder, PROJECT_FILE_NAME));
  const roots = candidateKitRoots(folder, typeof adapter === 'string' ? adapter : undefined).filter(
    (root) => isPathInFolder(root, folder),
  );
  for (const root of roots) rollBackKilledKitUpdate(root);
  const places = kitPlacesIn(roots).filter(({ name }) => named === undefined || name === named);
  const kits = places.flatMap((place) => installedKitAt(place, host) ?? []);
  if (kits.length > 0) return kits;
  // Only now, because a compiler's copy of a kit, as in `dist/kit`, has no manifest either.
  const old = places.find(({ root, language }) => existsSync(join(root, language.kitFile)));
  if (old !== undefined) throw tooOldKitError(old, host);
  throw new UsageError(
    `found no kit${named === undefined ? '' : ` for ${named}`} in ${folderNameForMessage(folder, host)}`,
    `name the folder that init wrote: ${commandName()} init --update LANGUAGE FOLDER`,
    `to start a project, or to replace one of 1.0.0 or before: ${commandName()} init LANGUAGE`,
  );
}

/** The kit that a manifest describes. Throws a `UsageError` if the manifest is damaged. */
function installedKitAt(place: KitPlace, host: CommandHost): InstalledKit | undefined {
  const path = join(place.root, kitManifestPath(place.language));
  if (!existsSync(path)) return undefined;
  const stamp = readKitManifest(path);
  if (stamp !== undefined)
    return stamp.kit === place.language.folder ? { ...place, stamp } : undefined;
  throw new UsageError(
    `nothing was updated, because the kit’s stamp is damaged: ${displayPathOf(path, host.folder)}`,
    'restore it from version control',
  );
}

function tooOldKitError(kit: KitPlace, host: CommandHost): UsageError {
  const stamp = displayPathOf(join(kit.root, kitManifestPath(kit.language)), host.folder);
  return new UsageError(
    `nothing was updated, because the kit has no ${stamp}: a kit of 1.0.0 or before is too old to update`,
    `move your adapter into a new project: ${newProjectCommand(kit.name, isServerProject(kit), host.folder)}`,
    'if that file was only deleted, restore it from version control',
  );
}

function formatKitUpdateSummary(
  { name, root, language }: KitPlace,
  { written, removed }: KitFileChanges,
  host: CommandHost,
): string {
  const kit = `kit for ${name} in ${folderNameForMessage(root, host)}`;
  const count = written.size + removed.length;
  if (count === 0) return `The ${kit} is already that of ${packageVersion()}.\n`;
  const check = language === APPLICATION_KIT ? 'fuzz' : 'check-adapter';
  return (
    `Updated the ${kit} to ${packageVersion()}, which changed ${count} of its files and none of yours.\n` +
    `Next, test your adapter with \`${commandName()} ${check}\`. If your project file has no "build", build it first.\n`
  );
}

function folderNameForMessage(path: string, { folder }: CommandHost): string {
  return path === folder ? 'this folder' : printable(displayPathOf(path, folder));
}
