// The guards of `npm run check` fit the repository.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { AREAS } from '../../tools/check/areas.ts';
import { isTest, readGuards } from '../../tools/check/guards.ts';
import { readImports } from '../../tools/check/imports.ts';
import { staleNames, unguardedFiles } from '../../tools/check/problems.ts';
import { read } from '../../tools/docs/pages.ts';

const guards = readGuards();
const imports = readImports();

const exists = (path: string): boolean =>
  existsSync(path) ||
  (!path.endsWith('/') &&
    existsSync(dirname(path)) &&
    readdirSync(dirname(path)).some((name) => name.startsWith(basename(path))));

test('every source file has a guard', () => {
  expect(unguardedFiles(guards, imports).join('\n')).toBe('');
});

test('every guard exists, and so does what it guards', () => {
  expect(staleNames(guards, AREAS, [...imports.keys()].filter(isTest), exists).join('\n')).toBe('');
});

test('the longer checks of tools/check/areas.ts name steps of CI and scripts that exist', () => {
  const [ci, manifest] = [read('.ci/run'), read('package.json')];
  const unknown = AREAS.flatMap(({ longer = [] }) => longer).flatMap((command) => {
    const [program, , ...words] = command.split(' ');
    return program === 'bash'
      ? words.filter((step) => !/^(full|quick)$/.test(step) && !ci.includes(`step_${step}()`))
      : words.slice(0, 1).filter((script) => !manifest.includes(`"${script}":`));
  });
  expect(unknown).toEqual([]);
});
