// A linked npm package can have a build of its own, which the project's build does not run. The
// adapter then loads the package's old `dist`, however often the project is built.

import { realpathSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import { withSlashes } from '../files/port.ts';
import { statsOf } from './checksums.ts';
import { SKIPPED_FOLDERS } from './sources.ts';
import { foldersUp, isWithin, textOf } from './tree.ts';

const TYPESCRIPT = '**/*.{ts,mts,cts,tsx}';
const SCRIPTS = '**/*.{js,mjs,cjs}';
const NOT_COMPILED = [
  '**/*.d.{ts,mts,cts}',
  '**/*.{test,spec,config}.*',
  '**/{test,tests,__tests__,examples}',
];

/**
 * A warning for each linked package that has a source which is newer than all its compiled files.
 */
export function unbuiltPackages(folder: string): string[] {
  const project = realpathSync(folder);
  const shown = (path: string): string => withSlashes(relative(project, path));
  const roots = new Set([project]);
  for (const root of roots) for (const linked of linkedPackages(root)) roots.add(linked);
  roots.delete(project);
  return [...roots].flatMap((root) => {
    const { source, product } = newestFiles(root, project);
    if (source === undefined || product === undefined || dateOf(source) <= dateOf(product))
      return [];
    return `${shown(source)} is newer than ${shown(product)}, so the adapter may load old code; build the package in ${shown(root)}/, or let "build" do that`;
  });
}

/**
 * The folders of a package's linked dependencies. `file:`, `link:`, workspaces and `npm link` all
 * leave a symbolic link that leads out of node_modules.
 */
function linkedPackages(root: string): string[] {
  const { dependencies, devDependencies } = manifestIn(root);
  const names = Object.keys({ ...(dependencies as object), ...(devDependencies as object) });
  return names
    .filter((name) => name !== 'whitewater')
    .flatMap((name) => {
      const places = foldersUp(root).map((one) => join(one, 'node_modules', name));
      const installed = places.find((path) => statsOf(path) !== undefined);
      return installed === undefined ? [] : realpathSync(installed);
    })
    .filter((path) => !path.split(sep).includes('node_modules'));
}

/**
 * A package's newest source and newest compiled file. With `"main": "dist/esm/index.js"`, the
 * compiled files are the scripts in `dist`.
 */
function newestFiles(
  root: string,
  project: string,
): Record<'source' | 'product', string | undefined> {
  const { main, exports } = manifestIn(root);
  const outputs = nestedStringsIn(exports ?? main ?? 'index.js')
    .filter((entry) => !/\.(json|[cm]?tsx?)$/.test(entry))
    .map((entry) => posix.dirname(posix.normalize(entry)).split('/')[0]);
  const foreign = SKIPPED_FOLDERS.map((name) => `**/${name}`);
  if (isWithin(root, project)) foreign.push(escapePath(withSlashes(relative(root, project))));
  const find = (patterns: string[], ignore: string[] = []): string[] =>
    globSync(patterns, { cwd: root, absolute: true, ignore: [...foreign, ...ignore] });
  const products = find(outputs.map((output) => posix.join(output, SCRIPTS)));
  const inSrc = find([`src/${TYPESCRIPT}`, `src/${SCRIPTS}`], NOT_COMPILED);
  const sources = inSrc.length > 0 ? inSrc : find([TYPESCRIPT], NOT_COMPILED);
  return { source: newestOf(sources), product: newestOf(products) };
}

function newestOf(files: readonly string[]): string | undefined {
  const dated = files.map((file) => ({ file, date: dateOf(file) }));
  return dated.sort((one, other) => one.date - other.date).at(-1)?.file;
}

function dateOf(file: string): number {
  return statsOf(file)?.mtimeMs ?? 0;
}

function nestedStringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return Object.values(value ?? {}).flatMap(nestedStringsIn);
}

function manifestIn(root: string): Record<string, unknown> {
  try {
    return { ...(JSON.parse(textOf(join(root, 'package.json'))) as object) };
  } catch {
    // package.json is missing or invalid. If it is invalid, npm and Node will say so.
    return {};
  }
}
