// Finds the root folder and the version of the Whitewater package.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder of package.json, which lies above both the sources and the compiled files. */
export function packageRoot(): string {
  let folder = new URL('.', import.meta.url);
  while (!existsSync(new URL('package.json', folder)) && new URL('..', folder).href !== folder.href)
    folder = new URL('..', folder);
  return fileURLToPath(folder);
}

/** The version in package.json. */
export function packageVersion(): string {
  try {
    const text = readFileSync(join(packageRoot(), 'package.json'), 'utf8');
    return (JSON.parse(text) as { version: string }).version;
  } catch {
    return 'unknown';
  }
}
