// Finds the files of shards. A CI system may put the folder of each job into a folder of its own.

import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { glob } from 'tinyglobby';
import { commandName } from '../../command-line/index.ts';
import { describeSystemError, UsageError } from '../common/exit.ts';
import type { InputFile } from '../files/collect.ts';

export const SHARD_FILE_EXTENSION = '.shard.json';
/** Matches the progress file of an unfinished shard. */
const UNFINISHED_SHARD_GLOB = '*-shard-*-of-*.progress.json';
/** How many levels of folders are searched. */
const SHARD_SEARCH_DEPTH = 4;

export interface FoundShards {
  readonly finished: readonly InputFile[];
  /** The progress files of unfinished shards, with paths as the user would type them. */
  readonly unfinished: readonly string[];
  /** The paths that could not be read, each with the reason. */
  readonly problems: readonly string[];
}

/**
 * Finds the shard files at or below `paths`, without duplicates. Errors: a `UsageError` if there
 * are none.
 */
export async function findShards(paths: readonly string[], folder: string): Promise<FoundShards> {
  const found = new Map<string, string>();
  const problems: string[] = [];
  for (const typed of paths) {
    try {
      for (const shown of await shardFilesAt(typed, folder))
        found.set(resolve(folder, shown), shown);
    } catch (error) {
      problems.push(`cannot read ${typed}: ${describeSystemError(error)}`);
    }
  }
  if (found.size === 0) {
    throw new UsageError(
      problems.at(0) ?? `there are no shards in ${paths.join(', ')}`,
      `name the folders that ${commandName()} fuzz --shard 1/8 --out FOLDER has written`,
    );
  }
  const files = [...found].map(([path, shown]) => ({ path, shown }));
  const isUnfinished = ({ path }: InputFile): boolean => path.endsWith('.progress.json');
  return {
    finished: files.filter((file) => !isUnfinished(file)),
    unfinished: files.filter(isUnfinished).map(({ shown }) => shown),
    problems,
  };
}

async function shardFilesAt(typed: string, folder: string): Promise<string[]> {
  const cwd = resolve(folder, typed);
  if (!statSync(cwd).isDirectory()) return [typed];
  const patterns = [`**/*${SHARD_FILE_EXTENSION}`, `**/${UNFINISHED_SHARD_GLOB}`];
  const names = await glob(patterns, {
    cwd,
    deep: SHARD_SEARCH_DEPTH,
    ignore: '**/node_modules/**',
  });
  return names.sort().map((name) => join(typed, name));
}
