// Fills in a command's options from the project file, whitewater.config.json, before it runs.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { type EditionName } from '../../sim/index.ts';
import { shellQuoted, type TestTargetOptions } from '../../sim/view/index.ts';
import { UsageError } from '../system/exit.ts';
import { PROJECT_FILE_NAME, readProjectFile } from '../system/project-file.ts';
import { findEnclosingProject, outsideProjectWarning } from '../system/project-search.ts';
import { looksLikeReplayId } from './replay-id.ts';
import { applyProjectStage } from './project-stage.ts';

type TargetFlags = TestTargetOptions & {
  readonly anyway?: boolean;
  readonly updateKnown?: boolean;
};

/** The commands whose argument can be a replay id. */
const REPLAY_ID_COMMANDS = ['replay', 'view', 'diagram'];

/** The commands whose arguments are scenarios. */
const SCENARIO_COMMANDS = ['run', 'fuzz', 'repl', 'shrink', 'explore', 'view', 'diagram'];

/**
 * Applies the project file to a command that takes `--adapter`. Returns a warning to print, if any.
 * Throws a `UsageError` if the file is invalid, or the command runs in the wrong folder.
 */
export function applyProjectFile(command: CommandUnknownOpts, folder: string): string | undefined {
  const typed: TargetFlags = command.opts();
  const near = findEnclosingProject(
    folder,
    SCENARIO_COMMANDS.includes(command.name()) ? command.args : [],
  );
  const isBuiltIn = typed.adapter === undefined && targetsBuiltInRaft(command, typed);
  const isChosen = isBuiltIn || typed.adapter !== undefined;
  if (!isChosen && near?.folder !== '')
    return isViewOfJsonlFile(command)
      ? undefined
      : outsideProjectWarning(near, folder, 'add --built-in');
  if (near === undefined) return undefined;
  if (isBuiltIn) {
    // Set `--built-in`, so that suggested commands do not test the project's library either.
    command.setOptionValue('builtIn', true);
  } else if (!isChosen) applyProjectAdapter(command, typed, folder);
  // The project's edition applies whichever Raft is tested, so that a seed draws the same run.
  if (typed.edition === undefined) applyProjectEdition(command, near.edition());
  return undefined;
}

function applyProjectEdition(command: CommandUnknownOpts, edition: EditionName | undefined): void {
  if (command.name() !== 'suite') command.setOptionValue('projectEdition', edition);
  // For `suite`, set the project's edition as if the user had typed `--edition`. The `run` and
  // `view` commands that its report suggests then include the flag, which the suite's files need.
  else if (edition !== undefined) command.setOptionValue('edition', edition);
}

function applyProjectAdapter(
  command: CommandUnknownOpts,
  typed: TargetFlags,
  folder: string,
): void {
  const takesKnown = command.options.some(({ long }) => long === '--known');
  const usesKnown = takesKnown && typed.known === undefined;
  const project = readProjectFile(folder, usesKnown && typed.updateKnown !== true);
  command.setOptionValue('adapter', project.adapter).setOptionValue('project', project);
  applyProjectStage(command, project, folder);
  if (!usesKnown) return;
  if (project.known === undefined && typed.updateKnown === true) {
    const hint = `add "known": "known.json" to ${PROJECT_FILE_NAME}`;
    throw new UsageError('--update-known needs the file to write', hint);
  }
  command.setOptionValue('known', project.known);
}

/**
 * The project's adapter, for `check-adapter` without an argument. Throws a `UsageError` if the
 * folder has no valid project file.
 */
export function readProjectAdapter(
  folder: string,
): TestTargetOptions & { readonly adapter: string } {
  const near = findEnclosingProject(folder);
  if (near?.folder !== '') {
    throw new UsageError(
      `no adapter is named, and this folder has no ${PROJECT_FILE_NAME}`,
      near &&
        `to check the one in ${near.file}, run this in its folder (cd ${shellQuoted(near.folder)})`,
      'add the command that starts the adapter, in quotes, such as "python3 adapter.py"',
    );
  }
  const project = readProjectFile(folder, false);
  return { adapter: project.adapter, project };
}

function isViewOfJsonlFile(command: CommandUnknownOpts): boolean {
  return command.name() === 'view' && command.args[0].endsWith('.jsonl');
}

function targetsBuiltInRaft(
  command: CommandUnknownOpts,
  { builtIn, bug, anyway }: TargetFlags,
): boolean {
  if (builtIn === true || anyway === true || bug !== undefined) return true;
  const word = command.args.at(0)?.trim() ?? '';
  return (
    REPLAY_ID_COMMANDS.includes(command.name()) && looksLikeReplayId(word) && !word.includes(':on=')
  );
}
