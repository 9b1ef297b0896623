// Finds `client` lines whose commands also read as a statement, such as `client remove 2` or
// `client foo at tick 5`. The parser itself decides that, so no statement needs an entry here.

import { statementKinds } from '../../kinds/kinds.ts';
import type { Operand, Statement } from '../../syntax/ast.ts';
import { operandText, quotedCommand } from '../../syntax/operands.ts';
import type { ParsedLine } from '../standard/parser.ts';
import { printStatements } from '../../kinds/printer.ts';
import type { WordingContext } from '../wordings/matcher.ts';
import { isKnownWord, readingsOf } from '../wordings/readings.ts';
import type { PossibleMeanings } from './ambiguity-rule.ts';

/** Parses a line in standard form. Undefined if it has an error that no test could mend. */
export type ParseStandardLine = (text: string) => ParsedLine | undefined;

/**
 * For each file, the commands that were found to be data, with `#` for their numbers. Matching
 * takes a millisecond, and a generated file can have thousands of lines that differ only in
 * numbers.
 */
const dataShapes = new WeakMap<WordingContext, Set<string>>();

/** The meanings of the first of a line's statements that sends a statement as commands. */
export function statementAsDataMeanings(
  statements: readonly Statement[],
  context: WordingContext,
  parse: ParseStandardLine,
): PossibleMeanings | undefined {
  for (const [at, statement] of statements.entries()) {
    const commands = commandsOf(statement);
    if (!commands.some(isWordOfLanguage)) continue;
    const words = commands.map(operandText).join(' ');
    const shape = `${context.nodes} ${context.clients.size} ${words.replaceAll(/\d+/g, '#')}`;
    const known = dataShapes.get(context) ?? new Set();
    if (known.has(shape)) continue;
    const lines = printStatements(statements);
    const trigger = lines[at].slice(0, -`client ${words}`.length);
    const read = (prefix: string): readonly string[] =>
      statementsReadIn(prefix, commands, context, parse);
    const [meant] = read('');
    if (meant === undefined) {
      dataShapes.set(context, known.add(shape));
      continue;
    }
    const withLine = (line: string): string => lines.with(at, line).join('\n');
    const others = read(trigger).filter((text) => canReplaceLine(text, parse));
    const shown = meant.replaceAll('\n', '`, then `');
    return {
      because: `this reads as \`${shown}\`, but \`client\` sends each word as a command`,
      parsedRemark: 'to send the words',
      parsedLine: withLine(`${trigger}client ${commands.map(quotedCommand).join(' ')}`),
      others: Object.fromEntries(others.map((text) => [withLine(text), 'for the statement'])),
    };
  }
  return undefined;
}

function commandsOf({ action }: Statement): readonly Operand[] {
  if ('statement' in action) return commandsOf(action.statement);
  return action.kind === 'client' ? action.commands : [];
}

/** Every statement has such a word. Asking first spares `client a b c` the costly matching. */
function isWordOfLanguage(command: Operand): boolean {
  if (command.kind !== 'word' || command.text.length === 1) return false;
  return isKnownWord(command.text.toLowerCase());
}

/** The other meanings of `client COMMANDS` after a `trigger` such as `at tick 5: `. */
function statementsReadIn(
  trigger: string,
  commands: readonly Operand[],
  context: WordingContext,
  parse: ParseStandardLine,
): readonly string[] {
  const words = commands.map(operandText).join(' ');
  // In `client 1 crashes`, the number names the client, and no node.
  const bare = commands[0].kind === 'number' ? [] : meaningsOf(trigger + words, context, parse);
  if (bare.length > 0) return bare;
  const line = `${trigger}client ${words}`;
  // Wordings never compete with a valid line, so hide this line's own meaning from them.
  const standard = (text: string): string | undefined => {
    const printed = context.standard(text);
    return printed === `client ${words}` || printed === line ? undefined : printed;
  };
  return readingsOf(line, { ...context, standard })
    .filter(({ doubt }) => doubt === undefined)
    .map(({ text }) => text);
}

/** The built-in statements that a line means, or that its error would suggest. */
function meaningsOf(
  line: string,
  context: WordingContext,
  parse: ParseStandardLine,
): readonly string[] {
  const texts =
    parse(line) === undefined
      ? readingsOf(line, context)
          .filter(({ doubt }) => doubt?.question.instead === undefined)
          .map(({ text }) => text)
      : [line];
  return texts.filter((text) => isBuiltIn(parse(text.split('\n')[0])));
}

/** Whether a line is neither a comment nor a call of the author's own definition. */
function isBuiltIn(line: ParsedLine | undefined): boolean {
  return line !== undefined && (line.kind !== 'statement' || line.statement.action.kind !== 'call');
}

/** Headers and the two ends of a block cannot stand in the place of a line that runs. */
function canReplaceLine(text: string, parse: ParseStandardLine): boolean {
  const lines = text.split('\n').map(parse);
  const opened = lines.filter((one) => one?.kind === 'statement' && 'body' in one.statement.action);
  const isHeader = (one: ParsedLine | undefined): boolean =>
    one?.kind === 'statement' &&
    statementKinds.get(one.statement.action.kind)?.describe !== undefined;
  return (
    !lines.some(isHeader) && opened.length === lines.filter((one) => one?.kind === 'end').length
  );
}
