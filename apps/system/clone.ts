// `--bug` plants a known bug in the Raft implementation, to see that it is found. That needs the sources, so it works in a
// clone of the repository only, where the tool for it is beside this command.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Option } from '@commander-js/extra-typings';
import type * as Planting from '../../tools/detection/planting/for-command.ts';
import { UsageError } from './exit.ts';
import { packageRoot } from './version.ts';

/** The source of the tool, or its bundle. The installed package has neither. */
const TOOL = pathToFileURL(
  join(
    packageRoot(),
    import.meta.url.endsWith('.ts')
      ? 'tools/detection/planting/for-command.ts'
      : 'dist/planting/for-command.js',
  ),
);

/** The option, which the help shows in a clone only. */
export function bugOption(): Option<'--bug <folder>'> {
  const option = new Option(
    '--bug <folder>',
    'plant a bug in the built-in Raft and run its code, such as fixtures/bugs/vote-not-persisted',
  );
  return option.hideHelp(!existsSync(TOOL)).conflicts('adapter');
}

/** The tool. Errors: a `UsageError` outside of a clone. */
export function loadPlanting(): Promise<typeof Planting> {
  return loadTool('--bug');
}

/** For `whitewater zoo` of 0.1.0, which is now `npm run planted-built-in`. Errors: as `loadPlanting`. */
export async function loadPlantedBuiltIn(): ReturnType<typeof Planting.loadPlantedBuiltIn> {
  return (await loadTool('zoo')).loadPlantedBuiltIn();
}

async function loadTool(name: string): Promise<typeof Planting> {
  if (existsSync(TOOL)) return (await import(/* @vite-ignore */ TOOL.href)) as typeof Planting;
  throw new UsageError(
    `${name} needs the sources of Whitewater, which the installed package does not include`,
    'clone the repository, type npm ci there, and use its command',
  );
}
