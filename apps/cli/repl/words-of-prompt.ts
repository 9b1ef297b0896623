// The prompt's own commands, besides the scenario language. Help and completion come from this list.

import type { CommandHelp } from '../../../dsl/index.ts';

/** A command of the prompt. */
export type PromptWord =
  'help' | 'undo' | 'watch' | 'unwatch' | 'verdict' | 'save' | 'load' | 'text' | 'view' | 'quit';

/** Its help. */
export type PromptHelp = Pick<CommandHelp, 'forms' | 'help'> & { readonly name: PromptWord };

/** The commands of the prompt, in the order of help. */
export const PROMPT_WORDS: readonly PromptHelp[] = [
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

/** The prompt's command that a line begins with. */
export function promptWord(line: string): PromptWord | undefined {
  const first = line.trim().split(/\s/, 1)[0]?.toLowerCase();
  if (first === 'exit') return 'quit';
  return PROMPT_WORDS.find(({ name }) => name === first)?.name;
}
