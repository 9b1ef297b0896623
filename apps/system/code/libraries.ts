// Finds libraries: code outside the project's folder that the project's manifests name, as with
// `replace` in go.mod. Their files count as sources without being listed in `sources`.

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import type { Project } from '../../../sim/view/index.ts';
import { withSlashes } from '../files/port.ts';
import { statsOf } from './checksums.ts';
import { type Manifest, MANIFESTS } from './manifests.ts';
import { exclusionsIn, SKIPPED_FOLDERS } from './sources.ts';
import { foldersUp, isWithin } from './tree.ts';

export interface Libraries {
  /** The absolute path of each library, as a manifest such as go.mod names it. */
  readonly roots: readonly string[];
  /** The libraries' files, relative to the project's folder. */
  readonly files: readonly string[];
  /** The libraries whose files cannot be found, such as `org.example:raft in pom.xml`. */
  readonly unplaced: readonly string[];
}

/**
 * Finds the libraries outside the project's folder on which the project depends, directly or
 * indirectly. `sources` are the paths of the project's own source files.
 */
export function librariesOf(
  project: Project | undefined,
  sources: readonly string[],
  folder: string,
): Libraries {
  const shown = (path: string): string => withSlashes(relative(folder, path));
  const excluded = exclusionsIn(project?.sources ?? []);
  const manifests = new Set(firstManifests(project, sources, folder));
  const libraries = new Map<string, { root: string; files: readonly string[] }>();
  const unplaced: string[] = [];
  for (const file of manifests) {
    const kind = MANIFESTS.find(({ names }) => names.includes(basename(file)));
    if (kind === undefined || !existsSync(file)) continue;
    unplaced.push(...(kind.unplaced?.(file) ?? []).map((name) => `${name} in ${shown(file)}`));
    for (const root of [file, ...rootsIn(file, kind)]) {
      for (const name of kind.names) manifests.add(join(root, name));
      const key = `${kind.code} ${root}`;
      if (isWithin(folder, root) || libraries.has(key)) continue;
      libraries.set(key, { root, files: filesOf(root, kind, folder, excluded).map(shown) });
    }
  }
  const found = [...libraries.values()];
  const files = [...new Set(found.flatMap((one) => one.files))];
  return { roots: found.map(({ root }) => root), files, unplaced };
}

/** The paths at which the project may have a manifest, such as go.mod or Cargo.toml. */
function firstManifests(
  project: Project | undefined,
  sources: readonly string[],
  folder: string,
): string[] {
  const names = MANIFESTS.flatMap((kind) => kind.names);
  // A word of the build command may name a folder, as in `go build -C adapter`.
  const words = ['.', ...(project?.build?.value.split(/[\s="']+/) ?? [])];
  const named = words.flatMap((word) => [word, ...names.map((name) => join(word, name))]);
  const workspaces = existsSync(join(folder, 'go.mod')) ? foldersUp(folder) : [];
  const isMember =
    existsSync(join(folder, 'Cargo.toml')) && !existsSync(join(folder, 'Cargo.lock'));
  return [
    ...[...named, ...sources].map((file) => resolve(folder, file)),
    ...workspaces.map((one) => join(one, 'go.work')),
    ...(isMember ? foldersUp(folder) : []).map((one) => join(one, 'Cargo.toml')),
  ];
}

/**
 * The existing paths that a manifest names. A path with a wildcard or a variable is cut back to the
 * folder before it.
 */
function rootsIn(file: string, kind: Manifest): string[] {
  return kind
    .paths(file)
    .map((path) => resolve(dirname(file), path.replace(/[^/]*[*$%].*/, '')))
    .filter((root) => root !== dirname(root) && existsSync(root));
}

function filesOf(
  root: string,
  { names, code, skipped }: Manifest,
  folder: string,
  excluded: readonly string[],
): string[] {
  const isFolder = statsOf(root)?.isDirectory() === true;
  const cwd = isFolder ? root : dirname(root);
  const fromThere = (path: string): string => withSlashes(relative(cwd, resolve(folder, path)));
  const ignore = [
    ...skipped,
    ...SKIPPED_FOLDERS.map((name) => `**/${name}`),
    ...(isWithin(cwd, folder) ? [escapePath(fromThere('.'))] : []),
    // The `!` patterns of `sources` are relative to the project's folder. So `!dist` excludes only
    // the project's output, and not a library's `dist`, which the adapter may load.
    ...excluded.map((one) => fromThere(one) || '**').filter((one) => !one.startsWith('..')),
  ];
  const patterns = isFolder
    ? [code, ...names].map((name) => `**/${name}`)
    : escapePath(basename(root));
  return globSync(patterns, { cwd, absolute: true, ignore });
}
