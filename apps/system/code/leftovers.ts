// Finds leftovers: compiled files whose source was removed. tsc, `cp` and javac do not delete them,
// and the adapter can still load them.

import { posix, resolve } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import { tryStat } from './checksums.ts';
import { NON_SOURCE_FOLDERS } from './sources.ts';

/** Maps a source's extension to the extension of its compiled file. */
const COMPILED_EXTENSIONS: Readonly<Partial<Record<string, string>>> = {
  '.java': 'class',
  '.py': 'py',
};

export interface OrphanedBuildOutput {
  readonly source: string;
  readonly product: string;
}

/**
 * The compiled files that are named after a removed source, and are older than the build that began
 * at `beganMs`.
 */
export function findOrphanedBuildOutputs(
  removed: readonly string[],
  sources: readonly string[],
  folder: string,
  beganMs: number,
): OrphanedBuildOutput[] {
  const gone = removed.filter((file) => tryStat(resolve(folder, file)) === undefined);
  const patterns = gone.flatMap((file) => {
    const { name, ext } = posix.parse(file);
    const ending = /^\.[cm]?[jt]sx?$/.test(ext) ? '{js,mjs,cjs}' : COMPILED_EXTENSIONS[ext];
    return ending === undefined ? [] : `**/${escapePath(name)}.${ending}`;
  });
  if (patterns.length === 0) return [];
  const ignore = [...NON_SOURCE_FOLDERS, 'site-packages'].map((name) => `**/${name}`);
  return globSync(patterns, { cwd: folder, ignore })
    .filter((product) => (tryStat(resolve(folder, product))?.ctimeMs ?? 0) <= beganMs)
    .sort()
    .flatMap((product) => {
      const source = [...sources, ...gone].reduce((best, one) =>
        pathSimilarity(one, product) > pathSimilarity(best, product) ? one : best,
      );
      return gone.includes(source) ? { source, product } : [];
    });
}

/**
 * Scores a source as the origin of a compiled file: one point for each trailing path segment that
 * they share. In a tie, the shorter path wins.
 */
function pathSimilarity(source: string, product: string): number {
  const [one, other] = [source, product].map((path) =>
    path
      .replace(/\.\w+$/, '')
      .split('/')
      .reverse(),
  );
  const shared = one.findIndex((name, at) => name !== other[at]);
  return (shared < 0 ? one.length : shared) + 1 / (1 + one.length);
}
