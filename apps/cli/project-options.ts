// Fills in the options that the project file stands for, before a command runs.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { Tested } from '../../sim/view/index.ts';
import { UsageError } from '../system/exit.ts';
import { hasProjectFile, PROJECT_FILE, readProjectFile } from '../system/project-file.ts';
import { looksLikeReplayId } from './replay-id.ts';

type Typed = Tested & { readonly anyway?: boolean; readonly updateKnown?: boolean };

/** The commands whose argument can be a replay id. */
const REPLAYING = ['replay', 'view', 'diagram'];

/** For a command that takes `--adapter`. Errors: a `UsageError` for a mistake in the file. */
export function useProjectFile(command: CommandUnknownOpts, folder: string): void {
  const typed: Typed = command.opts();
  if (typed.adapter !== undefined || !hasProjectFile(folder)) return;
  if (wantsBuiltIn(command, typed)) {
    // The commands that this one prints must not test the project's library either.
    command.setOptionValue('builtIn', true);
    return;
  }
  const takesKnown = command.options.some(({ long }) => long === '--known');
  const usesKnown = takesKnown && typed.known === undefined;
  const project = readProjectFile(folder, usesKnown && typed.updateKnown !== true);
  command.setOptionValue('adapter', project.adapter).setOptionValue('project', project);
  if (!usesKnown) return;
  if (project.known === undefined && typed.updateKnown === true) {
    const hint = `add "known": "known.json" to ${PROJECT_FILE}`;
    throw new UsageError('--update-known needs the file to write', hint);
  }
  command.setOptionValue('known', project.known);
}

/** What `check-adapter` checks without an argument. Errors: a `UsageError`. */
export function projectAdapter(folder: string): Tested & { readonly adapter: string } {
  if (!hasProjectFile(folder)) {
    throw new UsageError(
      `no adapter is named, and this folder has no ${PROJECT_FILE}`,
      'add the command that starts the adapter, in quotes, such as "python3 adapter.py"',
    );
  }
  const project = readProjectFile(folder, false);
  return { adapter: project.adapter, project };
}

function wantsBuiltIn(command: CommandUnknownOpts, { builtIn, bug, anyway }: Typed): boolean {
  if (builtIn === true || anyway === true || bug !== undefined) return true;
  const word = command.args.at(0)?.trim() ?? '';
  return REPLAYING.includes(command.name()) && looksLikeReplayId(word) && !word.includes(':on=');
}
