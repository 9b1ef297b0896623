// Installs the page's libraries. They are a separate package, so that `npm ci` and `npm test` do without them.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Lock {
  readonly packages: Record<string, { readonly version?: string; readonly optional?: boolean }>;
}

/** Runs `npm ci` in `folder`, unless it has what its lock file lists. Errors: throws if npm fails. */
export function installLibraries(folder: string): void {
  const read = (file: string): Lock['packages'] => {
    const path = join(folder, file);
    return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Lock).packages : {};
  };
  const installed = read('node_modules/.package-lock.json');
  const isComplete = Object.entries(read('package-lock.json')).every(
    ([path, { version, optional }]) =>
      path === '' || optional === true || installed[path]?.version === version,
  );
  if (isComplete) return;
  console.error('installing the libraries of the page, once: npm ci --prefix web');
  // The options of an npm that runs this, such as `npm pack --dry-run`, would be inherited.
  const options = ['--ignore-scripts', '--include=dev', '--no-dry-run', '--no-global'];
  execFileSync('npm', ['ci', '--prefix', '.', ...options], {
    cwd: folder,
    stdio: ['ignore', 2, 2],
    shell: process.platform === 'win32',
  });
}
