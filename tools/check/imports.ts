// Which TypeScript files of the repository load which others.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { globSync } from 'tinyglobby';

/** For each file, the files that it loads. */
export type Imports = ReadonlyMap<string, readonly string[]>;

const CODE = ['index.ts', '{api,apps,core,dsl,fuzz,integrations,sim,test,tools}/**/*.{ts,tsx}'];
/** Any quoted path counts, because threads and bundles name their entries without `import`. */
const PATH = /'([\w./-]+\.tsx?)'/g;

export function readImports(): Imports {
  const files = globSync(CODE, { ignore: ['**/node_modules', '**/*.d.ts'] }).sort();
  const known = new Set(files);
  return new Map(
    files.map((file) => {
      const paths = [...readFileSync(file, 'utf8').matchAll(PATH)].map(([, path]) =>
        path.startsWith('.') ? posix.join(posix.dirname(file), path) : path,
      );
      return [file, paths.filter((path) => known.has(path))];
    }),
  );
}

/** The given files, and all that they load, directly or not. */
export function loadedBy(files: readonly string[], imports: Imports): ReadonlySet<string> {
  const loaded = new Set(files);
  for (const file of loaded) for (const next of imports.get(file) ?? []) loaded.add(next);
  return loaded;
}

/** The files that load `file`, directly or only through files that `isBetween` accepts. */
export function loadersOf(
  file: string,
  imports: Imports,
  isBetween: (file: string) => boolean,
): string[] {
  const found = new Set([file]);
  for (const next of found) {
    if (next !== file && !isBetween(next)) continue;
    for (const [loader, loaded] of imports) if (loaded.includes(next)) found.add(loader);
  }
  return [...found].slice(1);
}
