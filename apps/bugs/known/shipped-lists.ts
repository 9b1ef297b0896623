// The lists of known bugs that ship for the bundled adapters.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Implementation, nameOf } from '../../../sim/index.ts';
import { packageRoot } from '../../system/common/version.ts';

type LibraryRelease = Pick<Implementation, 'name' | 'version'>;

/**
 * The absolute path of the bundled list of known bugs for exactly this library and version, such as
 * `etcd raft 3.7.0`. Undefined if there is none.
 */
export function bundledKnownBugListFor(release: string): string | undefined {
  const folder = join(packageRoot(), 'adapters', 'known');
  if (!existsSync(folder)) return undefined;
  const files = readdirSync(folder).filter((file) => file.endsWith('.json'));
  return files
    .map((file) => join(folder, file))
    .find((path) => {
      const library = readLibraryOfList(path);
      return library !== undefined && nameOf(library) === release;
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
