// How a list of known bugs names the bundled scenarios, wherever the package is installed.

import { isAbsolute, join } from 'node:path';
import type { TestBeingMatched } from '../../../sim/index.ts';
import { shownPath } from '../files/port.ts';
import { packageRoot } from '../version.ts';

let folder: string | undefined;

export function shippedFolder(): string {
  return (folder ??= join(packageRoot(), 'scenarios'));
}

/** The name of a bundled scenario, such as `commit/figure-8.raft`. Undefined for other paths. */
export function shippedNameOf(path: string): string | undefined {
  const inside = shownPath(path, shippedFolder());
  return isAbsolute(inside) ? undefined : inside;
}

/** Describes a test for matching against known bugs. `path` is the absolute path of its file. */
export function testAt(path: string, test: string): TestBeingMatched {
  const scenario = shippedNameOf(path);
  return { path, test, suiteName: scenario && `${scenario}: ${test}` };
}
