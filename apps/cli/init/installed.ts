// Finds the kits that a project has, and tells their release.

import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { programsIn } from '../../system/code/named-files.ts';
import { ADAPTER_FOLDER } from '../../system/project-search.ts';
import { packageVersion } from '../../system/version.ts';
import { UsageError } from '../../system/exit.ts';
import {
  checksumAt,
  type Checksums,
  checksumsOf,
  isKitPath,
  type Stamp,
  stampAt,
  stampPath,
} from './kit.ts';
import type { Language } from './languages.ts';
import { packagedKit } from './packaged.ts';
import { UNSTAMPED } from './unstamped.ts';
import { textAt } from './write.ts';

export interface InstalledKit {
  /** The folder that holds the kit's folders. */
  readonly root: string;
  readonly language: Language;
  readonly stamp: Stamp | undefined;
  /** Without a stamp, the release whose files are the most alike. */
  readonly release: string;
  /** The checksums that each file had in any release. A kit that was copied by hand can mix them. */
  readonly known: ReadonlyMap<string, readonly string[]>;
}

type Version = Pick<Stamp, 'release' | 'files'>;

/** Where a kit may be: where `init` puts it, and around the adapter. Never Whitewater's own originals. */
export function kitRoots(folder: string, adapter?: string): string[] {
  const around = programsOf(adapter).flatMap((program) =>
    foldersAround(resolve(folder, program), folder),
  );
  const all = new Set([...usualRoots(folder), ...around]);
  return [...all].filter((root) => !isOriginal(root));
}

function usualRoots(folder: string): string[] {
  const below = namesIn(folder).filter((name) =>
    new RegExp(`^${ADAPTER_FOLDER}(-\\d+)?$`).test(name),
  );
  return [folder, ...below.map((name) => join(folder, name))];
}

/** An invalid command is reported when the adapter starts, with its line in the project file. */
function programsOf(adapter: string | undefined): string[] {
  try {
    return adapter === undefined ? [] : programsIn(adapter);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** Whether it is in the folder `adapters` of any copy of Whitewater. */
function isOriginal(root: string): boolean {
  const parent = dirname(root);
  return basename(parent) === 'adapters' && existsSync(join(parent, '../bin/whitewater.js'));
}

/** Up to the first that also holds `folder`. */
function foldersAround(path: string, folder: string): string[] {
  const parent = dirname(path);
  if (parent === path) return [];
  return isWithin(folder, parent) ? [parent] : [parent, ...foldersAround(parent, folder)];
}

export function isWithin(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

/** Empty if it is no folder that can be read. */
function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

/** If the user has named the language, the folder of a kit whose files were all moved away counts too. */
export function kitIn(root: string, language: Language, isNamed = false): InstalledKit | undefined {
  const has = (file: string): boolean => existsSync(join(root, file));
  if (![...language.kitFolders, ...(language.shims ?? [])].some(has)) return undefined;
  const stamp = stampAt(join(root, stampPath(language)));
  if (stamp !== undefined && stamp.kit !== language.folder) return undefined;

  const versions = versionsOf(language);
  const known = new Map<string, string[]>();
  for (const { files } of [...versions, ...(stamp ? [stamp] : [])]) {
    for (const [file, sums] of Object.entries(files))
      if (isKitPath(language, file))
        known.set(file, [...(known.get(file) ?? []), ...sums.split(' ')]);
  }
  const release = stamp?.release ?? likeliestRelease(root, [...known.keys()].filter(has), versions);
  if (release !== undefined) return { root, language, stamp, release, known };
  const [first] = language.kitFolders;
  const isEmptied = isNamed && has(first) && !holdsFiles(join(root, first));
  return isEmptied ? { root, language, stamp, release: packageVersion(), known } : undefined;
}

/**
 * A compiler such as tsc mirrors the kit beside the built adapter, as in `dist/kit`. Such a
 * copy has the kit's file names, but neither its stamp nor its texts, and its source is in another
 * of the `roots`. An edited kit in a place where `init` writes one is never taken for a copy.
 */
export function isBuildOutput(
  { root, language, stamp, known }: InstalledKit,
  roots: readonly string[],
  folder: string,
): boolean {
  if (stamp !== undefined || usualRoots(folder).includes(root)) return false;
  const { kitFile } = language;
  if (known.get(kitFile)?.includes(checksumAt(join(root, kitFile))) === true) return false;
  const isSource = (other: string): boolean => !isWithin(other, root);
  return roots.some((other) => isSource(other) && kitIn(other, language) !== undefined);
}

/** At any depth, apart from hidden files and Python's caches. */
export function holdsFiles(folder: string): boolean {
  return namesIn(folder)
    .filter((name) => !/^\.|^__pycache__$/.test(name))
    .some((name) => !lstatSync(join(folder, name)).isDirectory() || holdsFiles(join(folder, name)));
}

/** Oldest first, up to today's. */
function versionsOf(language: Language): Version[] {
  let files: Checksums = {};
  const unstamped = Object.entries(UNSTAMPED[language.folder]).map(([release, changed]) => {
    files = { ...files, ...changed };
    return { release, files };
  });
  return [...unstamped, { release: packageVersion(), files: checksumsOf(packagedKit(language)) }];
}

/** Undefined if the files are the user's own, such as a package that is also called `protocol`. */
function likeliestRelease(
  root: string,
  present: readonly string[],
  versions: readonly Version[],
): string | undefined {
  const sums = new Map(present.map((file) => [file, checksumAt(join(root, file))]));
  const compared = versions.map(({ release, files }) => {
    const named = [...sums].filter(([file]) => file in files);
    const same = named.filter(([file, sum]) => files[file].split(' ').includes(sum)).length;
    const missing = Object.keys(files).length - named.length;
    // A formatter may have changed every file.
    const isKit =
      same > 0 ||
      (named.length > missing && named.some(([file]) => readsLikeKit(join(root, file))));
    return { release, isKit, likeness: same + named.length - missing };
  });
  return compared
    .filter(({ isKit }) => isKit)
    .sort((one, other) => other.likeness - one.likeness)
    .at(0)?.release;
}

function readsLikeKit(path: string): boolean {
  return /whitewater|function adapterFor\b/i.test(textAt(path) ?? '');
}
