// The REPL's `help`: the statements of the language by family, and the REPL's own commands.

import { type CommandHelp, commands, CONDITION_HELP, suggestion } from '../../../../dsl/index.ts';
import { type Style, wrapped } from '../../../../sim/view/index.ts';
import { REPL_COMMANDS } from './words-of-prompt.ts';

/** The lines of `help`, or of `help COMMAND`. */
export function replHelpLines(topic: string, columns: number, style: Style): readonly string[] {
  return topic === ''
    ? commandOverviewLines(columns, style)
    : helpLinesForTopic(topic, columns, style);
}

function commandOverviewLines(columns: number, style: Style): readonly string[] {
  const families = new Map<string, string[]>();
  for (const { family, name } of commands) {
    families.set(family, [...(families.get(family) ?? []), name]);
  }
  const room = Math.max(16, columns - 2);
  const lines = [...families].flatMap(([family, names]) =>
    formatCommandGroup(family, names, room, style),
  );
  const own = REPL_COMMANDS.map(({ name }) => name);
  const hint = 'Type `help COMMAND` to learn about one, for example `help tick until`.';
  return [...lines, ...formatCommandGroup('REPL', own, room, style), ...wrapped(hint, room)];
}

function formatCommandGroup(
  head: string,
  names: readonly string[],
  room: number,
  style: Style,
): string[] {
  return [style.strong(head), ...wrapped(names.join(', '), room).map((line) => `  ${line}`)];
}

function helpLinesForTopic(topic: string, columns: number, style: Style): readonly string[] {
  const wanted = topic.toLowerCase().replace(/\s+/g, ' ');
  const room = Math.max(16, columns - 2);
  if (/^conditions?$/.test(wanted)) return formatOptionTable(CONDITION_HELP, 'conditions:', room);
  const own = REPL_COMMANDS.filter(({ forms, name }) => [name, ...forms].includes(wanted));
  const found = [
    ...own.map(({ forms, help }) => ({ forms, help, usage: forms, options: {}, example: '' })),
    ...commandsMatching(wanted),
  ];
  if (found.length === 0) {
    const names = [...commands, ...REPL_COMMANDS].map(({ name }) => name);
    const near = suggestion(wanted, names);
    const lines = wrapped(`there is no command ${topic}; type \`help\` for a list`, room);
    return near === undefined ? lines : [...lines, `hint: ${near}`];
  }
  return found.flatMap(({ forms, help, usage, options, example }, at) => [
    ...(at === 0 ? [] : ['']),
    ...wrapped(help, room).map((line, first) => (first === 0 ? style.strong(line) : line)),
    ...usage.map((form) => `  ${form}`),
    ...formatOptionTable(
      options,
      forms.includes(usage[0] ?? '') ? 'you can add:' : 'continue with:',
      room,
    ),
    ...(example === '' || forms.includes(example) ? [] : ['for example:']),
    ...(example === '' || forms.includes(example)
      ? []
      : example.split('\n').map((line) => `  ${line}`)),
    ...(usage.some((form) => form.includes('CONDITION'))
      ? wrapped('Type `help conditions` for a list.', room)
      : []),
  ]);
}

/** Formats options as a two-column table: the option, and its effect. */
function formatOptionTable(options: CommandHelp['options'], title: string, room: number): string[] {
  const entries = Object.entries(options);
  if (entries.length === 0) return [];
  const width = Math.max(...entries.map(([option]) => option.length)) + 4;
  const lines = entries.flatMap(([option, effect]) =>
    wrapped(effect, Math.max(16, room - width)).map(
      (line, at) => `  ${at === 0 ? option : ''}`.padEnd(width) + line,
    ),
  );
  return [title, ...lines];
}

/**
 * Finds the statements that `help TOPIC` should explain: those named exactly TOPIC, or else those
 * that start with the same words.
 */
function commandsMatching(wanted: string): readonly CommandHelp[] {
  const exact = commands.filter(({ name }) => name.toLowerCase() === wanted);
  if (exact.length > 0) return exact;
  // A topic can have extra words, as in `help disk 0 full`, so fall back to its first words.
  const [first = ''] = wanted.split(' ');
  const named = commands.filter(({ name }) => wanted.startsWith(`${name} `));
  if (named.length > 0) return named;
  return commands.filter(({ name }) => name === first || name.startsWith(`${first} `));
}
