// How a list of known findings names the scenarios that ship, wherever the package is installed.

import { isAbsolute, join } from 'node:path';
import { shownPath } from '../files/port.ts';
import { packageRoot } from '../version.ts';

/** A test, with the absolute path of its file. */
export interface TestPlace {
  readonly path: string;
  readonly test: string;
  /** Of a test that the user wrote: what a case needs to count there. */
  readonly needs?: 'name' | 'signature';
}

let folder: string | undefined;

export function shippedFolder(): string {
  return (folder ??= join(packageRoot(), 'scenarios'));
}

/** `commit/figure-8.raft`; undefined for a scenario that does not ship. */
export function shippedNameOf(path: string): string | undefined {
  const inside = shownPath(path, shippedFolder());
  return isAbsolute(inside) ? undefined : inside;
}

/** A test as `alsoIn` names it; undefined if it does not ship. */
export function suiteNameOf({ path, test }: TestPlace): string | undefined {
  const scenario = shippedNameOf(path);
  return scenario && `${scenario}: ${test}`;
}
