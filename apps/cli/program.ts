// The command-line program. Each command has a folder of its name: `command.ts` has its options and
// help, and `action.ts` is loaded only when the command is used. What several use is in shared/.

import type { Command } from '@commander-js/extra-typings';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../system/common/exit.ts';
import type { CommandHost } from '../system/common/host.ts';
import { packageVersion } from '../system/common/version.ts';
import type { CodeChangeDetector } from './shared/kits/build-and-track.ts';
import {
  validateEditionOption,
  setCommandNameAsInvoked,
  createCommanderProgram,
  runCommandCatchingErrors,
} from './shared/arguments/commander.ts';
import { validateStageOption, validateWaiveOption } from './shared/arguments/shared-options.ts';
import { addCheckCommand } from './check/command.ts';
import { addCheckAdapterCommand } from './check-adapter/command.ts';
import { addCompleteCommand } from './complete/command.ts';
import { addDiagramCommand } from './diagram/command.ts';
import { addExploreCommand } from './explore/command.ts';
import { addFmtCommand } from './fmt/command.ts';
import { addFuzzCommand } from './fuzz/command.ts';
import { addHistoryCommand } from './history/command.ts';
import { addInitCommand } from './init/command.ts';
import { addLabCommand } from './lab/command.ts';
import { addLspCommand } from './lsp/command.ts';
import { addMergeCommand } from './merge/command.ts';
import { addPlayCommand } from './play/command.ts';
import { addReplCommand } from './repl/command.ts';
import { addReplayCommand } from './replay/command.ts';
import { addRunCommand } from './run/command.ts';
import { addShrinkCommand } from './shrink/command.ts';
import { addSuiteCommand } from './suite/command.ts';
import { addViewCommand } from './view/command.ts';
import { addWorkerCommand } from './worker/command.ts';
import { exitStatusHelp } from './shared/arguments/exit-help.ts';

/** The functions that add each command to the program, in the order of the help. */
const COMMAND_REGISTRARS = [
  addInitCommand,
  addRunCommand,
  addFuzzCommand,
  addReplayCommand,
  addViewCommand,
  addSuiteCommand,
  addCheckAdapterCommand,
  addLabCommand,
  addShrinkCommand,
  addPlayCommand,
  addReplCommand,
  addCheckCommand,
  addFmtCommand,
  addLspCommand,
  addExploreCommand,
  addDiagramCommand,
  addHistoryCommand,
  addMergeCommand,
  addWorkerCommand,
  addCompleteCommand,
];

/** Runs one command line: the words after `whitewater`. Never throws. Returns the exit status. */
export async function runCommandLine(
  words: readonly string[],
  host: CommandHost,
): Promise<ExitStatus> {
  let status: ExitStatus = EXIT_STATUS.ok;
  const program = createProgram(host, (result) => {
    status = result;
  });
  return runCommandCatchingErrors(program, words, host, async () => {
    if (words[0] === 'complete' && words.length > 1 && !isHelpFlag(words[1])) {
      const { shellCompletionCommand } = await import('./complete/action.ts');
      return shellCompletionCommand(words.slice(1), program, host);
    }
    if (words[0] === 'help') await rejectUnknownHelpTopic(program, words[1], host);
    await program.parseAsync(words, { from: 'user' });
    return status;
  });
}

function isHelpFlag(word: string | undefined): boolean {
  return word === '--help' || word === '-h';
}

/**
 * Throws a `UsageError` for `help` with an unknown command. Commander would print the general help.
 */
async function rejectUnknownHelpTopic(
  program: Command,
  topic: string | undefined,
  host: CommandHost,
): Promise<void> {
  const names = program.commands.map((command) => command.name());
  if (topic === undefined || topic === 'help' || isHelpFlag(topic) || names.includes(topic)) return;
  throw new UsageError(
    `there is no command ${topic}`,
    `the commands are: ${names.join(', ')}`,
    `statements of a test are explained in the REPL: ${(await setCommandNameAsInvoked(host)) ?? program.name()} repl`,
  );
}

/** `onStatus` is called with the exit status of the command that ran. */
export function createProgram(host: CommandHost, onStatus: (status: ExitStatus) => void): Command {
  let built: CodeChangeDetector | undefined;
  const program = createCommanderProgram('whitewater', host)
    .description(
      'Tests Raft implementations in a deterministic simulator: write scenarios as .raft files, fuzz with random faults, and replay any failure from its seed.',
    )
    .version(packageVersion(), '-V, --version', 'print the version')
    .option('--no-color', 'no colours (also: NO_COLOR=1)')
    .helpCommand('help [command]', 'print help for a command')
    .hook('preAction', async () => void (await setCommandNameAsInvoked(host)))
    .hook('preAction', (_, command) => validateEditionOption(command))
    .hook('preAction', (_, command) => validateWaiveOption(command.getOptionValue('waive')))
    .hook('preAction', (_, command) => validateStageOption(command.getOptionValue('stage')))
    .hook('preAction', async (_, command) => {
      if (!command.options.some(({ long }) => long === '--adapter')) return;
      const { applyProjectFile, scenarioPathsOf } =
        await import('./shared/arguments/project-options.ts');
      applyProjectFile(command, host.folder, await scenarioPathsOf(command, host.folder));
    })
    .hook('preAction', async (_, command) =>
      (await import('./shared/arguments/output-options.ts')).checkFileOptions(command, host.folder),
    )
    .hook('preAction', async (_, command) => {
      if ((command.getOptionValue('adapter') ?? command.getOptionValue('project')) === undefined)
        return;
      built = await (
        await import('./shared/arguments/build-first.ts')
      ).buildAdapterBeforeCommand(command, host);
    })
    .hook('postAction', () => built?.warnIfChanged())
    .showSuggestionAfterError(true)
    .addHelpText('afterAll', ({ command }) => exitStatusHelp(command.name()));
  const following: CommandHost = { ...host, codeChanged: () => built?.codeChanged() };
  for (const add of COMMAND_REGISTRARS) add({ program, host: following, onStatus });
  return program;
}
