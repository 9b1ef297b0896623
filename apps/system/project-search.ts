// Finds the project that a command or a scenario belongs to. A project file in another folder may
// be somebody else's, so only its edition is used, and never a program that it names.

import { realpathSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { EditionName } from '../../sim/index.ts';
import { printable, shellQuoted, type TestTargetOptions } from '../../sim/view/index.ts';
import { UsageError } from './exit.ts';
import { withForwardSlashes } from './files/port.ts';
import { hasProjectFile, PROJECT_FILE_NAME, readProjectEdition } from './project-file.ts';
import { packageRoot } from './version.ts';

/** Where `init` writes a project unless it is told otherwise. */
export const DEFAULT_ADAPTER_FOLDER = 'whitewater-adapter';

interface EnclosingProject {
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
  for (const start of [current, ...paths]) {
    const root = enclosingProjectRoot(resolve(current, start));
    if (root === undefined) continue;
    const folder = withForwardSlashes(relative(current, root));
    const file = withForwardSlashes(join(folder, PROJECT_FILE_NAME));
    return { folder, file, edition: () => readProjectEdition(root, file) };
  }
  return undefined;
}

function enclosingProjectRoot(path: string): string | undefined {
  try {
    if (hasProjectFile(path)) return path;
  } catch {
    // The path is a file, or a folder that this user may not enter.
  }
  return dirname(path) === path ? undefined : enclosingProjectRoot(dirname(path));
}

/**
 * The warning that a command tests the built-in Raft although a project is nearby. Call it if no
 * Raft was named and the current folder has no project file. Errors: a `UsageError` if the command
 * runs inside a project.
 */
export function outsideProjectWarning(
  near: EnclosingProject | undefined,
  current: string,
  howToChoose: string,
): string | undefined {
  const project = near ?? findEnclosingProject(current, [DEFAULT_ADAPTER_FOLDER]);
  if (project === undefined) return undefined;
  const go = `run it in the project’s folder (cd ${shellQuoted(project.folder)})`;
  const choose = `to test the built-in Raft, ${howToChoose}`;
  // Only a command inside a project is an error. Tests in a folder next to a
  // project may have nothing to do with that project.
  if (near === undefined) {
    const warning = `this tests the built-in Raft, not the one in ${printable(project.file)}`;
    return `${warning}\nhint: ${printable(go)}; ${choose}`;
  }
  const why = `${project.file} names the Raft to test, but counts only in its own folder`;
  throw new UsageError(`nothing was tested: ${why}`, go, choose);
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
