// The tests that a user wrote, and how a list of known bugs names them: by a path from the list's
// folder.

import { dirname, relative, resolve } from 'node:path';
import type { TestCase } from '../../../dsl/index.ts';
import { predatesNamedTests } from '../../../dsl/migrations/index.ts';
import type { TestName, TestBeingMatched } from '../../../sim/index.ts';
import { STANDARD_INPUT } from '../../command-line/index.ts';
import { withForwardSlashes } from '../../system/files/port.ts';
import { hasStatementChecksum } from '../../system/files/seal.ts';
import { isUserWrittenScenario } from '../../system/project/project-search.ts';
import { testToMatchAt } from './suite-tests.ts';

const USER_TEST_NAME_PATTERN = /^(\.\.?\/.+?\.raft): (.+)$/is;

/**
 * Describes a test for matching against known bugs. `folder` is the current folder. A test with an
 * added fault, a recorded run, a saved failure and a test of an edition before 1.0 are matched as random runs are.
 */
export function describeTestForMatching(test: TestCase, folder: string): TestBeingMatched {
  const { file, sources } = test;
  // If tests share a name, a list of known bugs refers to the first. The later tests get a line
  // break in their names here, so that they match no name in the list.
  const name = test.namesakeLine === undefined ? test.name : `${test.name}\n${test.line}`;
  const place = testToMatchAt(resolve(folder, file), name);
  if (place.suiteName !== undefined) return place;
  const text = sources.get(file) ?? '';
  const isFile = /\.raft$/i.test(file) || file === STANDARD_INPUT;
  if (
    !isFile ||
    test.plan ||
    predatesNamedTests(test.writtenIn) ||
    hasStatementChecksum(text) ||
    !isUserWrittenScenario(place.path, text)
  )
    return place;
  return { ...place, isWritten: true };
}

/**
 * How a list of known bugs names a user's test: `./tests/reads.raft: NAME`. The leading dot
 * distinguishes it from a test of the suite. `list` is the list's absolute path.
 */
export function formatUserTestName({ path, test }: TestBeingMatched, list: string): string {
  const file = withForwardSlashes(relative(dirname(list), path));
  return `${file.startsWith('../') ? '' : './'}${file}: ${test}`;
}

/**
 * Parses a listed name such as `./tests/reads.raft: NAME` into an absolute path and a test's name.
 * Undefined for a test of the suite.
 */
export function parseUserTestName(name: string, list: string): TestName | undefined {
  const found = USER_TEST_NAME_PATTERN.exec(name);
  return found === null ? undefined : { path: resolve(dirname(list), found[1]), test: found[2] };
}
