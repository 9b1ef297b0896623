// Works out which files of a kit `init --update` must write or remove, and rejects unsafe updates.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { tryStat } from '../../system/code/checksums.ts';
import { UsageError } from '../../system/common/exit.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { packageVersion } from '../../system/common/version.ts';
import { hasVisibleFiles, type InstalledKit } from './installed.ts';
import { readFileChecksum, shortTextChecksum, withKitManifest, kitManifestPath } from './kit.ts';
import { withServerExample, EXAMPLE_SERVER_FOLDER } from './languages.ts';
import { FALLBACK_README_NAME } from './layout.ts';
import { readPackagedKit } from './packaged.ts';
import { TOP_LEVEL_LAYOUT, newProjectFiles } from './project.ts';
import { type KitFileChanges, findSymlinkOnPath } from './swap.ts';
import { isPathTaken } from './write.ts';

/**
 * Lists the files to write and to remove in order to update a kit. Throws a `UsageError` if the
 * update is unsafe, with paths in its message relative to the folder `current`.
 */
export function planKitUpdate(kit: InstalledKit, current: string): KitFileChanges {
  const { root, language, known } = kit;
  const stamp = kitManifestPath(language);
  const has = (file: string): boolean => isPathTaken(join(root, file));
  const refuse = (files: readonly string[], problem: string, ...hint: string[]): void => {
    const names = [...new Set(files)]
      .sort()
      .map((file) => displayPathOf(join(root, file), current));
    if (names.length > 0)
      throw new UsageError(`nothing was updated, because ${problem}: ${names.join(', ')}`, ...hint);
  };
  if (has(stamp) && kit.stamp === undefined)
    refuse([stamp], 'the kit’s stamp is damaged', 'restore it from version control, or delete it');
  if (kit.release.localeCompare(packageVersion(), 'en', { numeric: true }) > 0)
    refuse(
      [stamp],
      `the kit is newer than this Whitewater (${packageVersion()})`,
      `install Whitewater ${kit.release} or newer`,
    );

  const fresh = kitFilesOfThisRelease(kit);
  const present = [...known.keys()].filter(
    (file) => has(file) && (fresh.has(file) || language.shims?.includes(file) !== true),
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
    present.filter((file) => !matchesReleasedFile(kit, file) && !isFresh(file)),
    'the kit was edited',
    // The JavaScript kit of 0.5.0 is a single file. Do not suggest moving that file away, because
    // `init --update` would then find no kit.
    !has(language.kitFolders[0])
      ? 'undo the edits, and repeat the command'
      : 'undo the edits, or move those files out of the kit; then repeat the command, which writes missing files again',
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
  const { root, language } = kit;
  const has = (file: string): boolean => existsSync(join(root, file));
  const isForServer =
    has(EXAMPLE_SERVER_FOLDER) && !language.programs.every(({ edit }) => has(edit));
  const variant = (isForServer ? withServerExample(language) : undefined) ?? language;
  const layout = has(FALLBACK_README_NAME)
    ? { ...TOP_LEVEL_LAYOUT, readme: FALLBACK_README_NAME }
    : TOP_LEVEL_LAYOUT;
  const project = newProjectFiles(variant, process.platform, layout);
  // A shim is a file outside the kit's folders that only re-exports the kit. A user's file could
  // have the same name, so write a shim only if the installed kit evidently includes it.
  const isWanted = (file: string): boolean =>
    language.shims?.includes(file) !== true ||
    matchesReleasedFile(kit, file) ||
    kit.stamp?.files[file] !== undefined ||
    !has(language.kitFolders[0]);
  const files = [...readPackagedKit(language)].filter(([file]) => isWanted(file));
  return new Map(
    withKitManifest(
      language,
      files.map(([file, text]) => [file, project.get(file) ?? text]),
    ),
  );
}

function matchesReleasedFile({ root, known }: InstalledKit, file: string): boolean {
  return known.get(file)?.includes(readFileChecksum(join(root, file))) === true;
}

/**
 * Whether a folder with the name of a kit folder holds the user's own code. An example is a package
 * `sockets` in a project whose kit predates our `sockets`.
 */
function holdsUsersOwnCode(
  { root, stamp }: InstalledKit,
  folder: string,
  present: readonly string[],
): boolean {
  const ours = [...present, ...Object.keys(stamp?.files ?? {})];
  if (ours.some((file) => file.startsWith(`${folder}/`))) return false;
  return hasVisibleFiles(join(root, folder));
}
