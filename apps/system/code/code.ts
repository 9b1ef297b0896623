// What is known of the code under test, so that no result for other code is taken for one of today's.

import { join } from 'node:path';
import type { Tested } from '../../../sim/view/index.ts';
import { wordsOf } from '../adapter/command.ts';
import {
  changesBetween,
  changesText,
  checksumOfData,
  type Checksums,
  checksumsOf,
} from './checksums.ts';
import { namedFiles } from './named-files.ts';
import { sourceFiles } from './sources.ts';

/**
 * Identifies the code under test. It is stored in files, so it holds no command to run, and its
 * paths are only compared and shown.
 */
export interface Code {
  /** A checksum of the commands that build and start the adapter. */
  readonly commands: string;
  readonly files: Checksums;
}

/** The project's sources, or else the files that the command names. The built-in Raft has none. */
function codeFiles({ adapter, project, bug }: Tested, folder: string): string[] {
  if (project?.sources !== undefined) return sourceFiles(project.sources, folder);
  if (adapter !== undefined) return namedFiles(adapter, folder);
  return bug === undefined ? [] : [join(bug, 'bug.json')];
}

export function codeOf(tested: Tested, folder: string): Code {
  const { adapter, project } = tested;
  return {
    commands: checksumOfData([adapter && wordsOf(adapter), project?.build?.value]),
    files: checksumsOf(codeFiles(tested, folder), folder),
  };
}

/** Such as `src/raft.ts has changed`. Undefined for the same code. */
export function differenceOf(before: Code, after: Code): string | undefined {
  if (before.commands !== after.commands)
    return 'the command that builds or starts the adapter has changed';
  return changesText(changesBetween(before.files, after.files));
}
