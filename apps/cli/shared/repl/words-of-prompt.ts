// The REPL's own commands, which are not statements of the language. Help and completion come from
// this list.

import type { CommandHelp } from '../../../../dsl/index.ts';

/** The name of a REPL command. */
export type ReplCommandName =
  'help' | 'undo' | 'watch' | 'unwatch' | 'verdict' | 'save' | 'load' | 'text' | 'view' | 'quit';

/** The help entry of a REPL command. */
export type ReplCommandHelp = Pick<CommandHelp, 'forms' | 'help'> & {
  readonly name: ReplCommandName;
};

/** The REPL's commands, in the order in which `help` lists them. */
export const REPL_COMMANDS: readonly ReplCommandHelp[] = [
  {
    name: 'help',
    forms: ['help', 'help COMMAND'],
    help: 'Lists all commands, or explains one.',
  },
  {
    name: 'undo',
    forms: ['undo', 'undo N'],
    help: 'Undoes the last statement, or the last N, and any later comments and `show`s.',
  },
  {
    name: 'watch',
    forms: ['watch', 'watch CONDITION'],
    help: 'Reports every change of a condition. Without a condition, lists the watched ones.',
  },
  {
    name: 'unwatch',
    forms: ['unwatch'],
    help: 'Stops watching all conditions.',
  },
  {
    name: 'verdict',
    forms: ['verdict'],
    help: 'Runs the final checks on a copy of the cluster, and prints the result.',
  },
  {
    name: 'text',
    forms: ['text'],
    help: 'Prints what `save` would write.',
  },
  {
    name: 'view',
    forms: ['view'],
    help: 'Opens the session so far in the viewer.',
  },
  {
    name: 'save',
    forms: ['save FILE'],
    help: 'Saves the session so far as a scenario.',
  },
  {
    name: 'load',
    forms: ['load FILE'],
    help: 'Runs the lines of a file as if you had typed them.',
  },
  {
    name: 'quit',
    forms: ['quit', 'exit', 'Ctrl-D'],
    help: 'Leaves the REPL.',
  },
];

/** The REPL command that a line begins with, if any. */
export function replCommandIn(line: string): ReplCommandName | undefined {
  const first = line.trim().split(/\s/, 1)[0]?.toLowerCase();
  if (first === 'exit') return 'quit';
  return REPL_COMMANDS.find(({ name }) => name === first)?.name;
}
