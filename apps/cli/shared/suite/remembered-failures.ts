// `suite --bail` stores its failures in a file, so that the next command can run them first. The
// file only affects the order, so a failure to read or write it is no error.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolder } from '../../../system/files/make-folder.ts';
import { replaceFile } from '../../../system/files/replace.ts';
import { LastFailures, type TestName } from './last-failures.ts';
import type { RunOptions } from '../common/run-options.ts';

const LAST_FAILURES_PATH = join('whitewater-out', '.last-failures.json');
const LAST_FAILURES_JSON_TYPE = 'last-failures';

/**
 * Whether the last failures are stored and run first. Not for machine-readable reports or
 * `--update-known`, whose output must not depend on earlier commands.
 */
export function runsLastFailuresFirst(options: RunOptions): boolean {
  const { isSuite, bail, updateKnown, json, reporter = json ? 'json' : 'text' } = options;
  return isSuite === true && bail === true && updateKnown !== true && reporter === 'text';
}

/**
 * Calls `run` with the stored failures of the last command, and stores the updated list afterwards.
 */
export async function withRememberedFailures<Result>(
  folder: string,
  run: (failures: LastFailures) => Promise<Result>,
): Promise<Result> {
  const path = join(folder, LAST_FAILURES_PATH);
  const stored = existsSync(path) ? readStoredFailures(path) : [];
  const failures = new LastFailures(stored);
  const result = await run(failures);
  if (stored !== undefined) writeStoredFailures(path, failures.all);
  return result;
}

/**
 * Reads the last command's failed tests from a file. Returns undefined if the file is not in
 * Whitewater's format, in which case the caller must not overwrite it.
 */
function readStoredFailures(path: string): TestName[] | undefined {
  try {
    const { type, tests } = JSON.parse(readFileSync(path, 'utf8')) as {
      type: unknown;
      tests: TestName[];
    };
    return type === LAST_FAILURES_JSON_TYPE
      ? tests.map(({ file, name }) => ({ file, name }))
      : undefined;
  } catch {
    return undefined;
  }
}

function writeStoredFailures(path: string, tests: readonly TestName[]): void {
  try {
    if (tests.length === 0) return rmSync(path, { force: true });
    makeFolder(dirname(path));
    replaceFile(
      path,
      `${JSON.stringify({ type: LAST_FAILURES_JSON_TYPE, tests })}\n`,
      LAST_FAILURES_PATH,
    );
  } catch {
    // If the file cannot be written, the next command just uses the usual order.
  }
}
