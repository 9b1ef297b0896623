// tsc, `cp` and javac keep what they made from a source that is gone, and the adapter can still load it.

import { posix, resolve } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import { statsOf } from './checksums.ts';
import { NO_SOURCES } from './sources.ts';

/** The ending of a product, by that of its source. */
const ENDINGS: Readonly<Partial<Record<string, string>>> = { '.java': 'class', '.py': 'py' };

export interface Leftover {
  readonly source: string;
  readonly product: string;
}

/** Files that are named after a removed source, and older than the build that began at `beganMs`. */
export function leftoversOf(
  removed: readonly string[],
  sources: readonly string[],
  folder: string,
  beganMs: number,
): Leftover[] {
  const gone = removed.filter((file) => statsOf(resolve(folder, file)) === undefined);
  const patterns = gone.flatMap((file) => {
    const { name, ext } = posix.parse(file);
    const ending = /^\.[cm]?[jt]sx?$/.test(ext) ? '{js,mjs,cjs}' : ENDINGS[ext];
    return ending === undefined ? [] : `**/${escapePath(name)}.${ending}`;
  });
  if (patterns.length === 0) return [];
  const ignore = [...NO_SOURCES, 'site-packages'].map((name) => `**/${name}`);
  return globSync(patterns, { cwd: folder, ignore })
    .filter((product) => (statsOf(resolve(folder, product))?.ctimeMs ?? 0) <= beganMs)
    .sort()
    .flatMap((product) => {
      const source = [...sources, ...gone].reduce((best, one) =>
        likeness(one, product) > likeness(best, product) ? one : best,
      );
      return gone.includes(source) ? { source, product } : [];
    });
}

/** More for each name that two paths share at their ends. Of two such sources, the shorter path wins. */
function likeness(source: string, product: string): number {
  const [one, other] = [source, product].map((path) =>
    path
      .replace(/\.\w+$/, '')
      .split('/')
      .reverse(),
  );
  const shared = one.findIndex((name, at) => name !== other[at]);
  return (shared < 0 ? one.length : shared) + 1 / (1 + one.length);
}
