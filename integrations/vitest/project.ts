// What the project file means for the tests of a file.

import { resolve } from 'node:path';
import { BuildRecordStore } from '../../apps/system/code/build-record.ts';
import { sourcePathsOf } from '../../apps/system/code/code.ts';
import { readProjectFile } from '../../apps/system/project-file.ts';
import { findEnclosingProject, outsideProjectWarning } from '../../apps/system/project-search.ts';
import type { TestTargetOptions } from '../../sim/view/index.ts';
import type { CheckedOptions } from './options.ts';

const CHOOSE = 'pass `builtIn: true` to whitewater()';

export interface ProjectUse {
  /** Takes the place of the plugin's options. */
  readonly tested: Pick<
    TestTargetOptions,
    'adapter' | 'builtIn' | 'known' | 'project' | 'projectEdition'
  >;
  /** The absolute paths of the adapter's sources. */
  readonly sources: readonly string[];
  readonly warning?: string | undefined;
}

/** Errors: a `UsageError` for a mistake in the project file, or if vitest runs outside its folder. */
export function projectUse(path: string, folder: string, options: CheckedOptions): ProjectUse {
  const near = findEnclosingProject(folder, [path]);
  const projectEdition = near?.edition();
  // The printed commands must test the same Raft.
  const ignoring = { tested: { projectEdition, builtIn: near !== undefined }, sources: [] };
  if (options.adapter !== undefined || options.builtIn) return ignoring;
  if (near?.folder !== '')
    return { ...ignoring, warning: outsideProjectWarning(near, folder, CHOOSE) };
  const project = readProjectFile(folder, true);
  const { adapter, known } = project;
  // Each run builds, so a file that each build writes would start runs for ever.
  const generated = new BuildRecordStore(folder).read()?.generated ?? [];
  const sources = sourcePathsOf(project, folder).filter((file) => !generated.includes(file));
  return {
    tested: { adapter, known, project, projectEdition },
    sources: sources.map((file) => resolve(folder, file)),
  };
}
