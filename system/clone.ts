// `--bug` plants a known bug in the Raft implementation, to see that it is found. That needs the sources, so it works in a
// clone of the repository only, where the tool for it is beside this command.

import { existsSync } from 'node:fs';
import { Option } from '@commander-js/extra-typings';
import type * as Planting from '../tools/planting/index.ts';
import { UsageError } from './exit.ts';

/** The source of the tool, or what `npm run build` makes of it. The installed package has neither. */
const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
const TOOL = new URL(`../tools/planting/index.${ending}`, import.meta.url);

/** The option, which the help shows in a clone only. */
export function bugOption(): Option<'--bug <folder>'> {
  const option = new Option(
    '--bug <folder>',
    'plant a bug and run its code, such as fixtures/bugs/vote-not-persisted',
  );
  return option.hideHelp(!existsSync(TOOL)).conflicts('adapter');
}

/** The tool. Errors: a `UsageError` outside of a clone. */
export async function loadPlanting(): Promise<typeof Planting> {
  if (existsSync(TOOL)) return (await import(/* @vite-ignore */ TOOL.href)) as typeof Planting;
  throw new UsageError(
    '--bug needs the sources of Whitewater, which the installed package does not include',
    'clone the repository, type npm ci there, and use its command',
  );
}
