// The generated part of docs/reference/commands.md, from the definitions that `--help` prints.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { exitStatusHelp } from '../../apps/cli/arguments/exit-help.ts';
import { groupFlagsForHelp } from '../../apps/cli/arguments/help-groups.ts';
import { createProgram } from '../../apps/cli/program.ts';
import { recordingHost } from './recording-host.ts';
import { type Cells, code, table } from './table.ts';

/** A table of all commands, and then a section for each. */
export function commandReference(): string {
  const { commands } = createProgram(recordingHost([]), () => undefined);
  const overview = commands.map((command) => [
    `[${code(command.name())}](#${command.name()})`,
    command.createHelp().subcommandDescription(command),
  ]);
  return [table(['command', 'purpose'], overview), ...commands.map(sectionOf)].join('\n');
}

function sectionOf(command: CommandUnknownOpts): string {
  const help = command.createHelp();
  const argumentRows = help
    .visibleArguments(command)
    .map((argument): Cells => [code(argument.name()), asProse(help.argumentDescription(argument))]);
  const options = help.visibleOptions(command).filter(({ long }) => long !== '--help');
  const optionTables = [...groupFlagsForHelp(options)]
    .filter(([, group]) => group.length > 0)
    .map(([heading, group]) =>
      table(
        [heading.replace(':', '').toLowerCase(), 'meaning'],
        group.map((option) => [code(option.flags), asProse(help.optionDescription(option))]),
      ),
    );
  return [
    `## ${command.name()}`,
    code(help.commandUsage(command)),
    asProse(help.commandDescription(command)),
    notesOf(command),
    argumentRows.length > 0 ? table(['argument', 'meaning'], argumentRows) : '',
    ...optionTables,
  ].join('\n\n');
}

/** The text below a command's options. Its indented lines are examples, and become code blocks. */
function notesOf(command: CommandUnknownOpts): string {
  let printed = '';
  command.configureOutput({ writeOut: (text) => (printed += text) }).outputHelp();
  return printed
    .slice(command.helpInformation().length)
    .replace(exitStatusHelp(command.name()), '')
    .replace(/^\S.*/gm, asProse)
    .replace(/(^ {2}.*\n)+/gm, (lines) => `\n\`\`\`text\n${lines.replace(/^ {2}/gm, '')}\`\`\`\n`);
}

/** Puts bare flags into backquotes, and leaves code that already has them alone. */
function asProse(text: string): string {
  return text.replace(/`[^`]*`|--[a-z][a-z-]*/g, (word) =>
    word.startsWith('`') ? word : code(word),
  );
}
