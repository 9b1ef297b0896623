// The known findings that apply to both versions of a pair.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { SINCE } from '../../apps/system/known/format.ts';
import { LIBRARIES } from './libraries.ts';
import type { Bug } from './list.ts';

/**
 * The shipped list of the fixed or the newest version, which has no entry for a fixed bug, as JSON for any version and folder.
 * It gets version 1 of the format, whose cases match in any test: an old library shows the same defect in other tests.
 */
export function knownFindingsFor({ library, after }: Bug, root: string): string {
  const pathOf = (version: string): string =>
    join(root, `adapters/known/${library}-${version}.json`);
  const path = existsSync(pathOf(after)) ? pathOf(after) : pathOf(LIBRARIES[library].newest);
  const list = JSON.parse(readFileSync(path, 'utf8'), (key, value: unknown) => {
    if (Object.hasOwn(SINCE, key)) return undefined;
    const isPath = key === 'scenario' && typeof value === 'string';
    return isPath && !value.startsWith('whitewater:') ? resolve(dirname(path), value) : value;
  }) as { implementation: { name: string } };
  const implementation = { name: list.implementation.name };
  return JSON.stringify({ ...list, version: 1, implementation });
}
