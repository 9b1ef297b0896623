// The lists of known bugs that ship for the bundled adapters.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../version.ts';

interface LibraryRelease {
  readonly name: string;
  readonly version: string;
}

/**
 * The absolute path of the bundled list of known bugs for exactly this library and version.
 * Undefined if there is none.
 */
export function bundledKnownBugListFor({ name, version }: LibraryRelease): string | undefined {
  const folder = join(packageRoot(), 'adapters', 'known');
  if (!existsSync(folder)) return undefined;
  const files = readdirSync(folder).filter((file) => file.endsWith('.json'));
  return files
    .map((file) => join(folder, file))
    .find((path) => {
      const library = readLibraryOfList(path);
      return library?.name === name && library.version === version;
    });
}

/**
 * The library that a list of known bugs is for. Undefined if the list is damaged, which must not
 * hide the result of a run that does not use it.
 */
function readLibraryOfList(path: string): LibraryRelease | undefined {
  try {
    return (JSON.parse(readFileSync(path, 'utf8')) as { implementation?: LibraryRelease })
      .implementation;
  } catch {
    return undefined;
  }
}
