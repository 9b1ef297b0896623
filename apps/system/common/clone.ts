// `--bug` plants a bug in the built-in Raft, to show that the checks find it. Planting needs the
// sources and a tool, so it works only in a clone of the repository.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Option } from '@commander-js/extra-typings';
import type * as Planting from '../../../tools/detection/planting/for-command.ts';
import { UsageError } from './exit.ts';
import { packageRoot } from './version.ts';

/** The source file or bundle of the tool that plants bugs. The installed package has neither. */
const BUG_PLANTING_TOOL_URL = pathToFileURL(
  join(
    packageRoot(),
    import.meta.url.endsWith('.ts')
      ? 'tools/detection/planting/for-command.ts'
      : 'dist/planting/for-command.js',
  ),
);

/** The option `--bug`, which the help shows only in a clone of the repository. */
export function plantedBugOption(): Option<'--bug <folder>'> {
  const option = new Option(
    '--bug <folder>',
    'plant a bug in the built-in Raft and run its code, such as fixtures/bugs/vote-not-persisted',
  );
  return option.hideHelp(!existsSync(BUG_PLANTING_TOOL_URL)).conflicts('adapter');
}

/** Loads the tool that plants bugs. Errors: a `UsageError` outside a clone of the repository. */
export async function loadBugPlantingTool(): Promise<typeof Planting> {
  if (existsSync(BUG_PLANTING_TOOL_URL))
    return (await import(/* @vite-ignore */ BUG_PLANTING_TOOL_URL.href)) as typeof Planting;
  throw new UsageError(
    '--bug needs the sources of Whitewater, which the installed package does not include',
    'clone the repository, type npm ci there, and use its command',
  );
}
