// Fills in a command's options from the project file, whitewater.config.json, before it runs.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { EditionName } from '../../../../sim/index.ts';
import { commandName, shellQuoted, type TestTargetOptions } from '../../../command-line/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { collectFiles } from '../../../system/files/collect.ts';
import { chooseRaft, type RaftRequest } from '../../../system/project/project-choice.ts';
import { readProjectFile } from '../../../system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../../system/files/users-work.ts';
import { findEnclosingProject } from '../../../system/project/project-search.ts';
import { looksLikeReplayId } from '../common/replay-id.ts';
import { applyProjectStage } from './project-stage.ts';

type TargetFlags = TestTargetOptions & {
  readonly anyway?: boolean;
  readonly suite?: boolean;
  readonly updateKnown?: boolean;
};

/** The commands whose argument can be a replay id. */
const REPLAY_ID_COMMANDS = ['replay', 'view', 'diagram'];

/** The commands whose arguments are scenarios. */
const SCENARIO_COMMANDS = ['run', 'fuzz', 'repl', 'shrink', 'explore', 'view', 'diagram'];

/**
 * The scenario files that a command's arguments select. A folder or a glob can reach into a project.
 * The command itself reports an argument that selects nothing.
 */
export async function scenarioPathsOf(
  command: CommandUnknownOpts,
  folder: string,
): Promise<string[]> {
  if (!SCENARIO_COMMANDS.includes(command.name())) return [];
  const paths = [...command.args];
  for (const typed of command.args) {
    try {
      for (const { path } of await collectFiles([typed], folder)) paths.push(path);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
    }
  }
  return paths;
}

/**
 * Applies the project file to a command that takes `--adapter`, and runs the scenarios in `paths`.
 * Throws a `UsageError` if the file is invalid, or the command runs in the wrong folder.
 */
export function applyProjectFile(
  command: CommandUnknownOpts,
  folder: string,
  paths: readonly string[] = SCENARIO_COMMANDS.includes(command.name()) ? command.args : [],
): void {
  // A recorded trace needs no Raft.
  if (isViewOfJsonlFile(command)) return;
  const typed: TargetFlags = command.opts();
  const takesKnown = command.options.some(({ long }) => long === '--known');
  const usesKnown = takesKnown && typed.known === undefined;
  const { builtIn, project, projectEdition } = chooseRaft({
    folder,
    paths,
    asked: askedRaft(command, typed),
    needsEdition: typed.edition === undefined,
    needsKnown: usesKnown && typed.updateKnown !== true,
    howToAsk: 'add --built-in',
  });
  if (builtIn === true) command.setOptionValue('builtIn', true);
  if (projectEdition !== undefined) applyProjectEdition(command, projectEdition);
  if (project === undefined) return;
  if (project.service !== undefined && (command.name() === 'suite' || typed.suite === true))
    throw onlyForRaftsError('the suite');
  command.setOptionValue('adapter', project.adapter).setOptionValue('project', project);
  applyProjectStage(command, project, folder);
  if (!usesKnown) return;
  if (project.known === undefined && typed.updateKnown === true) {
    const hint = `add "known": "known.json" to ${PROJECT_FILE_NAME}`;
    throw new UsageError('--update-known needs the file to write', hint);
  }
  command.setOptionValue('known', project.known);
}

function applyProjectEdition(command: CommandUnknownOpts, edition: EditionName): void {
  if (command.name() !== 'suite') command.setOptionValue('projectEdition', edition);
  // For `suite`, set the project's edition as if the user had typed `--edition`. The `run` and
  // `view` commands that its report suggests then include the flag, which the suite's files need.
  else command.setOptionValue('edition', edition);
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
  if (project.adapter === undefined) throw onlyForRaftsError('`check-adapter`');
  return { adapter: project.adapter, project };
}

function onlyForRaftsError(what: string): UsageError {
  return new UsageError(
    `${what} is for a Raft implementation, but ${PROJECT_FILE_NAME} names a service`,
    `to test the service, type ${commandName()} fuzz`,
  );
}

function isViewOfJsonlFile(command: CommandUnknownOpts): boolean {
  return command.name() === 'view' && command.args[0].endsWith('.jsonl');
}

function askedRaft(
  command: CommandUnknownOpts,
  { adapter, builtIn, bug, anyway }: TargetFlags,
): RaftRequest['asked'] {
  if (adapter !== undefined) return 'adapter';
  const word = command.args.at(0)?.trim() ?? '';
  const isIdOfBuiltIn =
    REPLAY_ID_COMMANDS.includes(command.name()) &&
    looksLikeReplayId(word) &&
    !/:(on|service)=/.test(word);
  return builtIn === true || anyway === true || bug !== undefined || isIdOfBuiltIn
    ? 'built-in'
    : undefined;
}
