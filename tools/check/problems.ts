// Finds where guards.txt and areas.ts no longer fit the repository.

import { type Area, areasOf } from './areas.ts';
import { type Guards, GUARDS_FILE, isTest, listedGuardsOf, testsOf } from './guards.ts';
import { type Imports, loadedBy } from './imports.ts';
import { guardsOf, isProduct, tiersOf } from './plan.ts';

const REGENERATE = 'or choose all guards again: npm run check:guards';

/** Names of tests and of sources that do not exist. `exists` gets the beginning of a path. */
export function staleNames(
  guards: Guards,
  areas: readonly Area[],
  tests: readonly string[],
  exists: (path: string) => boolean,
): string[] {
  const missing = (paths: readonly string[], names: readonly string[]): string[] => [
    ...paths.filter((path) => !exists(path)),
    ...[...new Set(names)].filter((name) => testsOf(name, tests).length === 0),
  ];
  const inAreas = missing(
    areas.flatMap((area) => area.paths),
    areas.flatMap((area) => area.guards ?? []),
  );
  const advice = 'which does not exist. Rename or delete it there';
  return [
    ...missing([...guards.keys()], [...guards.values()].flat()).map(
      (name) => `${GUARDS_FILE} names ${name}, ${advice}, ${REGENERATE}`,
    ),
    ...inAreas.map((name) => `tools/check/areas.ts names ${name}, ${advice}.`),
  ];
}

/** The source files that none of their guards loads, and that no longer check stands in for. */
export function unguardedFiles(guards: Guards, imports: Imports): string[] {
  const tests = [...imports.keys()].filter(isTest);
  const loadedByNames = (names: readonly string[]): ReadonlySet<string> =>
    loadedBy([...tiersOf(names, tests).keys()], imports);
  const byLine = new Map<string, ReadonlySet<string>>();
  const isGuarded = (file: string): boolean => {
    if (areasOf(file).some((area) => area.hasUntestedCode)) return true;
    const listed = listedGuardsOf(file, guards);
    const loaded = byLine.get(listed.join()) ?? loadedByNames(listed);
    byLine.set(listed.join(), loaded);
    return loaded.has(file) || loadedByNames(guardsOf(file, guards, imports)).has(file);
  };
  return [...imports.keys()]
    .filter((file) => !file.startsWith('test/') && !isGuarded(file))
    .map((file) =>
      isProduct(file)
        ? `No guard of ${file} loads it. Import it from the code or a test that uses it, and if this message stays, add the line "${file}: TEST" to ${GUARDS_FILE}, ${REGENERATE}`
        : `No test loads ${file}. Write one, or name the command that checks it in tools/check/areas.ts.`,
    );
}
