// Python trusts its cached bytecode if a source has the same size, and the same date in whole
// seconds. So a quick edit, or one that keeps the date, would run as the old code.

import { readdirSync, rmSync, statSync } from 'node:fs';
import { basename, delimiter, dirname, join, parse, resolve } from 'node:path';

/**
 * How many nested folders without a bytecode cache the search for such caches passes through, such
 * as `src` in `src/raft`.
 */
const BYTECODE_SEARCH_DEPTH = 2;

/**
 * If the command runs Python, deletes stale bytecode below the `folder` in which it starts, the script's folder
 * and the folders of PYTHONPATH.
 */
export function dropStaleBytecodeForCommand(command: readonly string[], folder = '.'): void {
  const scripts = command.filter((word) => word.endsWith('.py'));
  if (scripts.length === 0 && !command.some((word) => /^py(thon|py)/.test(basename(word)))) return;
  const paths = (process.env.PYTHONPATH ?? '').split(delimiter);
  const roots = ['.', ...scripts.map(dirname), ...paths].map((path) => resolve(folder, path));
  for (const root of new Set(roots)) dropStaleBytecodeBelow(root, BYTECODE_SEARCH_DEPTH);
}

/**
 * Deletes the bytecode of each module in a folder that was written or moved after it was compiled.
 * Returns whether the folder has a cache.
 */
export function dropStaleBytecode(folder: string): boolean {
  const { PYTHONPYCACHEPREFIX: prefix } = process.env;
  const cache = prefix
    ? join(prefix, folder.slice(parse(folder).root.length))
    : join(folder, '__pycache__');
  const names = ignoringErrors(() => readdirSync(cache))?.filter((name) => name.endsWith('.pyc'));
  for (const name of names ?? []) {
    const [source, compiled] = [join(folder, `${name.split('.')[0]}.py`), join(cache, name)];
    ignoringErrors(
      () => statSync(source).ctimeMs >= statSync(compiled).mtimeMs && rmSync(compiled),
    );
  }
  return names !== undefined;
}

function dropStaleBytecodeBelow(folder: string, levels: number): void {
  const left = dropStaleBytecode(folder) ? BYTECODE_SEARCH_DEPTH : levels;
  if (left === 0) return;
  for (const entry of ignoringErrors(() => readdirSync(folder, { withFileTypes: true })) ?? []) {
    if (entry.isDirectory() && !/^(\.|node_modules$|site-packages$|__pycache__$)/.test(entry.name))
      dropStaleBytecodeBelow(join(folder, entry.name), left - 1);
  }
}

/**
 * Returns undefined if `action` throws, because a folder may be missing or belong to another user.
 */
function ignoringErrors<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
