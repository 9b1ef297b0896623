// Tells a kit's files from the user's, and reads and writes the kit's manifest,
// whitewater-kit.json. The manifest records the release that wrote the kit, and the checksums of
// the kit's files.

import { createHash } from 'node:crypto';
import { packageVersion } from '../../../system/common/version.ts';
import type { KitLanguage } from './languages.ts';
import { readTextIfPossible } from './write.ts';

/** The checksum of each file, by its path relative to the folder that holds the kit. */
export type Checksums = Readonly<Record<string, string>>;

export interface KitManifest {
  /** The name of the kit's folder in adapters/, such as `go`. */
  readonly kit: string;
  readonly release: string;
  readonly files: Checksums;
}

/** Matches a relative path that cannot escape its folder on any operating system. */
const SAFE_RELATIVE_PATH = /^[\w-][\w.-]*(\/[\w-][\w.-]*)*$/;

export function isKitPath({ kitFolders, shims = [] }: KitLanguage, file: string): boolean {
  return shims.includes(file) || kitFolders.some((folder) => file.startsWith(`${folder}/`));
}

/** The path of the kit's manifest. It is inside the kit, so that a copy of the kit has it too. */
export function kitManifestPath({ kitFolders }: KitLanguage): string {
  return `${kitFolders[0]}/whitewater-kit.json`;
}

/**
 * Returns `files` plus a manifest, which records this release and the checksums of the kit's files.
 */
export function withKitManifest(
  language: KitLanguage,
  files: readonly [string, string][],
): [string, string][] {
  const stamp: KitManifest = {
    kit: language.folder,
    release: packageVersion(),
    files: checksumsOfTexts(files.filter(([file]) => isKitPath(language, file))),
  };
  return [...files, [kitManifestPath(language), `${JSON.stringify(stamp, null, 2)}\n`]];
}

/** Reads a kit's manifest, whitewater-kit.json. Returns undefined if it is missing or damaged. */
export function readKitManifest(path: string): KitManifest | undefined {
  const { kit, release, files } = readJsonObject(path);
  const isRelease = typeof release === 'string' && /^\d+\.\d+\.\d[\w.+-]*$/.test(release);
  return typeof kit === 'string' && isRelease && isChecksumMap(files)
    ? { kit, release, files }
    : undefined;
}

/** Reads a JSON object from a file. Returns an empty object if that fails. */
export function readJsonObject(path: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(readTextIfPossible(path) ?? '') as object) };
  } catch {
    return {};
  }
}

export function isChecksumMap(value: unknown): value is Checksums {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).every(
    ([file, sum]) => SAFE_RELATIVE_PATH.test(file) && typeof sum === 'string',
  );
}

export function checksumsOfTexts(files: Iterable<readonly [string, string]>): Checksums {
  const sorted = [...files].sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(sorted.map(([file, text]) => [file, shortTextChecksum(text)]));
}

/** The checksum of a text file, or an empty string if the file cannot be read. */
export function readFileChecksum(path: string): string {
  const text = readTextIfPossible(path);
  return text === undefined ? '' : shortTextChecksum(text);
}

/** A short checksum of a text. It ignores CRLF versus LF, because Git changes line endings. */
export function shortTextChecksum(text: string): string {
  return createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex').slice(0, 12);
}
