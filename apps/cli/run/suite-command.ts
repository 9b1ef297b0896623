// `whitewater suite`: runs the bundled scenarios as `whitewater run` would, except for the tests
// that apply only to the built-in Raft.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { packageRoot } from '../../system/common/version.ts';
import { commandName } from '../../command-line/index.ts';
import { runCommand } from './command.ts';
import type { RunOptions } from '../common/run-options.ts';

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
  const folder = join(packageRoot(), 'scenarios');
  const all = readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? entry.name : []))
    .sort();
  const unknown = topics.find((topic) => !all.includes(topic.replace(SCENARIO_FILE_SUFFIX, '')));
  if (unknown !== undefined) {
    throw new UsageError(
      `the suite has no topic ${unknown}`,
      `the topics are: ${all.join(', ')}`,
      `name an adapter with --adapter COMMAND, and run your own files with ${commandName()} run`,
    );
  }
  const paths = (topics.length === 0 ? all : topics).map((topic) => join(folder, topic));
  return runCommand(paths, { ...options, isSuite: true, topics }, host, command);
}
