// Reads the kits and their examples from Whitewater's package.

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { packageRoot } from '../../system/version.ts';
import { isKitPath } from './kit.ts';
import type { Language } from './languages.ts';
import { kitPages } from './pages.ts';

/** What builds leave behind, the kits' tests and linters, the guides, and a name from 0.5.0. */
const LEFT_OUT =
  /^(\.(?!cargo$).*|target|bin|build|dist|node_modules|__pycache__|tests?|course|guides|.*_test\.go|ruff\.toml|lint-requirements\.txt|protocol\.mjs)$/;

/** The kit alone, with its pages. */
export function packagedKit(language: Language): Map<string, string> {
  const { folder, kitFolders, shims = [] } = language;
  const root = join(packageRoot(), 'adapters', folder);
  return new Map([
    ...kitFolders.flatMap((one) => copies(root, one)),
    ...kitPages(folder).filter(([file]) => isKitPath(language, file)),
    ...shims.map((file) => [file, readFileSync(join(root, file), 'utf8')] as const),
  ]);
}

/** The kit with its examples and pages, except for the paths that match `omitted`. */
export function packagedProject(
  { folder }: Language,
  omitted?: RegExp,
): [path: string, text: string][] {
  const root = join(packageRoot(), 'adapters', folder);
  return [...kitPages(folder, omitted), ...copies(root, '', omitted)];
}

function copies(root: string, folder: string, omitted?: RegExp): [path: string, text: string][] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !LEFT_OUT.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (omitted?.test(path)) return [];
      if (entry.isDirectory()) return copies(root, path, omitted);
      return [[path, readFileSync(join(root, path), 'utf8')]];
    });
}
