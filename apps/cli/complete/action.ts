// Shell completion. The scripts come from `@bomb.sh/tab`, and the candidates come from the
// Commander program's own commands and options.

import { readdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import type Tab from '@bomb.sh/tab';
import { RANDOM_PROFILES } from '../../../dsl/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';

const COMPLETION_SHELLS = ['bash', 'zsh', 'fish', 'powershell'] as const;

/** Suggested values for options that have no fixed list of choices. */
const SUGGESTED_VALUES_BY_FLAG: Readonly<Record<string, readonly string[]>> = {
  '--seed': ['1', 'random'],
  '--profile': RANDOM_PROFILES,
};

/**
 * `complete SHELL` prints the completion script for a shell. That script calls `complete -- WORDS`,
 * which prints one candidate per line.
 */
export async function shellCompletionCommand(
  words: readonly string[],
  program: Command,
  host: CommandHost,
): Promise<ExitStatus> {
  // This package is not bundled, and the bundle cannot `require` it, so it is imported here.
  const { default: tab } = await import('@bomb.sh/tab');
  registerCompletions(tab, program, host, words.at(-1) ?? '');
  const [first = ''] = words;
  if (first === '--') {
    tab.parse(words.slice(1));
    return EXIT_STATUS.ok;
  }
  const shell = COMPLETION_SHELLS.find((name) => name === first);
  if (shell === undefined || words.length > 1) {
    const mistake = `${words.join(' ')} is not a shell with completion`;
    throw new UsageError(mistake, `use one of: ${COMPLETION_SHELLS.join(', ')}`);
  }
  tab.setup(program.name(), program.name(), shell);
  return EXIT_STATUS.ok;
}

function registerCompletions(
  tab: typeof Tab,
  program: Command,
  host: CommandHost,
  typed: string,
): void {
  for (const command of program.createHelp().visibleCommands(program)) {
    const name = command.name();
    const entry = tab.command(name, command.description());
    for (const option of command.createHelp().visibleOptions(command)) {
      const values = option.argChoices ?? SUGGESTED_VALUES_BY_FLAG[option.long ?? ''] ?? [];
      const long = option.long?.slice(2) ?? '';
      const short = option.short?.slice(1);
      if (option.required || option.optional) {
        const offer = (add: (value: string, description: string) => void): void => {
          for (const value of values) add(value, '');
        };
        entry.option(long, option.description, offer, short);
      } else if (short === undefined) entry.option(long, option.description);
      else entry.option(long, option.description, short);
    }
    if (name === 'complete') {
      entry.argument('shell', (add) => COMPLETION_SHELLS.forEach((shell) => add(shell, '')));
    } else if (name === 'help') {
      entry.argument('command', (add) => {
        for (const other of program.commands) add(other.name(), other.description());
      });
    } else if (command.registeredArguments.some((each) => each.name() !== 'seed')) {
      entry.argument(
        'path',
        (add) => scenarioPathCompletions(typed, host).forEach((path) => add(path, '')),
        true,
      );
    }
  }
}

/** The subfolders and `.raft` files in the folder of the partly typed path. */
function scenarioPathCompletions(typed: string, host: CommandHost): string[] {
  const folder = typed.endsWith('/') ? typed : typed.includes('/') ? `${dirname(typed)}/` : '';
  try {
    return readdirSync(resolve(host.folder, folder === '' ? '.' : folder), { withFileTypes: true })
      .filter((entry) => !entry.name.startsWith('.') && entry.name !== 'node_modules')
      .filter((entry) => entry.isDirectory() || entry.name.endsWith('.raft'))
      .map((entry) => `${folder}${entry.name}${entry.isDirectory() ? '/' : ''}`);
  } catch {
    return [];
  }
}
