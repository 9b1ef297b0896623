// Decides which Raft or service is tested, for the command, vitest and `runFile`. The built-in Raft runs only
// if the user asks for it, or if no project is near.

import { resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { shellQuoted, type TestTargetOptions } from '../../command-line/index.ts';
import { UsageError } from '../common/exit.ts';
import { readProjectFile } from './project-file.ts';
import {
  DEFAULT_ADAPTER_FOLDER,
  type EnclosingProject,
  findEnclosingProject,
  findProjectsOf,
} from './project-search.ts';

export interface RaftRequest {
  /** The current folder. Only its own project file may name programs to run. */
  readonly folder: string;
  /** The scenarios that will run. */
  readonly paths: readonly string[];
  /** The Raft that the user has asked for, if any. */
  readonly asked: 'adapter' | 'built-in' | undefined;
  /** Whether the project's edition is of use. */
  readonly needsEdition: boolean;
  /** Whether the project's list of known bugs must exist. */
  readonly needsKnown: boolean;
  /** How to ask for the built-in Raft here, such as `add --built-in`. */
  readonly howToAsk: string;
}

/** The options that the choice adds to the user's. It has a `project` if that one's Raft or service is tested. */
export type RaftChoice = Pick<
  TestTargetOptions,
  'adapter' | 'builtIn' | 'known' | 'project' | 'projectEdition'
>;

/** Errors: a `UsageError` if the project file is invalid, or names a Raft that cannot be tested from here. */
export function chooseRaft(request: RaftRequest): RaftChoice {
  const { folder, paths, asked, needsEdition, needsKnown, howToAsk } = request;
  const near = findEnclosingProject(folder, paths);
  const beside = near ?? findEnclosingProject(folder, [DEFAULT_ADAPTER_FOLDER]);
  if (beside === undefined) return {};
  // The project's edition applies whichever Raft is tested, so that a seed draws the same run.
  const edition = (): RaftChoice => (needsEdition ? { projectEdition: near?.edition() } : {});
  // With `builtIn`, suggested commands do not test the project's Raft either.
  if (asked !== undefined) return { ...edition(), ...(asked === 'built-in' && { builtIn: true }) };
  const other = beside.folder === '' ? findProjectsOf(folder, paths).find(isApart) : beside;
  if (other !== undefined) {
    throw new UsageError(
      `nothing was tested: ${printable(other.file)} names what to test, but counts only in its own folder`,
      `run it in the project’s folder (cd ${printable(shellQuoted(other.folder))})`,
      `to test the built-in Raft, ${howToAsk}`,
    );
  }
  const project = { ...readProjectFile(folder, needsKnown), folder: resolve(folder) };
  return { ...edition(), adapter: project.adapter, known: project.known, project };
}

/** Whether a project is neither the current one nor around it. One around it may hold shared tests. */
function isApart({ folder }: EnclosingProject): boolean {
  return folder.split('/').some((name) => name !== '' && name !== '..');
}
