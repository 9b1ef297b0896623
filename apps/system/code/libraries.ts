// Code outside the project's folder that its manifests name, as with `replace` in go.mod. Those
// files count as sources without being listed.

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import type { Project } from '../../../sim/view/index.ts';
import { withSlashes } from '../files/port.ts';
import { statsOf } from './checksums.ts';
import { type Manifest, MANIFESTS } from './manifests.ts';
import { exclusionsIn, NO_SOURCES } from './sources.ts';
import { foldersUp, isWithin } from './tree.ts';

export interface Libraries {
  /** The absolute paths that the manifests name. */
  readonly roots: readonly string[];
  /** Their paths from the project's folder. */
  readonly files: readonly string[];
  /** Those whose files cannot be found, such as `org.example:raft in pom.xml`. */
  readonly unplaced: readonly string[];
}

/** Also follows the libraries' own manifests. `sources`: the files of the project's `sources`. */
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

/** Paths at which a manifest of the project can be. */
function firstManifests(
  project: Project | undefined,
  sources: readonly string[],
  folder: string,
): string[] {
  const names = MANIFESTS.flatMap((kind) => kind.names);
  // As in `go build -C adapter`.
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

/** A path with a wildcard or a variable stands for the folder before that. */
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
    ...NO_SOURCES.map((name) => `**/${name}`),
    ...(isWithin(cwd, folder) ? [escapePath(fromThere('.'))] : []),
    // `!**/dist` is about the project's own output. A library's `dist` may be what the adapter loads.
    ...excluded.map((one) => fromThere(one) || '**').filter((one) => !one.startsWith('..')),
  ];
  const patterns = isFolder
    ? [code, ...names].map((name) => `**/${name}`)
    : escapePath(basename(root));
  return globSync(patterns, { cwd, absolute: true, ignore });
}
