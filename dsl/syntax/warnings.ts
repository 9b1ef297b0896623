// Conditions that are legal and probably not what their author meant.

import { predicatesOf } from '../conditions/condition.ts';
import type { Action, Operand, Statement, Predicate } from './ast.ts';
import { type Accept, nearest } from './diagnostics.ts';
import { operandText, quoted, valueText } from './operands.ts';

const STAGES = ['committed', 'applied'] as const;

/** What a node has done or has, as opposed to a command in its log. */
const OF_NODES =
  /^(?:[a-z]{2,}ed|won|lost|left|gone|been|quit|leader(?:ship)?|lease|log|snapshots?|entries|votes?|data|state|term)$/i;

/** The line with its last word in quotes, if `warnOf` would doubt that this word is a command. */
export function withCommandQuoted(line: string): string {
  return line.replace(/(?<= has )\w+$/, (word) => (OF_NODES.test(word) ? `"${word}"` : word));
}

/** How the words of clients note a key. */
const keyMark = (key: string): string => `key ${key.toLowerCase()}`;

/** Warns of a statement. `spoken` returns the words that clients send, in lower case. */
export function warnOf(
  { action }: Statement,
  spoken: () => ReadonlySet<string>,
  warn: Accept,
): void {
  if ('condition' in action)
    for (const predicate of predicatesOf(action.condition)) warnOfCommand(predicate, spoken, warn);
  if ('statement' in action) warnOf(action.statement, spoken, warn);
}

/** `0 has commited`, `2 has [1 2]`: a command of that name, which no client sends. */
function warnOfCommand(
  predicate: Predicate,
  spoken: () => ReadonlySet<string>,
  warn: Accept,
): void {
  const asked = 'which' in predicate ? predicate.which : predicate;
  if (asked === null || !('command' in asked)) return;
  const text = operandText(asked.command);
  const meant = meantBy(asked.command, spoken);
  if (meant === undefined || [text, quoted(text)].some((one) => spoken().has(one.toLowerCase())))
    return;
  const message = `this asks for a command called \`${text}\`, which no client of this test sends`;
  warn(
    'has-stage',
    asked.command.span,
    message,
    `${meant} For the command itself write \`${quoted(text)}\``,
  );
}

function meantBy(command: Operand, spoken: () => ReadonlySet<string>): string | undefined {
  if (command.kind === 'list')
    return `for the terms of a log, use \`NODE.log is ${operandText(command)}\`.`;
  if (command.kind === 'number')
    return 'for an index, compare `lastIndex`, `commitIndex` or `lastApplied`.';
  if (command.kind !== 'word') return undefined;
  if (/^(?:quorum|majority)$/i.test(command.text))
    return 'for contact with the voters, use `NODE hears a quorum`.';
  if (/^changed$/i.test(command.text))
    return 'for the next change of leader, write `eventually event elected`.';
  const stage = nearest(command.text, STAGES);
  if (stage !== undefined) return `did you mean \`has ${stage} COMMAND\`?`;
  if (spoken().has(keyMark(command.text)))
    return `for the key, compare \`NODE.stateMachine.${command.text}\`.`;
  return OF_NODES.test(command.text)
    ? 'to ask about the node, compare a property such as `NODE.state`, or name an `event`.'
    : undefined;
}

/** Adds the words that a statement may send as commands, and its key, in lower case. */
export function addSpoken(action: Action, spoken: Set<string>): void {
  if ('key' in action) spoken.add(keyMark(valueText(action.key)));
  if ('statement' in action) addSpoken(action.statement.action, spoken);
  const sent =
    'command' in action
      ? [action.command]
      : 'commands' in action
        ? action.commands
        : 'arguments' in action
          ? action.arguments
          : [];
  for (const command of sent) spoken.add(operandText(command).toLowerCase());
}

/** The same for lines that are only known as text. */
export function addSpokenIn(text: string, spoken: Set<string>): void {
  for (const line of text.toLowerCase().split('\n')) {
    const key = /\b(?:writes|reads|cas|deletes) (\S+)/.exec(line)?.[1];
    if (key !== undefined) spoken.add(keyMark(key));
    else if (!/\b(?:check|eventually|always|never|tick|cluster|elect)\b/.test(line))
      for (const word of line.match(/"[^"]*"|\[.*?]|[^\s:]+/g) ?? []) spoken.add(word);
  }
}
