// The command-line program. Each command's options and help are in commands/, and its
// implementation is loaded only when it is used.

import type { Command } from '@commander-js/extra-typings';
import { loadPlantedBuiltIn } from '../system/clone.ts';
import { EXIT, type ExitStatus, UsageError } from '../system/exit.ts';
import type { Host } from '../system/host.ts';
import { packageVersion } from '../system/version.ts';
import type { CodeChangeDetector } from './build-first.ts';
import { checkEdition, adoptInvokedCommandName, newProgram, runProgram } from './commander.ts';
import { checkStage, checkWaivers } from './shared-options.ts';
import { addCheckAdapter, addInit } from './commands/adapter.ts';
import { addFuzz, addMerge, addWorker } from './commands/fuzz.ts';
import { addHistory } from './commands/history.ts';
import { addLab } from './commands/lab.ts';
import { addLsp } from './commands/lsp.ts';
import { addRun, addSuite } from './commands/run.ts';
import { addExplore, addReplay, addShrink } from './commands/search.ts';
import { addDiagram, addPlay, addView } from './commands/show.ts';
import { addCheck, addFmt, addRepl } from './commands/write.ts';
import { withCurrentPaceNames } from './deprecated.ts';
import { exitHelp } from './exit-help.ts';

/** The functions that add each command to the program, in the order of the help. */
const COMMANDS = [
  addInit,
  addRun,
  addFuzz,
  addReplay,
  addView,
  addSuite,
  addCheckAdapter,
  addLab,
  addShrink,
  addPlay,
  addRepl,
  addCheck,
  addFmt,
  addLsp,
  addExplore,
  addDiagram,
  addHistory,
  addMerge,
  addWorker,
];

/** Runs one command line: the words after `whitewater`. Never throws. Returns the exit status. */
export async function runCommandLine(words: readonly string[], host: Host): Promise<ExitStatus> {
  let status: ExitStatus = EXIT.ok;
  const program = createProgram(host, (result) => {
    status = result;
  });
  return runProgram(program, words, host, async () => {
    if (words[0] === 'complete' && words.length > 1 && !asksForHelp(words[1])) {
      const { complete } = await import('./completion.ts');
      return complete(words.slice(1), program, host);
    }
    if (words[0] === 'help') await refuseUnknownTopic(program, words[1], host);
    if (words[0] === 'zoo')
      return (await loadPlantedBuiltIn()).runPlantedBuiltIn(words.slice(1), host);
    await program.parseAsync(withCurrentPaceNames(words), { from: 'user' });
    return status;
  });
}

function asksForHelp(word: string | undefined): boolean {
  return word === '--help' || word === '-h';
}

/**
 * Throws a `UsageError` for `help` with an unknown command. Commander would print the general help.
 */
async function refuseUnknownTopic(
  program: Command,
  topic: string | undefined,
  host: Host,
): Promise<void> {
  const names = program.commands.map((command) => command.name());
  if (topic === undefined || topic === 'help' || asksForHelp(topic) || names.includes(topic))
    return;
  throw new UsageError(
    `there is no command ${topic}`,
    `the commands are: ${names.join(', ')}`,
    `statements of a test are explained in the REPL: ${(await adoptInvokedCommandName(host)) ?? program.name()} repl`,
  );
}

const COMPLETE_HELP = `
Add the line for your shell to its start-up file:
  bash        source <(whitewater complete bash)
  zsh         source <(whitewater complete zsh)
  fish        whitewater complete fish | source
  powershell  whitewater complete powershell | Out-String | Invoke-Expression`;

/** `onStatus` is called with the exit status of the command that ran. */
export function createProgram(host: Host, onStatus: (status: ExitStatus) => void): Command {
  let built: CodeChangeDetector | undefined;
  const program = newProgram('whitewater', host)
    .description(
      'Tests Raft implementations in a deterministic simulator: write scenarios as .raft files, fuzz with random faults, and replay any failure from its seed.',
    )
    .version(packageVersion(), '-V, --version', 'print the version')
    .option('--no-color', 'no colours (also: NO_COLOR=1)')
    .helpCommand('help [command]', 'print help for a command')
    .hook('preAction', async () => void (await adoptInvokedCommandName(host)))
    .hook('preAction', (_, command) => checkEdition(command))
    .hook('preAction', (_, command) => checkWaivers(command.getOptionValue('waive')))
    .hook('preAction', (_, command) => checkStage(command.getOptionValue('stage')))
    .hook('preAction', async (_, command) => {
      if (!command.options.some(({ long }) => long === '--adapter')) return;
      const { useProjectFile } = await import('./project-options.ts');
      const warning = useProjectFile(command, host.folder);
      if (warning !== undefined) host.err.write(`warning: ${warning}\n`);
    })
    .hook('preAction', async (_, command) => {
      if (command.getOptionValue('adapter') === undefined) return;
      built = await (await import('./build-first.ts')).buildFirst(command, host);
    })
    .hook('postAction', () => built?.warnIfChanged())
    .showSuggestionAfterError(true)
    .addHelpText('afterAll', ({ command }) => exitHelp(command.name()));
  const following: Host = { ...host, codeChanged: () => built?.codeChanged() };
  for (const add of COMMANDS) add({ program, host: following, onStatus });
  program
    .command('complete')
    .description('print the completion script for a shell')
    .argument('<shell>', 'bash, zsh, fish or powershell')
    .addHelpText('after', COMPLETE_HELP);
  return program;
}
