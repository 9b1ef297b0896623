// `suite --bail` keeps its failures in a file, so that the next one can begin with them. They only
// decide an order, so a file that cannot be read or written is no error.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolder } from '../../system/files/make-folder.ts';
import { replaceFile } from '../../system/files/replace.ts';
import { LastFailures, type TestName } from '../run/last-failures.ts';
import type { RunOptions } from '../run/options.ts';

const FILE = join('whitewater-out', '.last-failures.json');
const TYPE = 'last-failures';

/** Reports for programs, and what `--update-known` lists, must not depend on earlier commands. */
export function remembersFailures(options: RunOptions): boolean {
  const { isSuite, bail, updateKnown, json, reporter = json ? 'json' : 'text' } = options;
  return isSuite === true && bail === true && updateKnown !== true && reporter === 'text';
}

/** Runs some tests with the failures of the last time, and stores what became of them. */
export async function withRememberedFailures<Result>(
  folder: string,
  run: (failures: LastFailures) => Promise<Result>,
): Promise<Result> {
  const path = join(folder, FILE);
  const stored = existsSync(path) ? testsIn(path) : [];
  const failures = new LastFailures(stored);
  const result = await run(failures);
  if (stored !== undefined) store(path, failures.all);
  return result;
}

/** Undefined if the file is not ours, and must stay as it is. */
function testsIn(path: string): TestName[] | undefined {
  try {
    const { type, tests } = JSON.parse(readFileSync(path, 'utf8')) as {
      type: unknown;
      tests: TestName[];
    };
    return type === TYPE ? tests.map(({ file, name }) => ({ file, name })) : undefined;
  } catch {
    return undefined;
  }
}

function store(path: string, tests: readonly TestName[]): void {
  try {
    if (tests.length === 0) return rmSync(path, { force: true });
    makeFolder(dirname(path));
    replaceFile(path, `${JSON.stringify({ type: TYPE, tests })}\n`, FILE);
  } catch {
    // The next command then has the usual order.
  }
}
