// Conditions that are legal and probably not what their author meant.

import { predicatesOf } from '../conditions/condition.ts';
import { leavesOf } from '../statements/kinds.ts';
import type { Action, Operand, Statement, Predicate } from './ast.ts';
import { type Accept, nearest } from './diagnostics.ts';
import { operandText, quoted } from './operands.ts';

const STAGES = ['committed', 'applied'] as const;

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
  const meant = meantBy(asked.command);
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

function meantBy(command: Operand): string | undefined {
  if (command.kind === 'list')
    return `for the terms of a log, use \`NODE.log is ${operandText(command)}\`.`;
  if (command.kind === 'number')
    return 'for an index, compare `lastIndex`, `commitIndex` or `lastApplied`.';
  if (command.kind !== 'word') return undefined;
  if (/^(?:quorum|majority)$/i.test(command.text))
    return 'for contact with the voters, use `NODE hears a quorum`.';
  const stage = nearest(command.text, STAGES);
  return stage && `did you mean \`has ${stage} COMMAND\`?`;
}

/** Adds the words that a statement may bring into logs, in lower case: all but those of conditions. */
export function addSpoken(action: Action, spoken: Set<string>): void {
  for (const leaf of leavesOf(action)) {
    if ('write' in leaf && !('condition' in action))
      spoken.add(leaf.write(leaf.value).toLowerCase());
    else if ('statement' in leaf) addSpoken(leaf.statement.action, spoken);
  }
}
