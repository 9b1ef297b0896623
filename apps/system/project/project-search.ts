// Finds the project that a command or a scenario belongs to. A project file in another folder may
// be somebody else's, so only its edition is used, and never a program that it names.

import { realpathSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { EditionName } from '../../../sim/index.ts';
import type { TestTargetOptions } from '../../command-line/index.ts';
import { withForwardSlashes } from '../files/port.ts';
import { hasProjectFile, readProjectEdition } from './project-file.ts';
import { PROJECT_FILE_NAME } from '../files/users-work.ts';
import { packageRoot } from '../common/version.ts';

/** Where `init` writes a project unless it is told otherwise. */
export const DEFAULT_ADAPTER_FOLDER = 'whitewater-adapter';

export interface EnclosingProject {
  /** The project's folder, relative to the current folder. Empty if they are the same. */
  readonly folder: string;
  /** The project file, relative to the current folder. */
  readonly file: string;
  /** The project's edition, if it names one. Errors: a `UsageError` if that cannot be read. */
  edition(): EditionName | undefined;
}

/** The innermost project that contains the current folder, or else one of `paths`. */
export function findEnclosingProject(
  current: string,
  paths: readonly string[] = [],
): EnclosingProject | undefined {
  return findProjectsOf(current, ['.']).at(0) ?? findProjectsOf(current, paths).at(0);
}

/** The innermost project around each of `paths`, without duplicates. */
export function findProjectsOf(current: string, paths: readonly string[]): EnclosingProject[] {
  const roots = paths.flatMap((path) => enclosingProjectRoot(resolve(current, path)) ?? []);
  return [...new Set(roots)].map((root) => {
    const folder = withForwardSlashes(relative(current, root));
    const file = withForwardSlashes(join(folder, PROJECT_FILE_NAME));
    return { folder, file, edition: () => readProjectEdition(root, file) };
  });
}

function enclosingProjectRoot(path: string): string | undefined {
  try {
    if (hasProjectFile(path)) return path;
  } catch {
    // The path is a file, or a folder that this user may not enter.
  }
  return dirname(path) === path ? undefined : enclosingProjectRoot(dirname(path));
}

/** Matches the `plan` line that marks a recorded run. */
const RECORDED_RUN_LINE_PATTERN = /^plan\s*$/m;

/**
 * The edition for a file's tests that have no `edition` line, or undefined for the newest.
 * `path` is absolute.
 */
export function defaultEditionForFile(
  { edition, projectEdition }: Pick<TestTargetOptions, 'edition' | 'projectEdition'>,
  path: string,
  text: string,
): EditionName | undefined {
  if (edition !== undefined || projectEdition === undefined) return edition;
  return isUserWrittenScenario(path, text) ? projectEdition : undefined;
}

/**
 * Whether the user wrote a scenario. Bundled scenarios and recorded runs do not take a project's
 * edition, so that they draw the same everywhere.
 */
export function isUserWrittenScenario(path: string, text: string): boolean {
  const real = realPathOrSame(path);
  const isIn = (folder: string): boolean =>
    real.startsWith(realPathOrSame(join(packageRoot(), folder)) + sep);
  return !RECORDED_RUN_LINE_PATTERN.test(text) && !['scenarios', 'adapters'].some(isIn);
}

function realPathOrSame(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}
