// Finds predicates about a command, key or value that no client has sent. Their result is constant, often due
// to a typo.

import { satisfiesCountBound } from './count.ts';
import { holds } from './evaluate.ts';
import { propertyText } from './readings.ts';
import { numberOf, type Scope, textOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import type { Predicate } from './condition.ts';
import { withVariablesResolved } from '../syntax/operands.ts';
import { UNSET_VALUE_WORDS, REQUEST_ERRORS } from '../words/vocabulary.ts';
import type { ConstantTruth } from './certain.ts';

/** The words of all requests of a run. They are collected once, because a long test asks about them for each line. */
export interface SentWords {
  readonly words: ReadonlySet<string>;
  readonly hasAppends: boolean;
}

/** `requests` has one request on each line. */
export function sentWordsOf(requests: string): SentWords {
  return { words: new Set(requests.split(/\s+/)), hasAppends: /\bappend\b|\+=/.test(requests) };
}

/** The constant result of a predicate about unsent data, or undefined. */
export function constantIfNeverSent(
  predicate: Predicate,
  scope: Scope,
  sent: () => SentWords,
): ConstantTruth | undefined {
  return (
    constantIfCommandUnsent(predicate, scope, sent) ??
    constantIfKeyUnused(predicate, scope, sent) ??
    constantIfValueUnsent(predicate, scope, (text) => mayHaveBeenWritten(text, sent()))
  );
}

/** Handles predicates about an unsent command, such as `0 has committed foo` or `2 nodes have applied foo`. */
function constantIfCommandUnsent(
  predicate: Predicate,
  scope: Scope,
  sent: () => SentWords,
): ConstantTruth | undefined {
  const asked = 'which' in predicate ? predicate.which : predicate;
  if (asked === null || !('command' in asked)) return undefined;
  const text = textOf(asked.command, scope);
  if (isInitialLogCommand(text) || hasWords(sent(), text)) return undefined;
  const reason = `no client sends \`${text}\``;
  if (!('which' in predicate)) return { value: asked.not !== null, reason };
  // A negated count of a role, such as followers that lack the command, still varies with the number of
  // followers.
  const isConstant = asked.not === null || /^nodes?$/i.test(predicate.role.text);
  return isConstant ? { value: holds(predicate, scope, 'always'), reason } : undefined;
}

/** A comparison with a key that no request names. */
function constantIfKeyUnused(
  predicate: Predicate,
  scope: Scope,
  sent: () => SentWords,
): ConstantTruth | undefined {
  if (predicate.kind !== 'compare' && predicate.kind !== 'among') return undefined;
  const key = /^stateMachine\.(?!data$)(.+)/i.exec(propertyText(predicate))?.[1];
  if (key === undefined || hasCustomMachine(scope)) return undefined;
  if (predicate.kind === 'compare' && predicate.right.kind === 'path') return undefined;
  if (sent().words.has(key)) return undefined;
  return { value: holds(predicate, scope, 'always'), reason: `no client uses the key \`${key}\`` };
}

/** Handles comparisons with an unsent value, such as `0.stateMachine.x is foo` or `client 1 got foo`. */
export function constantIfValueUnsent(
  predicate: Predicate,
  scope: Scope,
  isSent: (value: string) => boolean,
): (ConstantTruth & { readonly values: readonly Operand[] }) | undefined {
  const asked = hasCustomMachine(scope) ? undefined : valuesAskedFor(predicate, scope);
  const texts = asked?.values.map((value) => textOf(value, scope)) ?? [];
  const mayOccur = (text: string): boolean =>
    text === '' ||
    isInitialLogCommand(text) ||
    UNSET_VALUE_WORDS.includes(text.toLowerCase()) ||
    isSent(text);
  if (asked === undefined || texts.length === 0 || texts.some(mayOccur)) return undefined;
  return { ...asked, reason: `no client sends \`${texts.join('` or `')}\`` };
}

/** The values that a predicate looks for, and its `value` if none of them ever occurs. */
function valuesAskedFor(
  predicate: Predicate,
  scope: Scope,
): { values: readonly Operand[]; value: boolean } | undefined {
  const { variables } = scope;
  const counted = 'which' in predicate ? predicate.which : predicate;
  if (counted !== null && 'each' in counted) {
    const asked = valuesAskedFor(counted.each, scope);
    // How many nodes lack a value depends on how many there are.
    return asked?.value === false
      ? { ...asked, value: holdsForNoNode(predicate, scope) }
      : undefined;
  }
  if (predicate.kind === 'client') {
    if (predicate.asked.kind !== 'got') return undefined;
    const answer = withVariablesResolved(predicate.asked.answer, variables);
    const isOutcome =
      answer.kind === 'word' && ['ok', ...REQUEST_ERRORS].includes(answer.text.toLowerCase());
    return isOutcome ? undefined : { values: [answer], value: false };
  }
  if (predicate.kind !== 'compare' && predicate.kind !== 'among') return undefined;
  if (!/^(stateMachine\.|data$)/i.test(propertyText(predicate))) return undefined;
  if (predicate.kind === 'among') {
    const set = withVariablesResolved(predicate.values, variables);
    return { values: set.kind === 'set' ? set.items : [set], value: predicate.not };
  }
  const { right, comparison } = predicate;
  if (right.kind === 'path' || (comparison !== 'is' && comparison !== 'is not')) return undefined;
  return { values: [right], value: comparison === 'is not' };
}

/** The result of a count or a quorum if no node has the property. */
function holdsForNoNode(predicate: Predicate, scope: Scope): boolean {
  if (predicate.kind === 'count') return predicate.count === 'no';
  if (predicate.kind === 'numbered') return numberOf(predicate.amount, scope) === 0;
  return predicate.kind === 'bounded' && satisfiesCountBound(0, predicate, scope);
}

/** Whether a command is one of `e1`, `e2`, …, which `cluster of … with logs` creates without any client. */
function isInitialLogCommand(text: string): boolean {
  return /^e\d+$/i.test(text);
}

/** Whether each word of a text is a whole word of the requests. */
function hasWords({ words }: SentWords, text: string): boolean {
  return text.split(/\s+/).every((word) => words.has(word));
}

/** Whether a client has sent this value, or appends could have built it from parts. */
function mayHaveBeenWritten(text: string, sent: SentWords): boolean {
  if (!/^[\w-]+$/.test(text) || hasWords(sent, text)) return true;
  return sent.hasAppends && [...sent.words].some((word) => word !== '' && text.includes(word));
}

function hasCustomMachine({ world: { setup } }: Scope): boolean {
  return setup.service !== undefined;
}
