// Finds the kits that are installed in a project, and identifies the release of each.

import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { programPathsInCommand } from '../../system/code/named-files.ts';
import { DEFAULT_ADAPTER_FOLDER } from '../../system/project/project-search.ts';
import { packageVersion } from '../../system/common/version.ts';
import { UsageError } from '../../system/common/exit.ts';
import {
  readFileChecksum,
  type Checksums,
  checksumsOfTexts,
  isKitPath,
  type KitManifest,
  readKitManifest,
  kitManifestPath,
} from './kit.ts';
import type { KitLanguage } from './languages.ts';
import { readPackagedKit } from './packaged.ts';
import { OLD_KIT_CHECKSUMS } from './unstamped.ts';
import { readTextIfPossible } from './write.ts';

export interface InstalledKit {
  /** The folder that contains the kit's folders, such as `kit` or `protocol`. */
  readonly root: string;
  readonly language: KitLanguage;
  readonly stamp: KitManifest | undefined;
  /**
   * The Whitewater release that wrote the kit, as its manifest whitewater-kit.json records. Without
   * a manifest, this is the release whose files match best.
   */
  readonly release: string;
  /**
   * For each file of the kit, its checksums in all releases, because a kit that was copied by hand
   * can mix releases.
   */
  readonly known: ReadonlyMap<string, readonly string[]>;
}

type KitReleaseChecksums = Pick<KitManifest, 'release' | 'files'>;

/**
 * The folders that may hold a kit: those where `init` writes one, and the ancestors of the
 * adapter's programs. Whitewater's own `adapters/` folders are excluded.
 */
export function candidateKitRoots(folder: string, adapter?: string): string[] {
  const around = programsInAdapterCommand(adapter).flatMap((program) =>
    ancestorsUpToCommonFolder(resolve(folder, program), folder),
  );
  const all = new Set([...defaultKitRoots(folder), ...around]);
  return [...all].filter((root) => !isPackagedKitRoot(root));
}

function defaultKitRoots(folder: string): string[] {
  const below = listFolderOrEmpty(folder).filter((name) =>
    new RegExp(`^${DEFAULT_ADAPTER_FOLDER}(-\\d+)?$`).test(name),
  );
  return [folder, ...below.map((name) => join(folder, name))];
}

/**
 * Returns the programs in the adapter's command line. An invalid command line gives none: it is
 * reported later, when the adapter starts, with its line in the project file.
 */
function programsInAdapterCommand(adapter: string | undefined): string[] {
  try {
    return adapter === undefined ? [] : programPathsInCommand(adapter);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** Whether `root` is directly inside the `adapters` folder of a copy of Whitewater. */
function isPackagedKitRoot(root: string): boolean {
  const parent = dirname(root);
  return basename(parent) === 'adapters' && existsSync(join(parent, '../bin/whitewater.js'));
}

/** The ancestors of `path`, up to and including the first that also contains `folder`. */
function ancestorsUpToCommonFolder(path: string, folder: string): string[] {
  const parent = dirname(path);
  if (parent === path) return [];
  return isPathInFolder(folder, parent)
    ? [parent]
    : [parent, ...ancestorsUpToCommonFolder(parent, folder)];
}

export function isPathInFolder(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

/** The sorted names in a folder. Empty if the folder cannot be read. */
function listFolderOrEmpty(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

/**
 * Finds the language's kit in the folder `root`, if there is one. If the user named the language
 * (`isNamed`), a kit folder whose files were all deleted also counts as a kit.
 */
export function findInstalledKit(
  root: string,
  language: KitLanguage,
  isNamed = false,
): InstalledKit | undefined {
  const has = (file: string): boolean => existsSync(join(root, file));
  if (![...language.kitFolders, ...(language.shims ?? [])].some(has)) return undefined;
  const stamp = readKitManifest(join(root, kitManifestPath(language)));
  if (stamp !== undefined && stamp.kit !== language.folder) return undefined;

  const versions = kitChecksumsByRelease(language);
  const known = new Map<string, string[]>();
  for (const { files } of [...versions, ...(stamp ? [stamp] : [])]) {
    for (const [file, sums] of Object.entries(files))
      if (isKitPath(language, file))
        known.set(file, [...(known.get(file) ?? []), ...sums.split(' ')]);
  }
  const release = stamp?.release ?? guessKitRelease(root, [...known.keys()].filter(has), versions);
  if (release !== undefined) return { root, language, stamp, release, known };
  const [first] = language.kitFolders;
  const isEmptied = isNamed && has(first) && !hasVisibleFiles(join(root, first));
  return isEmptied ? { root, language, stamp, release: packageVersion(), known } : undefined;
}

/**
 * Whether a kit is only a compiler's copy of the kit in another of the `roots`, as tsc writes to
 * `dist/kit`. Such a copy has the kit's file names, but other contents and no whitewater-kit.json.
 * A kit in a folder where `init` writes kits never counts as a copy.
 */
export function isCompiledCopyOfKit(
  { root, language, stamp, known }: InstalledKit,
  roots: readonly string[],
  folder: string,
): boolean {
  if (stamp !== undefined || defaultKitRoots(folder).includes(root)) return false;
  const { kitFile } = language;
  if (known.get(kitFile)?.includes(readFileChecksum(join(root, kitFile))) === true) return false;
  const isSource = (other: string): boolean => !isPathInFolder(other, root);
  return roots.some((other) => isSource(other) && findInstalledKit(other, language) !== undefined);
}

/** Whether a folder has a file at any depth, not counting hidden files and Python's caches. */
export function hasVisibleFiles(folder: string): boolean {
  return listFolderOrEmpty(folder)
    .filter((name) => !/^\.|^__pycache__$/.test(name))
    .some(
      (name) => !lstatSync(join(folder, name)).isDirectory() || hasVisibleFiles(join(folder, name)),
    );
}

/**
 * Returns the checksums of the kit's files by release, oldest first: for each release that wrote no
 * whitewater-kit.json, and for this release.
 */
function kitChecksumsByRelease(language: KitLanguage): KitReleaseChecksums[] {
  let files: Checksums = {};
  const unstamped = Object.entries(OLD_KIT_CHECKSUMS[language.folder]).map(([release, changed]) => {
    files = { ...files, ...changed };
    return { release, files };
  });
  return [
    ...unstamped,
    { release: packageVersion(), files: checksumsOfTexts(readPackagedKit(language)) },
  ];
}

/**
 * For a kit without a whitewater-kit.json, returns the release that its files match best. Returns
 * undefined if the files are the user's own, such as a package that is also called `protocol`.
 */
function guessKitRelease(
  root: string,
  present: readonly string[],
  versions: readonly KitReleaseChecksums[],
): string | undefined {
  const sums = new Map(present.map((file) => [file, readFileChecksum(join(root, file))]));
  const compared = versions.map(({ release, files }) => {
    const named = [...sums].filter(([file]) => file in files);
    const same = named.filter(([file, sum]) => files[file].split(' ').includes(sum)).length;
    const missing = Object.keys(files).length - named.length;
    // A formatter may have changed every checksum. So the files also count as a kit if most names
    // match, and one file contains text that is typical of a kit.
    const isKit =
      same > 0 ||
      (named.length > missing && named.some(([file]) => looksLikeKitFile(join(root, file))));
    return { release, isKit, likeness: same + named.length - missing };
  });
  return compared
    .filter(({ isKit }) => isKit)
    .sort((one, other) => other.likeness - one.likeness)
    .at(0)?.release;
}

function looksLikeKitFile(path: string): boolean {
  return /whitewater|function adapterFor\b/i.test(readTextIfPossible(path) ?? '');
}
