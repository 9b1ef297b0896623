// Installs the page's libraries. They are a separate package, so that `npm ci` and `npm test` do without them.

import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { join } from 'node:path';

type Packages = Record<string, { readonly version?: string; readonly optional?: boolean }>;

/** Installs what the lock file in `folder` lists, unless it is there. Errors: throws if npm fails. */
export function installLibraries(folder: string): void {
  if (isInstalled(folder)) return;
  console.error('installing the libraries of the viewer, once: npm ci --prefix apps/web');
  // Two commands can get here at once, and `npm ci` would delete what the other one reads.
  const drafts = join(folder, '../.whitewater');
  mkdirSync(drafts, { recursive: true });
  using draft = mkdtempDisposableSync(join(drafts, 'libraries-'));
  for (const file of ['package.json', 'package-lock.json', '.npmrc']) {
    cpSync(join(folder, file), join(draft.path, file));
  }
  // The options of an npm that runs this, such as `npm pack --dry-run`, would be inherited.
  const options = ['--ignore-scripts', '--include=dev', '--no-dry-run', '--no-global'];
  execFileSync('npm', ['ci', '--prefix', '.', ...options], {
    cwd: draft.path,
    stdio: ['ignore', 2, 2],
    shell: process.platform === 'win32',
  });
  if (isInstalled(folder)) return;
  rmSync(join(folder, 'node_modules'), { recursive: true, force: true });
  renameSync(join(draft.path, 'node_modules'), join(folder, 'node_modules'));
}

function isInstalled(folder: string): boolean {
  const installed = packagesIn(join(folder, 'node_modules/.package-lock.json'));
  return Object.entries(packagesIn(join(folder, 'package-lock.json'))).every(
    ([path, { version, optional }]) =>
      path === '' || optional === true || installed[path]?.version === version,
  );
}

function packagesIn(lock: string): Packages {
  if (!existsSync(lock)) return {};
  return (JSON.parse(readFileSync(lock, 'utf8')) as { packages: Packages }).packages;
}
