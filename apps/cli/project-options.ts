// Fills in the options that the project file stands for, before a command runs.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { type EditionName, isNewerVersion } from '../../sim/index.ts';
import { shellQuoted, type TestTargetOptions } from '../../sim/view/index.ts';
import { UsageError } from '../system/exit.ts';
import { PROJECT_FILE, readProjectFile } from '../system/project-file.ts';
import { nearProject, outsideProject } from '../system/project-search.ts';
import { looksLikeReplayId } from './replay-id.ts';
import { useProjectStage } from './project-stage.ts';

type Typed = TestTargetOptions & { readonly anyway?: boolean; readonly updateKnown?: boolean };

/** In a project of an older edition, the suite keeps the results that it had in that release. */
const SUITE_OBEYS_SINCE: EditionName = '1.0';

/** The commands whose argument can be a replay id. */
const REPLAYING = ['replay', 'view', 'diagram'];

/** The commands whose arguments are scenarios. */
const READING = ['run', 'fuzz', 'repl', 'shrink', 'explore', 'view', 'diagram'];

/**
 * For a command that takes `--adapter`. Returns a warning to print. Errors: a `UsageError` for a mistake in the file, or
 * if the command is in the wrong folder.
 */
export function useProjectFile(command: CommandUnknownOpts, folder: string): string | undefined {
  const typed: Typed = command.opts();
  const near = nearProject(folder, READING.includes(command.name()) ? command.args : []);
  const isBuiltIn = typed.adapter === undefined && wantsBuiltIn(command, typed);
  const isChosen = isBuiltIn || typed.adapter !== undefined;
  if (!isChosen && near?.folder !== '')
    return showsTrace(command) ? undefined : outsideProject(near, folder, 'add --built-in');
  if (near === undefined) return undefined;
  if (isBuiltIn) {
    // The commands that this one prints must not test the project's library either.
    command.setOptionValue('builtIn', true);
  } else if (!isChosen) useAdapter(command, typed, folder);
  // The project's edition applies whichever Raft is tested, so that a scenario keeps its meaning.
  if (typed.edition === undefined) useEdition(command, near.edition());
  return undefined;
}

function useEdition(command: CommandUnknownOpts, edition: EditionName | undefined): void {
  if (command.name() !== 'suite') command.setOptionValue('projectEdition', edition);
  // As if it were typed, because the printed `run` and `view` need the flag for a file of the suite.
  else if (edition !== undefined && !isNewerVersion(SUITE_OBEYS_SINCE, edition))
    command.setOptionValue('edition', edition);
}

function useAdapter(command: CommandUnknownOpts, typed: Typed, folder: string): void {
  const takesKnown = command.options.some(({ long }) => long === '--known');
  const usesKnown = takesKnown && typed.known === undefined;
  const project = readProjectFile(folder, usesKnown && typed.updateKnown !== true);
  command.setOptionValue('adapter', project.adapter).setOptionValue('project', project);
  useProjectStage(command, project, folder);
  if (!usesKnown) return;
  if (project.known === undefined && typed.updateKnown === true) {
    const hint = `add "known": "known.json" to ${PROJECT_FILE}`;
    throw new UsageError('--update-known needs the file to write', hint);
  }
  command.setOptionValue('known', project.known);
}

/** What `check-adapter` checks without an argument. Errors: a `UsageError`. */
export function projectAdapter(folder: string): TestTargetOptions & { readonly adapter: string } {
  const near = nearProject(folder);
  if (near?.folder !== '') {
    throw new UsageError(
      `no adapter is named, and this folder has no ${PROJECT_FILE}`,
      near &&
        `to check the one in ${near.file}, run this in its folder (cd ${shellQuoted(near.folder)})`,
      'add the command that starts the adapter, in quotes, such as "python3 adapter.py"',
    );
  }
  const project = readProjectFile(folder, false);
  return { adapter: project.adapter, project };
}

function showsTrace(command: CommandUnknownOpts): boolean {
  return command.name() === 'view' && command.args[0].endsWith('.jsonl');
}

function wantsBuiltIn(command: CommandUnknownOpts, { builtIn, bug, anyway }: Typed): boolean {
  if (builtIn === true || anyway === true || bug !== undefined) return true;
  const word = command.args.at(0)?.trim() ?? '';
  return REPLAYING.includes(command.name()) && looksLikeReplayId(word) && !word.includes(':on=');
}
