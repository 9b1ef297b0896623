// Which files of a project are the kit's, and the stamp that says which release wrote them.

import { createHash } from 'node:crypto';
import { packageVersion } from '../../system/version.ts';
import type { Language } from './languages.ts';
import { textAt } from './write.ts';

/** By the path in the folder that holds the kit. */
export type Checksums = Readonly<Record<string, string>>;

export interface Stamp {
  /** Its folder in adapters/. */
  readonly kit: string;
  readonly release: string;
  readonly files: Checksums;
}

/** Cannot leave its folder, on any system. */
const PLAIN_PATH = /^[\w-][\w.-]*(\/[\w-][\w.-]*)*$/;

export function isKitPath({ kitFolders, shims = [] }: Language, file: string): boolean {
  return shims.includes(file) || kitFolders.some((folder) => file.startsWith(`${folder}/`));
}

/** It is inside the kit, so that a copy of the kit has it too. */
export function stampPath({ kitFolders }: Language): string {
  return `${kitFolders[0]}/whitewater-kit.json`;
}

/** Adds the stamp for those of the files that are the kit's. */
export function stamped(
  language: Language,
  files: readonly [string, string][],
): [string, string][] {
  const stamp: Stamp = {
    kit: language.folder,
    release: packageVersion(),
    files: checksumsOf(files.filter(([file]) => isKitPath(language, file))),
  };
  return [...files, [stampPath(language), `${JSON.stringify(stamp, null, 2)}\n`]];
}

/** Undefined if it is missing or damaged. */
export function stampAt(path: string): Stamp | undefined {
  const { kit, release, files } = objectAt(path);
  const isRelease = typeof release === 'string' && /^\d+\.\d+\.\d[\w.+-]*$/.test(release);
  return typeof kit === 'string' && isRelease && areChecksums(files)
    ? { kit, release, files }
    : undefined;
}

/** Empty unless the file holds a JSON object. */
export function objectAt(path: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(textAt(path) ?? '') as object) };
  } catch {
    return {};
  }
}

export function areChecksums(value: unknown): value is Checksums {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).every(
    ([file, sum]) => PLAIN_PATH.test(file) && typeof sum === 'string',
  );
}

export function checksumsOf(files: Iterable<readonly [string, string]>): Checksums {
  const sorted = [...files].sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(sorted.map(([file, text]) => [file, checksumOf(text)]));
}

/** Empty if there is no text file that can be read. */
export function checksumAt(path: string): string {
  const text = textAt(path);
  return text === undefined ? '' : checksumOf(text);
}

/** Line endings do not count, because git changes them. */
export function checksumOf(text: string): string {
  return createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex').slice(0, 12);
}
