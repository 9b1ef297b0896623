// Builds the CI workflow step that installs the Go version in the project's go.work or go.mod.

import { join } from 'node:path';
import { readTextIfPossible } from './write.ts';

/**
 * The oldest Go 1.x whose runtime the kit's tool `simgo` can patch to be deterministic. A project
 * that names an older Go is built with the CI workflow's default version.
 */
const GO_MINOR_VERSION_MIN = 27;

/**
 * Returns the workflow's actions/setup-go step, or undefined if the project names no supported Go
 * version. go.work takes priority over go.mod, because its version is at least that of each module.
 */
export function setupGoStepFor(folder: string): string | undefined {
  const file = ['go.work', 'go.mod'].find(
    (name) => goMinorVersionIn(join(folder, name)) >= GO_MINOR_VERSION_MIN,
  );
  if (file === undefined) return undefined;
  return `uses: actions/setup-go@v6
  # The path is from the top of the repository.
  with: { go-version-file: ${file}, cache: false }`;
}

/**
 * The minor Go version in a go.mod or go.work, such as 27 for `go 1.27.5`, or 0 without a file.
 * Like actions/setup-go, it prefers a `toolchain` line. The kit's own go.mod also gives 0, so that
 * a second `init` writes the same workflows as the first.
 */
function goMinorVersionIn(path: string): number {
  const text = readTextIfPossible(path) ?? '';
  if (/^module whitewater\s*$/m.test(text)) return 0;
  return Number((/^toolchain go1\.(\d+)/m.exec(text) ?? /^go 1\.(\d+)/m.exec(text))?.[1] ?? 0);
}
