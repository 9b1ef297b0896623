// The groups in which `--help` lists commands and flags. A flag is in the same group for every command.

import type { Command, Option } from '@commander-js/extra-typings';

/** The commands that most people need. */
const MAIN_COMMANDS = ['init', 'run', 'fuzz', 'replay', 'view', 'suite', 'check-adapter', 'lab'];

/** Flags that no group names are common, and come first. */
const COMMON = 'Common options:';
/** Those that are typed most often lead, in this order. */
const LEADING = 'adapter part grep runs minutes seed seeds bail watch verbose'.split(' ');
const GROUPS: Readonly<Record<string, string>> = {
  'Shape of a run:': 'profile nodes learners clients keys ticks gap pace unrestricted',
  'What is drawn:': 'from to around margin heartbeats title width',
  'What fails:': 'stage strict fail-on waive known update-known coverage check-determinism',
  'Reports and saved files:': 'json reporter output no-cause no-shrink shrink-runs',
  'Debugging:': 'trace-form trace-out request repl-on-failure debugger',
  'Long fuzz sessions:': 'jobs seconds fresh shard queue queue-timeout',
  'Rarely needed:':
    'built-in edition anyway hint download-go adapter-timeout stderr-out calls-out memory worlds bug',
};
/** A list of at most so many flags is read at a glance. */
const UNGROUPED_MAX = 8;

export function groupedCommands<Item extends Command | Option>(
  commands: readonly Item[],
): Map<string, Item[]> {
  const main = MAIN_COMMANDS.flatMap((name) => commands.filter((one) => one.name() === name));
  const others = commands.filter((command) => !main.includes(command));
  return new Map([
    ['Commands:', main],
    ['Other commands:', others],
  ]);
}

/** Flags by their heading, in the order of the help. A flag that would be alone in its group counts as common. */
export function groupedFlags<Flag extends Command | Option>(
  flags: readonly Flag[],
): Map<string, Flag[]> {
  if (flags.length <= UNGROUPED_MAX) return new Map([['Options:', [...flags]]]);
  const groups = Object.entries(GROUPS)
    .map(([heading, names]) => {
      const members = names.split(' ').flatMap((name) => flags.filter((f) => f.name() === name));
      return [heading, members] as const;
    })
    .filter(([, members]) => members.length > 1);
  const common = flags.filter((flag) => !groups.some(([, members]) => members.includes(flag)));
  const leading = LEADING.flatMap((name) => common.filter((flag) => flag.name() === name));
  return new Map([[COMMON, [...new Set([...leading, ...common])]], ...groups]);
}
