// Reads and writes guards.txt, whose first lines explain its format.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

export const GUARDS_FILE = 'tools/check/guards.txt';

/** For a source file, or a folder with its final slash, the names of its guards. */
export type Guards = ReadonlyMap<string, readonly string[]>;

/** The ending of a guard that also has the `slow.…` tests of a file in the tier `fast`. */
export const WITH_SLOW = '+slow';

const HEADER = `# The tests that \`npm run check\` runs for a source file: those of its folder, and those of its own line.
# A folder without a line uses that of its parent. \`npm run check:guards\` chooses them by coverage and cost.
#
#   cli/run         test/cli/run.test.ts, in the tier of its name
#   cli/run+slow    the same, with its tests of the tier slow
#   cli/            every file of the tier fast in test/cli/, without its subfolders
`;

export function readGuards(): Guards {
  const lines = readFileSync(GUARDS_FILE, 'utf8').split(/\r?\n/);
  const rows = lines
    .filter((line) => /^[^#\s]/.test(line))
    .map((line) => line.trim().split(/:?\s+/));
  return new Map(rows.map(([path, ...names]) => [path, names]));
}

export function guardsText(guards: Guards): string {
  const rows = [...guards].map(([path, names]) => `${path}: ${names.join(' ')}\n`);
  return `${HEADER}\n${rows.join('')}`;
}

/** The guards that the lines of a source file and of its folder name. */
export function listedGuardsOf(source: string, guards: Guards): string[] {
  let folder = posix.dirname(source);
  while (folder !== '.' && !guards.has(`${folder}/`)) folder = posix.dirname(folder);
  return [...(guards.get(`${folder}/`) ?? []), ...(guards.get(source) ?? [])];
}

export const isTest = (file: string): boolean => /^test\/.*\.test\.ts$/.test(file);

export const isFastTest = (file: string): boolean =>
  isTest(file) && !/\.(slow|long|full)\.test\.ts$/.test(file);

export const guardOf = (test: string): string => test.slice('test/'.length, -'.test.ts'.length);

/** The files among `tests` that a guard names. */
export function testsOf(guard: string, tests: readonly string[]): string[] {
  if (guard.endsWith('/'))
    return tests.filter(
      (test) => isFastTest(test) && `${posix.dirname(test)}/` === `test/${guard}`,
    );
  return tests.filter((test) => test === `test/${guard.replace(WITH_SLOW, '')}.test.ts`);
}

export const isSlowGuard = (guard: string): boolean => /[.+]slow$/.test(guard);
