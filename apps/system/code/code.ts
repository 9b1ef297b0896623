// Identifies the code under test, so that a result for other code is never taken as current.

import { join, posix } from 'node:path';
import type { Project, TestTargetOptions } from '../../command-line/index.ts';
import { splitCommandIntoWords } from '../adapter/command.ts';
import { PROJECT_FILE_NAME } from '../files/users-work.ts';
import {
  fileChangesBetween,
  formatFileChanges,
  checksumOfData,
  type FileChecksums,
  contentChecksumsOf,
} from './checksums.ts';
import { filesOfModule } from './imports.ts';
import { type ExternalLibraries, findExternalLibraries } from './libraries.ts';
import { filesNamedInCommand } from './named-files.ts';
import { sourceFiles } from './sources.ts';

/**
 * Checksums that identify the code under test. They are saved in files, which are not trusted, so
 * no command is stored, and the paths are only compared and shown.
 */
export interface TestedCodeIdentity {
  /** A checksum of the commands that build and start the adapter. */
  readonly commands: string;
  readonly files: FileChecksums;
  /**
   * The files of libraries outside the project's folder. Absent if there are none, and in data
   * saved before Whitewater 1.0.0.
   */
  readonly libraries?: FileChecksums | undefined;
}

/** The paths of the project's `sources` and of its libraries' files, relative to `folder`. */
export function sourcePathsOf(project: Project, folder: string): string[] {
  const sources = sourceFiles(project.sources ?? [], folder);
  // With a build, the module is its output, and no source.
  const imported = project.build === undefined ? serviceFilesOf(project, folder) : [];
  return [
    ...new Set([...sources, ...imported, ...findExternalLibraries(project, sources, folder).files]),
  ];
}

/** The module of the project's service, and the files that it imports. */
export function serviceFilesOf({ service, isProgram, sources }: Project, folder: string): string[] {
  if (service === undefined) return [];
  if (isProgram !== true) return filesOfModule(service, folder);
  // As for an adapter, the sources stand for what is built from them.
  return sources === undefined ? [service] : [];
}

export function librariesOfTestedRaft(
  { project }: TestTargetOptions,
  folder: string,
): ExternalLibraries {
  if (project === undefined) return { roots: [], files: [], unplaced: [] };
  return findExternalLibraries(project, sourceFiles(project.sources ?? [], folder), folder);
}

/**
 * The project's sources, or else the files that the adapter's command names. The built-in Raft has
 * none, except the file of a planted bug.
 */
function testedCodeFiles({ adapter, project, bug }: TestTargetOptions, folder: string): string[] {
  if (project?.service !== undefined)
    return [...sourceFiles(project.sources ?? [], folder), ...serviceFilesOf(project, folder)];
  if (project?.sources !== undefined) return sourceFiles(project.sources, folder);
  if (adapter !== undefined) return filesNamedInCommand(adapter, folder);
  return bug === undefined ? [] : [join(bug, 'bug.json')];
}

export function testedCodeIdentityOf(
  tested: TestTargetOptions,
  folder: string,
): TestedCodeIdentity {
  const { adapter, project } = tested;
  const { files } = librariesOfTestedRaft(tested, folder);
  return {
    commands: checksumOfData([adapter && splitCommandIntoWords(adapter), project?.build?.value]),
    files: contentChecksumsOf(testedCodeFiles(tested, folder), folder),
    ...(files.length > 0 && { libraries: contentChecksumsOf(files, folder) }),
  };
}

/**
 * Describes how the code under test has changed, such as `src/raft.ts has changed`. Undefined for
 * the same code.
 */
export function describeCodeChange(
  before: TestedCodeIdentity,
  after: TestedCodeIdentity,
): string | undefined {
  if (before.commands !== after.commands)
    return 'the command that builds or starts the adapter has changed';
  const libraries = before.libraries && after.libraries;
  return formatFileChanges(
    fileChangesBetween({ ...before.files, ...before.libraries }, { ...after.files, ...libraries }),
  );
}

/**
 * One checksum for all files of the libraries. It ignores their folders, because a library may be
 * elsewhere on another machine.
 */
export function checksumOfLibraries(libraries: FileChecksums): string {
  const named = Object.entries(libraries).map(([file, sum]) => `${posix.basename(file)} ${sum}`);
  return checksumOfData(named.sort());
}

/**
 * A note that `subject`, such as a resumed fuzz session, cannot notice changes in one of the
 * adapter's libraries. Undefined if no such library is known.
 */
export function untrackedLibraryNote(
  subject: string,
  tested: TestTargetOptions,
  folder: string,
): string | undefined {
  const { adapter, project } = tested;
  if (adapter === undefined) return undefined;
  const sources = sourceFiles(project?.sources ?? [], folder);
  const { roots, unplaced } = findExternalLibraries(project, sources, folder);
  const [first, ...others] = [...(project === undefined ? roots.slice(0, 1) : []), ...unplaced];
  if (first === undefined) return undefined;
  const more = others.length > 0 ? ` (and ${others.length} more)` : '';
  return `note: ${subject} cannot notice a change in ${first}${more}, unless "sources" in ${PROJECT_FILE_NAME} lists its files`;
}
