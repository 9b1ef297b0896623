// A linked npm package can have a build of its own, which the project's build does not run. The
// adapter then loads the package's old `dist`, however often the project is built.

import { realpathSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import { withForwardSlashes } from '../files/port.ts';
import { tryStat } from './checksums.ts';
import { NON_SOURCE_FOLDERS } from './sources.ts';
import { folderAndAncestors, isWithinFolder, readTextOrEmpty } from './tree.ts';

const TYPESCRIPT_GLOB = '**/*.{ts,mts,cts,tsx}';
const JAVASCRIPT_GLOB = '**/*.{js,mjs,cjs}';
const UNCOMPILED_FILE_GLOBS = [
  '**/*.d.{ts,mts,cts}',
  '**/*.{test,spec,config}.*',
  '**/{test,tests,__tests__,examples}',
];

/**
 * A warning for each linked package that has a source which is newer than all its compiled files.
 */
export function unbuiltPackageWarnings(folder: string): string[] {
  const project = realpathSync(folder);
  const shown = (path: string): string => withForwardSlashes(relative(project, path));
  const roots = new Set([project]);
  for (const root of roots) for (const linked of linkedNpmPackages(root)) roots.add(linked);
  roots.delete(project);
  return [...roots].flatMap((root) => {
    const { source, product } = newestSourceAndOutput(root, project);
    if (
      source === undefined ||
      product === undefined ||
      modifiedMsOf(source) <= modifiedMsOf(product)
    )
      return [];
    return `${shown(source)} is newer than ${shown(product)}, so the adapter may load old code; build the package in ${shown(root)}/, or let "build" do that`;
  });
}

/**
 * The folders of a package's linked dependencies. `file:`, `link:`, workspaces and `npm link` all
 * leave a symbolic link that leads out of node_modules.
 */
function linkedNpmPackages(root: string): string[] {
  const { dependencies, devDependencies } = readPackageJsonIn(root);
  const names = Object.keys({ ...(dependencies as object), ...(devDependencies as object) });
  return names
    .filter((name) => name !== 'whitewater')
    .flatMap((name) => {
      const places = folderAndAncestors(root).map((one) => join(one, 'node_modules', name));
      const installed = places.find((path) => tryStat(path) !== undefined);
      return installed === undefined ? [] : realpathSync(installed);
    })
    .filter((path) => !path.split(sep).includes('node_modules'));
}

/**
 * A package's newest source and newest compiled file. With `"main": "dist/esm/index.js"`, the
 * compiled files are the scripts in `dist`.
 */
function newestSourceAndOutput(
  root: string,
  project: string,
): Record<'source' | 'product', string | undefined> {
  const { main, exports } = readPackageJsonIn(root);
  const outputs = nestedStringsIn(exports ?? main ?? 'index.js')
    .filter((entry) => !/\.(json|[cm]?tsx?)$/.test(entry))
    .map((entry) => posix.dirname(posix.normalize(entry)).split('/')[0]);
  const foreign = NON_SOURCE_FOLDERS.map((name) => `**/${name}`);
  if (isWithinFolder(root, project))
    foreign.push(escapePath(withForwardSlashes(relative(root, project))));
  const find = (patterns: string[], ignore: string[] = []): string[] =>
    globSync(patterns, { cwd: root, absolute: true, ignore: [...foreign, ...ignore] });
  const products = find(outputs.map((output) => posix.join(output, JAVASCRIPT_GLOB)));
  const inSrc = find([`src/${TYPESCRIPT_GLOB}`, `src/${JAVASCRIPT_GLOB}`], UNCOMPILED_FILE_GLOBS);
  const sources = inSrc.length > 0 ? inSrc : find([TYPESCRIPT_GLOB], UNCOMPILED_FILE_GLOBS);
  return { source: newestFileOf(sources), product: newestFileOf(products) };
}

function newestFileOf(files: readonly string[]): string | undefined {
  const dated = files.map((file) => ({ file, date: modifiedMsOf(file) }));
  return dated.sort((one, other) => one.date - other.date).at(-1)?.file;
}

function modifiedMsOf(file: string): number {
  return tryStat(file)?.mtimeMs ?? 0;
}

function nestedStringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return Object.values(value ?? {}).flatMap(nestedStringsIn);
}

function readPackageJsonIn(root: string): Record<string, unknown> {
  try {
    return { ...(JSON.parse(readTextOrEmpty(join(root, 'package.json'))) as object) };
  } catch {
    // package.json is missing or invalid. If it is invalid, npm and Node will say so.
    return {};
  }
}
