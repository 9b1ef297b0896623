// Reads the kits and their examples from Whitewater's package.

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { packageRoot } from '../../system/common/version.ts';
import { isKitPath } from '../shared/kits/kit.ts';
import type { KitLanguage } from '../shared/kits/languages.ts';
import { readKitDocPages } from './pages.ts';

/**
 * Matches the names that are not copied into a project: build outputs, the kits' tests and linter
 * settings, the code for `lab` and for the guides, and the part of Go's kit that needs hashicorp/raft.
 */
const NAMES_NOT_COPIED =
  /^(\.(?!cargo$).*|target|bin|build|dist|node_modules|__pycache__|tests?|course|guides|onraft|.*_test\.go|ruff\.toml|lint-requirements\.txt)$/;

/** In a project, that package gets its library through the workspace. */
const OWN_MODULE_FILES = /^onraft\/go\.(mod|sum)$/;

/** The kit's files and documentation pages, by path, without the examples. */
export function readPackagedKit(language: KitLanguage): Map<string, string> {
  const { folder, kitFolders, shims = [] } = language;
  const root = join(packageRoot(), 'adapters', folder);
  return new Map([
    ...kitFolders.flatMap((one) => readFilesRecursively(root, one, OWN_MODULE_FILES)),
    ...readKitDocPages(folder).filter(([file]) => isKitPath(language, file)),
    ...shims.map((file) => [file, readFileSync(join(root, file), 'utf8')] as const),
  ]);
}

/** Reads the kit's code, examples and documentation, except for the paths that match `omitted`. */
export function readKitWithExamples(
  { folder }: KitLanguage,
  omitted?: RegExp,
): [path: string, text: string][] {
  const root = join(packageRoot(), 'adapters', folder);
  return [...readKitDocPages(folder, omitted), ...readFilesRecursively(root, '', omitted)];
}

function readFilesRecursively(
  root: string,
  folder: string,
  omitted?: RegExp,
): [path: string, text: string][] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !NAMES_NOT_COPIED.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (omitted?.test(path)) return [];
      if (entry.isDirectory()) return readFilesRecursively(root, path, omitted);
      return [[path, readFileSync(join(root, path), 'utf8')]];
    });
}
