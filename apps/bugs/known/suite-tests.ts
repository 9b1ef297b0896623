// How a list of known bugs names the bundled scenarios, wherever the package is installed.

import { isAbsolute, join } from 'node:path';
import type { TestBeingMatched } from '../../../sim/index.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { packageRoot } from '../../system/common/version.ts';

let cachedBundledFolder: string | undefined;

export function bundledScenariosFolder(): string {
  return (cachedBundledFolder ??= join(packageRoot(), 'scenarios'));
}

/** The name of a bundled scenario, such as `commit/figure-8.raft`. Undefined for other paths. */
export function bundledScenarioNameOf(path: string): string | undefined {
  const inside = displayPathOf(path, bundledScenariosFolder());
  return isAbsolute(inside) ? undefined : inside;
}

/** Describes a test for matching against known bugs. `path` is the absolute path of its file. */
export function testToMatchAt(path: string, test: string): TestBeingMatched {
  const scenario = bundledScenarioNameOf(path);
  return { path, test, suiteName: scenario && `${scenario}: ${test}` };
}
