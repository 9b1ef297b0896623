// Builds the project's adapter before a command runs, and reports afterwards whether the code under
// test changed in the meantime.

import { printable } from '../../../../sim/view/index.ts';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import {
  fileChangesBetween,
  formatFileChanges,
  contentChecksumsOf,
  metadataStampsOf,
} from '../../../system/code/checksums.ts';
import { existingFilesAmong, programPathsInCommand } from '../../../system/code/named-files.ts';
import type { CommandHost, SourceFileChange } from '../../../system/common/host.ts';

/** Detects changes to the code under test since the command began. */
export interface CodeChangeDetector {
  readonly codeChanged: NonNullable<CommandHost['codeChanged']>;
  /** Prints a warning if the code has changed. Call it when the command has ended. */
  readonly warnIfChanged: () => void;
}

/**
 * Builds the project's adapter, and records the state of its code for later comparison. Throws a
 * `UsageError` if the build fails.
 */
export async function buildAndTrackCode(
  tested: TestTargetOptions,
  host: CommandHost,
): Promise<CodeChangeDetector> {
  if (tested.adapter !== undefined)
    (await import('./check-kits.ts')).checkInstalledKits(tested.adapter, host);
  const inSources = await buildAndTrackSources(tested, host);
  const inPrograms = trackProgramChanges(tested, host);
  const codeChanged = (): SourceFileChange[] | undefined => {
    const changes = [...inSources(), ...inPrograms()];
    return changes.length > 0 ? changes : undefined;
  };
  const warnIfChanged = (): void => {
    const change = formatFileChanges(codeChanged() ?? []);
    if (change === undefined) return;
    host.err.write(
      `warning: ${printable(change)} since this command began; repeat it to test today’s code\n`,
    );
  };
  return { codeChanged, warnIfChanged };
}

async function buildAndTrackSources(
  { project }: TestTargetOptions,
  host: CommandHost,
): Promise<() => SourceFileChange[]> {
  if (project === undefined) return () => [];
  const { buildProject, sourceChecksumsOf } = await import('../../../system/code/build.ts');
  const built = await buildProject(project, host);
  return () => fileChangesBetween(built, sourceChecksumsOf(project, host.folder));
}

/**
 * Returns a function that lists which programs in the adapter's command line have changed since
 * this call. It lists none if the project file has `sources`, which are tracked instead.
 */
function trackProgramChanges(
  { adapter, project }: TestTargetOptions,
  { folder }: CommandHost,
): () => SourceFileChange[] {
  if (adapter === undefined || project?.sources !== undefined) return () => [];
  const programs = existingFilesAmong(programPathsInCommand(adapter), folder);
  // Comparing file metadata is faster than comparing checksums. But a project with a build needs
  // checksums, because another command's build may rewrite the program with the same content.
  const describe = project?.build === undefined ? metadataStampsOf : contentChecksumsOf;
  const before = describe(programs, folder);
  return () => fileChangesBetween(before, describe(programs, folder));
}
