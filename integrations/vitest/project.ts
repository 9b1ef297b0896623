// What the project file means for the tests of a file.

import { resolve } from 'node:path';
import { BuildRecordStore } from '../../apps/system/code/build-record.ts';
import { sourcePathsOf } from '../../apps/system/code/code.ts';
import { chooseRaft, type RaftChoice } from '../../apps/system/project/project-choice.ts';
import { hasProjectFile } from '../../apps/system/project/project-file.ts';
import type { CheckedOptions } from './options.ts';

export interface ProjectUse {
  /** Takes the place of the plugin's options. */
  readonly tested: RaftChoice;
  /** The absolute paths of the adapter's sources. */
  readonly sources: readonly string[];
}

/** The folder of the run: the root of vitest's project if its project file is used, or else the current one. */
export function folderOfRun(root: string, options: CheckedOptions): string {
  return askedRaft(options) === undefined && hasProjectFile(root) ? resolve(root) : process.cwd();
}

/** Errors: a `UsageError` for a mistake in the project file, or if vitest runs outside its folder. */
export function projectUse(path: string, folder: string, options: CheckedOptions): ProjectUse {
  const tested = chooseRaft({
    folder,
    paths: [path],
    asked: askedRaft(options),
    needsEdition: true,
    needsKnown: true,
    howToAsk: 'pass `builtIn: true` to whitewater()',
  });
  if (tested.project === undefined) return { tested, sources: [] };
  // Each run builds, so a file that each build writes would start runs for ever.
  const generated = new BuildRecordStore(folder).read()?.generated ?? [];
  const sources = sourcePathsOf(tested.project, folder).filter((file) => !generated.includes(file));
  return { tested, sources: sources.map((file) => resolve(folder, file)) };
}

function askedRaft({ adapter, builtIn }: CheckedOptions): 'adapter' | 'built-in' | undefined {
  if (adapter !== undefined) return 'adapter';
  return builtIn ? 'built-in' : undefined;
}
