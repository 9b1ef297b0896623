// Finds the kits that are installed in a project, and identifies the release of each.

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
  type KitStamp,
  stampAt,
  stampPath,
} from './kit.ts';
import type { Language } from './languages.ts';
import { packagedKit } from './packaged.ts';
import { UNSTAMPED_CHECKSUMS } from './unstamped.ts';
import { textAt } from './write.ts';

export interface InstalledKit {
  /** The folder that contains the kit's folders, such as `kit` or `protocol`. */
  readonly root: string;
  readonly language: Language;
  readonly stamp: KitStamp | undefined;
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

type KitVersion = Pick<KitStamp, 'release' | 'files'>;

/**
 * The folders that may hold a kit: those where `init` writes one, and the ancestors of the
 * adapter's programs. Whitewater's own `adapters/` folders are excluded.
 */
export function kitRoots(folder: string, adapter?: string): string[] {
  const around = programsOf(adapter).flatMap((program) =>
    ancestorsOf(resolve(folder, program), folder),
  );
  const all = new Set([...defaultKitRoots(folder), ...around]);
  return [...all].filter((root) => !isPackagedKitRoot(root));
}

function defaultKitRoots(folder: string): string[] {
  const below = namesIn(folder).filter((name) =>
    new RegExp(`^${ADAPTER_FOLDER}(-\\d+)?$`).test(name),
  );
  return [folder, ...below.map((name) => join(folder, name))];
}

/**
 * Returns the programs in the adapter's command line. An invalid command line gives none: it is
 * reported later, when the adapter starts, with its line in the project file.
 */
function programsOf(adapter: string | undefined): string[] {
  try {
    return adapter === undefined ? [] : programsIn(adapter);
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
function ancestorsOf(path: string, folder: string): string[] {
  const parent = dirname(path);
  if (parent === path) return [];
  return isWithin(folder, parent) ? [parent] : [parent, ...ancestorsOf(parent, folder)];
}

export function isWithin(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

/** The sorted names in a folder. Empty if the folder cannot be read. */
function namesIn(folder: string): string[] {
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
export function kitIn(root: string, language: Language, isNamed = false): InstalledKit | undefined {
  const has = (file: string): boolean => existsSync(join(root, file));
  if (![...language.kitFolders, ...(language.shims ?? [])].some(has)) return undefined;
  const stamp = stampAt(join(root, stampPath(language)));
  if (stamp !== undefined && stamp.kit !== language.folder) return undefined;

  const versions = kitVersionsOf(language);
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
 * Whether a kit is only a compiler's copy of the kit in another of the `roots`, as tsc writes to
 * `dist/kit`. Such a copy has the kit's file names, but other contents and no whitewater-kit.json.
 * A kit in a folder where `init` writes kits never counts as a copy.
 */
export function isBuildOutput(
  { root, language, stamp, known }: InstalledKit,
  roots: readonly string[],
  folder: string,
): boolean {
  if (stamp !== undefined || defaultKitRoots(folder).includes(root)) return false;
  const { kitFile } = language;
  if (known.get(kitFile)?.includes(checksumAt(join(root, kitFile))) === true) return false;
  const isSource = (other: string): boolean => !isWithin(other, root);
  return roots.some((other) => isSource(other) && kitIn(other, language) !== undefined);
}

/** Whether a folder has a file at any depth, not counting hidden files and Python's caches. */
export function holdsFiles(folder: string): boolean {
  return namesIn(folder)
    .filter((name) => !/^\.|^__pycache__$/.test(name))
    .some((name) => !lstatSync(join(folder, name)).isDirectory() || holdsFiles(join(folder, name)));
}

/**
 * Returns the checksums of the kit's files by release, oldest first: for each release that wrote no
 * whitewater-kit.json, and for this release.
 */
function kitVersionsOf(language: Language): KitVersion[] {
  let files: Checksums = {};
  const unstamped = Object.entries(UNSTAMPED_CHECKSUMS[language.folder]).map(
    ([release, changed]) => {
      files = { ...files, ...changed };
      return { release, files };
    },
  );
  return [...unstamped, { release: packageVersion(), files: checksumsOf(packagedKit(language)) }];
}

/**
 * For a kit without a whitewater-kit.json, returns the release that its files match best. Returns
 * undefined if the files are the user's own, such as a package that is also called `protocol`.
 */
function likeliestRelease(
  root: string,
  present: readonly string[],
  versions: readonly KitVersion[],
): string | undefined {
  const sums = new Map(present.map((file) => [file, checksumAt(join(root, file))]));
  const compared = versions.map(({ release, files }) => {
    const named = [...sums].filter(([file]) => file in files);
    const same = named.filter(([file, sum]) => files[file].split(' ').includes(sum)).length;
    const missing = Object.keys(files).length - named.length;
    // A formatter may have changed every checksum. So the files also count as a kit if most names
    // match, and one file contains text that is typical of a kit.
    const isKit =
      same > 0 ||
      (named.length > missing && named.some(([file]) => containsKitText(join(root, file))));
    return { release, isKit, likeness: same + named.length - missing };
  });
  return compared
    .filter(({ isKit }) => isKit)
    .sort((one, other) => other.likeness - one.likeness)
    .at(0)?.release;
}

function containsKitText(path: string): boolean {
  return /whitewater|function adapterFor\b/i.test(textAt(path) ?? '');
}
