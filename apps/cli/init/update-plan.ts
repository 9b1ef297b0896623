// Works out which files of a kit `init --update` must write or remove, and rejects unsafe updates.

import { existsSync, lstatSync } from 'node:fs';
import { join, posix } from 'node:path';
import { tryStat } from '../../system/code/checksums.ts';
import { UsageError } from '../../system/common/exit.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { packageVersion } from '../../system/common/version.ts';
import { isServerProject, type KitPlace, listFolderOrEmpty } from '../shared/kits/installed.ts';
import {
  isKitPath,
  type KitManifest,
  kitManifestPath,
  readFileChecksum,
  shortTextChecksum,
  withKitManifest,
} from '../shared/kits/kit.ts';
import { withServerExample } from '../shared/kits/languages.ts';
import { FALLBACK_README_NAME } from './layout.ts';
import { readPackagedKit } from './packaged.ts';
import { TOP_LEVEL_LAYOUT, newProjectFiles } from './project.ts';
import { type KitFileChanges, findSymlinkOnPath } from '../shared/kits/swap.ts';
import { isPathTaken } from '../shared/kits/write.ts';

export interface InstalledKit extends KitPlace {
  readonly stamp: KitManifest;
}

/**
 * Lists the files to write and to remove in order to update a kit. Throws a `UsageError` if the
 * update is unsafe, with paths in its message relative to the folder `current`.
 */
export function planKitUpdate(kit: InstalledKit, current: string): KitFileChanges {
  const { root, language, stamp } = kit;
  const stampFile = kitManifestPath(language);
  const refuse = (files: readonly string[], problem: string, ...hint: string[]): void => {
    const names = [...new Set(files)]
      .sort()
      .map((file) => displayPathOf(join(root, file), current));
    if (names.length > 0)
      throw new UsageError(`nothing was updated, because ${problem}: ${names.join(', ')}`, ...hint);
  };
  if (stamp.release.localeCompare(packageVersion(), 'en', { numeric: true }) > 0)
    refuse(
      [stampFile],
      `the kit is newer than this Whitewater (${packageVersion()})`,
      `install Whitewater ${stamp.release} or newer`,
    );

  const fresh = kitFilesOfThisRelease(kit);
  const present = [...new Set([...Object.keys(stamp.files), ...fresh.keys()])].filter(
    (file) => file !== stampFile && isKitPath(language, file) && isPathTaken(join(root, file)),
  );
  const isFresh = (file: string): boolean =>
    fresh.has(file) &&
    readFileChecksum(join(root, file)) === shortTextChecksum(fresh.get(file) ?? '');
  refuse(
    [...present, ...fresh.keys()].flatMap((file) => findSymlinkOnPath(root, file) ?? []),
    'the kit has a symbolic link',
    'update the kit in the folder that the link leads to, or replace the link with a copy',
  );
  refuse(
    [
      ...language.kitFolders.filter((folder) => holdsUsersOwnCode(kit, folder, present)),
      ...[...fresh.keys()]
        .map((file) => posix.dirname(file))
        .filter((folder) => tryStat(join(root, folder))?.isFile()),
    ],
    'the new kit needs a name that your own code has',
    'rename yours, and repeat the command',
  );
  refuse(
    present.filter(
      (file) => readFileChecksum(join(root, file)) !== stamp.files[file] && !isFresh(file),
    ),
    'the kit was edited',
    'undo the edits, or move those files out of the kit; then repeat the command, which writes missing files again',
  );
  return {
    written: new Map([...fresh].filter(([file]) => !isFresh(file))),
    removed: present.filter((file) => !fresh.has(file)),
  };
}

/**
 * Returns the files of this release's kit, including its manifest whitewater-kit.json, as `init`
 * would write them into this project.
 */
function kitFilesOfThisRelease(kit: InstalledKit): Map<string, string> {
  const { root, language, stamp } = kit;
  const variant = (isServerProject(kit) ? withServerExample(language) : undefined) ?? language;
  const layout = existsSync(join(root, FALLBACK_README_NAME))
    ? { ...TOP_LEVEL_LAYOUT, readme: FALLBACK_README_NAME }
    : TOP_LEVEL_LAYOUT;
  const project = newProjectFiles(variant, process.platform, layout);
  // A shim is a file outside the kit's folders that only re-exports the kit. A user's file could
  // have the same name, so write a shim only if the installed kit evidently includes it.
  const files = [...readPackagedKit(language)].filter(
    ([file, text]) =>
      language.shims?.includes(file) !== true ||
      Object.hasOwn(stamp.files, file) ||
      readFileChecksum(join(root, file)) === shortTextChecksum(text),
  );
  return new Map(
    withKitManifest(
      language,
      files.map(([file, text]) => [file, project.get(file) ?? text]),
    ),
  );
}

/**
 * Whether a folder with the name of a kit folder holds the user's own code. That happens if a new
 * release adds a folder to the kit.
 */
function holdsUsersOwnCode(
  { root, stamp }: InstalledKit,
  folder: string,
  present: readonly string[],
): boolean {
  const ours = [...present, ...Object.keys(stamp.files)];
  if (ours.some((file) => file.startsWith(`${folder}/`))) return false;
  return hasVisibleFiles(join(root, folder));
}

/** Whether a folder has a file at any depth, not counting hidden files and Python's caches. */
function hasVisibleFiles(folder: string): boolean {
  return listFolderOrEmpty(folder)
    .filter((name) => !/^\.|^__pycache__$/.test(name))
    .some(
      (name) => !lstatSync(join(folder, name)).isDirectory() || hasVisibleFiles(join(folder, name)),
    );
}
