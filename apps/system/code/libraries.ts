// Finds libraries: code outside the project's folder that the project's manifests name, as with
// `replace` in go.mod. Their files count as sources without being listed in `sources`.

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import type { Project } from '../../command-line/index.ts';
import { withForwardSlashes } from '../files/port.ts';
import { tryStat } from './checksums.ts';
import { type ManifestKind, MANIFEST_KINDS } from './manifests.ts';
import { excludePatternsIn, NON_SOURCE_FOLDERS } from './sources.ts';
import { folderAndAncestors, isWithinFolder } from './tree.ts';

export interface ExternalLibraries {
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
export function findExternalLibraries(
  project: Project | undefined,
  sources: readonly string[],
  folder: string,
): ExternalLibraries {
  const shown = (path: string): string => withForwardSlashes(relative(folder, path));
  const excluded = excludePatternsIn(project?.sources ?? []);
  const manifests = new Set(candidateManifestPaths(project, sources, folder));
  const libraries = new Map<string, { root: string; files: readonly string[] }>();
  const unplaced: string[] = [];
  for (const file of manifests) {
    const kind = MANIFEST_KINDS.find(({ names }) => names.includes(basename(file)));
    if (kind === undefined || !existsSync(file)) continue;
    unplaced.push(...(kind.unplaced?.(file) ?? []).map((name) => `${name} in ${shown(file)}`));
    for (const root of [file, ...libraryRootsInManifest(file, kind)]) {
      for (const name of kind.names) manifests.add(join(root, name));
      const key = `${kind.code} ${root}`;
      if (isWithinFolder(folder, root) || libraries.has(key)) continue;
      libraries.set(key, {
        root,
        files: libraryFilesUnder(root, kind, folder, excluded).map(shown),
      });
    }
  }
  const found = [...libraries.values()];
  const files = [...new Set(found.flatMap((one) => one.files))];
  return { roots: found.map(({ root }) => root), files, unplaced };
}

/** The paths at which the project may have a manifest, such as go.mod or Cargo.toml. */
function candidateManifestPaths(
  project: Project | undefined,
  sources: readonly string[],
  folder: string,
): string[] {
  const names = MANIFEST_KINDS.flatMap((kind) => kind.names);
  // A word of the build command may name a folder, as in `go build -C adapter`.
  const words = ['.', ...(project?.build?.value.split(/[\s="']+/) ?? [])];
  const named = words.flatMap((word) => [word, ...names.map((name) => join(word, name))]);
  const workspaces = existsSync(join(folder, 'go.mod')) ? folderAndAncestors(folder) : [];
  const isMember =
    existsSync(join(folder, 'Cargo.toml')) && !existsSync(join(folder, 'Cargo.lock'));
  return [
    ...[...named, ...sources].map((file) => resolve(folder, file)),
    ...workspaces.map((one) => join(one, 'go.work')),
    ...(isMember ? folderAndAncestors(folder) : []).map((one) => join(one, 'Cargo.toml')),
  ];
}

/**
 * The existing paths that a manifest names. A path with a wildcard or a variable is cut back to the
 * folder before it.
 */
function libraryRootsInManifest(file: string, kind: ManifestKind): string[] {
  return kind
    .paths(file)
    .map((path) => resolve(dirname(file), path.replace(/[^/]*[*$%].*/, '')))
    .filter((root) => root !== dirname(root) && existsSync(root));
}

function libraryFilesUnder(
  root: string,
  { names, code, skipped }: ManifestKind,
  folder: string,
  excluded: readonly string[],
): string[] {
  const isFolder = tryStat(root)?.isDirectory() === true;
  const cwd = isFolder ? root : dirname(root);
  const fromThere = (path: string): string =>
    withForwardSlashes(relative(cwd, resolve(folder, path)));
  const ignore = [
    ...skipped,
    ...NON_SOURCE_FOLDERS.map((name) => `**/${name}`),
    ...(isWithinFolder(cwd, folder) ? [escapePath(fromThere('.'))] : []),
    // The `!` patterns of `sources` are relative to the project's folder. So `!dist` excludes only
    // the project's output, and not a library's `dist`, which the adapter may load.
    ...excluded.map((one) => fromThere(one) || '**').filter((one) => !one.startsWith('..')),
  ];
  const patterns = isFolder
    ? [code, ...names].map((name) => `**/${name}`)
    : escapePath(basename(root));
  return globSync(patterns, { cwd, absolute: true, ignore });
}
