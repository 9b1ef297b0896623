// How a list of known bugs names the scenarios that ship, wherever the package is installed.

import { isAbsolute, join } from 'node:path';
import type { TestBeingMatched } from '../../../sim/index.ts';
import { shownPath } from '../files/port.ts';
import { packageRoot } from '../version.ts';

let folder: string | undefined;

export function shippedFolder(): string {
  return (folder ??= join(packageRoot(), 'scenarios'));
}

/** `commit/figure-8.raft`; undefined for a scenario that does not ship. */
export function shippedNameOf(path: string): string | undefined {
  const inside = shownPath(path, shippedFolder());
  return isAbsolute(inside) ? undefined : inside;
}

/** `path` is the absolute path of the test's file. */
export function testAt(path: string, test: string): TestBeingMatched {
  const scenario = shippedNameOf(path);
  return { path, test, suiteName: scenario && `${scenario}: ${test}` };
}
