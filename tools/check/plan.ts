// Decides which tests a change needs now, and which longer checks it needs afterwards.

import { posix } from 'node:path';
import { areasOf } from './areas.ts';
import type { Changes } from './changes.ts';
import {
  guardOf,
  type Guards,
  isFastTest,
  isSlowGuard,
  isTest,
  listedGuardsOf,
  testsOf,
  WITH_SLOW,
} from './guards.ts';
import { type Imports, loadedBy, loadersOf } from './imports.ts';

/** Test files, each with the tier in which it runs. */
export type Tests = ReadonlyMap<string, 'fast' | 'slow'>;

export interface Plan {
  readonly tests: Tests;
  /** Each command, with the parts of the change that need it. */
  readonly longer: ReadonlyMap<string, readonly string[]>;
}

/** If more tests import a file, they use it as a tool, and few of them are about it. */
const IMPORTERS_MAX = 5;
const PAGE_WRITER = 'tools/docs/write.ts';

export const isProduct = (file: string): boolean =>
  /^(api|apps|core|dsl|fuzz|integrations|sim)\/.*\.tsx?$/.test(file);

const isPage = (file: string): boolean => file.endsWith('.md') || file.startsWith('docs/');
const tierAboveSlow = (test: string): string | undefined => /\.(long|full)\.test/.exec(test)?.[1];

export function planOf(changes: Changes, guards: Guards, imports: Imports): Plan {
  const tests = [...imports.keys()].filter(isTest);
  const inputsOfPages = loadedBy([PAGE_WRITER], imports);
  const names = changes.files.flatMap((file) => [
    ...guardsOf(file, guards, imports),
    ...(inputsOfPages.has(file) || isPage(file) ? [`docs/pages${WITH_SLOW}`] : []),
  ]);
  if (changes.changesImports || changes.deleted.length > 0) names.push('project/guards');
  const longer = new Map<string, string[]>();
  const need = (command: string, reason: string): unknown =>
    longer.set(command, [...new Set([...(longer.get(command) ?? []), reason])]);
  if (changes.changesImports) need('npm run typecheck && npm run lint', 'imports and exports');
  for (const file of changes.files.filter((each) => !each.endsWith('.md') || !isInCode(each)))
    for (const area of areasOf(file)) for (const each of area.longer ?? []) need(each, area.name);
  const all = tiersOf(names, tests);
  for (const tier of ['long', 'full']) {
    const files = [...all.keys()].filter((test) => tierAboveSlow(test) === tier);
    if (files.length > 0) need(`npm run test:${tier} -- ${files.join(' ')}`, 'a higher tier');
  }
  return { tests: new Map([...all].filter(([test]) => !tierAboveSlow(test))), longer };
}

/** Whether a page only describes the code beside it. Those of the kits are templates of `init`. */
function isInCode(page: string): boolean {
  return page.includes('/') && !/^(docs|adapters)\//.test(page);
}

/** The names of all guards of a file of any kind. */
export function guardsOf(file: string, guards: Guards, imports: Imports): string[] {
  const ofAreas = areasOf(file).flatMap((area) => area.guards ?? []);
  if (isPage(file)) return [...(isInCode(file) ? [] : ofAreas), 'docs/'];
  const test = file.replace(/__snapshots__\/(.*)\.snap$/, '$1');
  if (isTest(test)) return [guardOf(test) + (isFastTest(test) ? WITH_SLOW : '')];
  if (isProduct(file)) return [...ofAreas, ...listedGuardsOf(file, guards), ...near(file, imports)];
  const users = loadersOf(file, imports, (each) => !isProduct(each) && !isTest(each));
  return [...ofAreas, ...users.filter(isTest).map(guardOf)];
}

/** The fast tests that import a source file or have its name, also if guards.txt is older. */
function near(source: string, imports: Imports): string[] {
  const importers = loadersOf(source, imports, () => false).filter(isFastTest);
  const name = `/${posix.basename(source, '.ts')}.test.ts`;
  const namesakes = [...imports.keys()].filter(
    (test) => test.endsWith(name) && source.split('/').includes(test.split('/')[1]),
  );
  return [...(importers.length <= IMPORTERS_MAX ? importers : []), ...namesakes].map(guardOf);
}

export function tiersOf(guards: readonly string[], tests: readonly string[]): Tests {
  const tiers = new Map<string, 'fast' | 'slow'>();
  for (const guard of new Set(guards))
    for (const test of testsOf(guard, tests))
      tiers.set(test, isSlowGuard(guard) ? 'slow' : (tiers.get(test) ?? 'fast'));
  return tiers;
}
