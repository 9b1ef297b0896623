// `help` at the prompt: the commands of the language by family, and those of the prompt itself.

import { type CommandHelp, commands, CONDITION_HELP, suggestion } from '../../../dsl/index.ts';
import { type Style, wrapped } from '../../../sim/view/index.ts';
import { PROMPT_WORDS } from './words-of-prompt.ts';

/** The lines of `help`, or of `help COMMAND`. */
export function helpLines(topic: string, columns: number, style: Style): readonly string[] {
  return topic === '' ? overview(columns, style) : explained(topic, columns, style);
}

function overview(columns: number, style: Style): readonly string[] {
  const families = new Map<string, string[]>();
  for (const { family, name } of commands) {
    families.set(family, [...(families.get(family) ?? []), name]);
  }
  const room = Math.max(16, columns - 2);
  const lines = [...families].flatMap(([family, names]) => listed(family, names, room, style));
  const own = PROMPT_WORDS.map(({ name }) => name);
  const hint = 'Type `help COMMAND` to learn about one, for example `help tick until`.';
  return [...lines, ...listed('REPL', own, room, style), ...wrapped(hint, room)];
}

function listed(head: string, names: readonly string[], room: number, style: Style): string[] {
  return [style.strong(head), ...wrapped(names.join(', '), room).map((line) => `  ${line}`)];
}

function explained(topic: string, columns: number, style: Style): readonly string[] {
  const wanted = topic.toLowerCase().replace(/\s+/g, ' ');
  const room = Math.max(16, columns - 2);
  if (/^conditions?$/.test(wanted)) return optionLines(CONDITION_HELP, 'conditions:', room);
  const own = PROMPT_WORDS.filter(({ forms, name }) => [name, ...forms].includes(wanted));
  const found = [
    ...own.map(({ forms, help }) => ({ forms, help, usage: forms, options: {}, example: '' })),
    ...meant(wanted),
  ];
  if (found.length === 0) {
    const names = [...commands, ...PROMPT_WORDS].map(({ name }) => name);
    const near = suggestion(wanted, names);
    const lines = wrapped(`there is no command ${topic}; type \`help\` for a list`, room);
    return near === undefined ? lines : [...lines, `hint: ${near}`];
  }
  return found.flatMap(({ forms, help, usage, options, example }, at) => [
    ...(at === 0 ? [] : ['']),
    ...wrapped(help, room).map((line, first) => (first === 0 ? style.strong(line) : line)),
    ...usage.map((form) => `  ${form}`),
    ...optionLines(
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

/** Options in one column, and what they change in another. */
function optionLines(options: CommandHelp['options'], title: string, room: number): string[] {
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

/** The commands with this name, or whose names begin with it. */
function meant(wanted: string): readonly CommandHelp[] {
  const exact = commands.filter(({ name }) => name.toLowerCase() === wanted);
  if (exact.length > 0) return exact;
  // `help tick until`, `help disk 0 full`: the first word says enough.
  const [first = ''] = wanted.split(' ');
  const named = commands.filter(({ name }) => wanted.startsWith(`${name} `));
  if (named.length > 0) return named;
  return commands.filter(({ name }) => name === first || name.startsWith(`${first} `));
}
