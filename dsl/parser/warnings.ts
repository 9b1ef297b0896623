// Warns of conditions such as `0 has crashed`, which parse as "the log of n0 has the command `crashed`".

import { predicatesOf, type Predicate } from '../conditions/condition.ts';
import { conditionsOf } from '../conditions/watch-end.ts';
import type { Action, Operand, Statement } from '../syntax/ast.ts';
import { type ReportDiagnostic, nearest } from '../syntax/diagnostics.ts';
import { operandText, quoted, valueText } from '../syntax/operands.ts';
import { printStatements } from '../kinds/printer.ts';

/** Some whole lines of a session's earlier input, in a linked list. */
export interface PrecedingPiece {
  readonly text: string;
  readonly earlier: PrecedingPiece | null;
}

export type WordLookup = Pick<ReadonlySet<string>, 'has'>;

const STAGES = ['committed', 'applied'] as const;

/** Words after `has` that probably describe the node, such as `crashed` or `lease`, and are no command. */
const DESCRIBES_NODE =
  /^(?:[a-z]{2,}ed|won|lost|left|gone|been|quit|leader(?:ship)?|lease|log|snapshots?|entries|votes?|data|state|term)$/i;

/**
 * Quotes the command at the end of `… has WORD` if it would cause a warning, so that a suggested line is
 * clean.
 */
export function withCommandQuoted(line: string): string {
  return line.replace(/(?<= has )\w+$/, (word) => (DESCRIBES_NODE.test(word) ? `"${word}"` : word));
}

/** Prefixes a key, so that keys and commands can share one set of words. */
const taggedKey = (key: string): string => `key ${key.toLowerCase()}`;

/**
 * Warns of suspicious `has` conditions in a statement. `sentWords` returns the lower-case words that clients
 * send.
 */
export function warnOfUnsentCommands(
  statement: Statement,
  sentWords: () => WordLookup,
  warn: ReportDiagnostic,
  line: Statement = statement,
): void {
  const { action } = statement;
  for (const predicate of conditionsOf(action).flatMap(predicatesOf))
    warnOfUnsentCommand(predicate, line, sentWords, warn);
  if ('statement' in action) warnOfUnsentCommands(action.statement, sentWords, warn, line);
}

/** Warns of `0 has commited` or `2 has [1 2]`, unless a client really sends a command with that text. */
function warnOfUnsentCommand(
  predicate: Predicate,
  line: Statement,
  sentWords: () => WordLookup,
  warn: ReportDiagnostic,
): void {
  const asked = 'which' in predicate ? predicate.which : predicate;
  if (asked === null || !('command' in asked)) return;
  const text = operandText(asked.command);
  if (!['word', 'number', 'list'].includes(asked.command.kind)) return;
  // This comes before the hint, whose search for a key reads all earlier input of a session.
  if ([text, quoted(text)].some((one) => sentWords().has(one.toLowerCase()))) return;
  const meant = intendedMeaningHint(asked.command, sentWords);
  if (meant === undefined) return;
  const message = `this asks for a command called \`${text}\`, which no client of this test sends`;
  const advice =
    'selector' in predicate ? meant.replace('NODE', operandText(predicate.selector)) : meant;
  const literal = withQuoted(text, line);
  const other = predicate.kind === 'has' ? intendedLine(predicate, line, sentWords) : undefined;
  const example =
    other === undefined ? advice : `${advice.replace(/[.?]$/, '')}, as in \`${other}\`.`;
  warn('has-stage', asked.command.span, message, {
    text: `${example} For the command itself write \`${literal}\``,
    span: line.span,
    replacements: [...(other === undefined ? [] : [other]), literal],
    literal,
  });
}

/** The line that asks about the node, or a key, instead of a command. */
function intendedLine(
  { selector, not, stage, command }: Extract<Predicate, { kind: 'has' }>,
  line: Statement,
  sentWords: () => WordLookup,
): string | undefined {
  const [node, word] = [operandText(selector), operandText(command)];
  const index = stage === null ? 'lastIndex' : stage === 'applied' ? 'lastApplied' : 'commitIndex';
  const meanings = [
    [command.kind === 'list', `${node}.log is${not ? ' not' : ''} ${word}`],
    [command.kind === 'number', `${node}.${index} ${not ? '<' : '>='} ${word}`],
    [/^(?:quorum|majority)$/i.test(word), `${node} hears ${not ? 'no' : 'a'} quorum`],
    [
      sentWords().has(taggedKey(word)),
      `${node}.stateMachine.${word} is${not ? '' : ' not'} nothing`,
    ],
    [/^(?:crashed|failed|died|stopped)$/i.test(word), `${node}.state is${not ? ' not' : ''} down`],
  ] as const;
  const meant = meanings.find(([fits]) => fits)?.[1];
  const written = [node, 'has', not, stage, word].filter((part) => part !== null).join(' ');
  const [standard] = printStatements([line]);
  return meant !== undefined && standard.includes(written)
    ? standard.replace(written, () => meant)
    : undefined;
}

/** A line in standard form, with the `command` of its `has` conditions in quotes. */
function withQuoted(command: string, line: Statement): string {
  const asked = `(?<= ha(?:s|ve) (?:not )?(?:committed |applied |acknowledged )?)${RegExp.escape(command)}(?![^ ):])`;
  return printStatements([line])[0].replaceAll(new RegExp(asked, 'g'), () => quoted(command));
}

function intendedMeaningHint(command: Operand, sentWords: () => WordLookup): string | undefined {
  if (command.kind === 'list') return 'for the terms of a log, compare `NODE.log`.';
  if (command.kind === 'number')
    return 'for an index, compare `lastIndex`, `commitIndex` or `lastApplied`.';
  if (command.kind !== 'word') return undefined;
  if (/^(?:quorum|majority)$/i.test(command.text))
    return 'for contact with the voters, ask what NODE `hears`.';
  if (/^changed$/i.test(command.text))
    return 'for the next change of leader, write `eventually event elected`.';
  const stage = nearest(command.text, STAGES);
  if (stage !== undefined) return `did you mean \`has ${stage} COMMAND\`?`;
  if (sentWords().has(taggedKey(command.text)))
    return `for the key, compare \`NODE.stateMachine.${command.text}\`.`;
  return DESCRIBES_NODE.test(command.text)
    ? 'to ask about the node, compare a property such as `NODE.state`, or name an `event`.'
    : undefined;
}

/** Adds the key and the commands that a statement may send to `sentWords`, in lower case. */
export function addSentWords(action: Action, sentWords: Set<string>): void {
  if ('key' in action) sentWords.add(taggedKey(valueText(action.key)));
  if ('statement' in action) addSentWords(action.statement.action, sentWords);
  for (const command of possibleCommands(action)) sentWords.add(operandText(command).toLowerCase());
}

/** The operands that a statement may send as commands. A definition may send any of its arguments. */
function possibleCommands(action: Action): readonly Operand[] {
  if ('command' in action) return [action.command];
  if ('commands' in action) return action.commands;
  return 'arguments' in action ? action.arguments : [];
}

/**
 * Adds the words that a session's earlier input may send. A lookup reads that input backwards, and only as far as
 * it must, because a condition is usually about a recent command.
 */
export function withWordsOfPieces(sentWords: Set<string>, last: PrecedingPiece | null): WordLookup {
  let unread = last;
  return {
    has(word) {
      for (; unread !== null && !sentWords.has(word); unread = unread.earlier)
        addSentWordsFromText(unread.text, sentWords);
      return sentWords.has(word);
    },
  };
}

/** Like `addSentWords`, for earlier input of the REPL, which is only available as text. */
function addSentWordsFromText(text: string, sentWords: Set<string>): void {
  for (const line of text.toLowerCase().split('\n')) {
    const key = /\b(?:writes|reads|cas|deletes) (\S+)/.exec(line)?.[1];
    if (key !== undefined) sentWords.add(taggedKey(key));
    else if (!/\b(?:check|eventually|always|never|tick|cluster|elect)\b/.test(line))
      for (const word of line.match(/"[^"]*"|\[.*?]|[^\s:]+/g) ?? []) sentWords.add(word);
  }
}
