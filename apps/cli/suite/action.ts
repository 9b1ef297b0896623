// `whitewater suite`: runs the bundled scenarios as `whitewater run` would, except for the tests
// that apply only to the built-in Raft.

import { join } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { commandName } from '../../command-line/index.ts';
import { runTests } from '../shared/testing/run-tests.ts';
import type { RunOptions } from '../shared/common/run-options.ts';
import { suiteFolder, suiteTopics } from '../shared/common/suite-topics.ts';

const SCENARIO_FILE_SUFFIX = /\/[\w-]+\.raft(:\d+)?$/;

/**
 * Runs the given topics, or all. A topic can also be a file or a test, as in
 * `commit/figure-8.raft:4`. Throws a `UsageError` for an unknown topic.
 */
export async function suiteCommand(
  topics: readonly string[],
  options: RunOptions,
  host: CommandHost,
  command?: CommandUnknownOpts,
): Promise<ExitStatus> {
  const all = suiteTopics();
  const unknown = topics.find((topic) => !all.includes(topic.replace(SCENARIO_FILE_SUFFIX, '')));
  if (unknown !== undefined) {
    throw new UsageError(
      `the suite has no topic ${unknown}`,
      `the topics are: ${all.join(', ')}`,
      `${options.adapter === undefined ? 'name an adapter with --adapter COMMAND, and ' : ''}run your own files with ${commandName()} run`,
    );
  }
  const paths = (topics.length === 0 ? all : topics).map((topic) => join(suiteFolder(), topic));
  return runTests(paths, { ...options, isSuite: true, topics }, host, command);
}
