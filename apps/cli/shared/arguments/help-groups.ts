// The groups in which `--help` lists commands and flags. A flag has the same group in every
// command.

import type { Command, Option } from '@commander-js/extra-typings';

/** The commands by job. One that is not listed here comes last, under "Other commands". */
const COMMANDS_BY_HELP_HEADING: Readonly<Record<string, string>> = {
  'Write and run tests:': 'init run repl check fmt lsp',
  'Search for bugs:': 'fuzz explore merge worker',
  'Replay and debug a run:': 'replay shrink view play diagram',
  'Test your own Raft:': 'check-adapter suite lab history',
};

/**
 * The heading of the first group, which has all flags that `FLAGS_BY_HELP_HEADING` does not list.
 */
const COMMON_OPTIONS_HEADING = 'Common options:';
/** The most used flags, which come first among the common options, in this order. */
const MOST_USED_FLAGS = 'adapter part grep runs minutes seed seeds bail watch verbose';
const FLAGS_BY_HELP_HEADING: Readonly<Record<string, string>> = {
  'Shape of a run:': 'profile nodes learners clients keys ticks gap pace unrestricted',
  'What is drawn:': 'from to around margin heartbeats title width',
  'What fails:':
    'stage strict fail-on waive without-power-cuts known update-known coverage check-determinism',
  'Reports and saved files:': 'json reporter output no-cause no-shrink shrink-runs',
  'Debugging:': 'trace-form trace-out request repl-on-failure debugger',
  'Long fuzz sessions:': 'jobs seconds fresh shard queue queue-timeout',
  'Rarely needed:':
    'built-in edition anyway hint download-go adapter-timeout stderr-out calls-out memory worlds bug',
};
/** A command with at most this many flags lists them without groups. */
const UNGROUPED_FLAGS_MAX = 8;

export function groupCommandsForHelp<Item extends Command | Option>(
  commands: readonly Item[],
): Map<string, Item[]> {
  const groups = Object.entries(COMMANDS_BY_HELP_HEADING).map(
    ([heading, names]) => [heading, itemsNamed(names, commands)] as const,
  );
  const others = commands.filter((one) => !groups.some(([, members]) => members.includes(one)));
  return new Map([...groups, ['Other commands:', others]]);
}

/**
 * Groups flags under the headings of the help. A flag that would be alone in its group is listed
 * with the common options.
 */
export function groupFlagsForHelp<Flag extends Command | Option>(
  flags: readonly Flag[],
): Map<string, Flag[]> {
  if (flags.length <= UNGROUPED_FLAGS_MAX) return new Map([['Options:', [...flags]]]);
  const groups = Object.entries(FLAGS_BY_HELP_HEADING)
    .map(([heading, names]) => [heading, itemsNamed(names, flags)] as const)
    .filter(([, members]) => members.length > 1);
  const common = flags.filter((flag) => !groups.some(([, members]) => members.includes(flag)));
  const leading = itemsNamed(MOST_USED_FLAGS, common);
  return new Map([[COMMON_OPTIONS_HEADING, [...new Set([...leading, ...common])]], ...groups]);
}

/** The items with some names, in the order of those names, which are separated by spaces. */
function itemsNamed<Item extends Command | Option>(names: string, items: readonly Item[]): Item[] {
  return names.split(' ').flatMap((name) => items.filter((item) => item.name() === name));
}
