// Finds predicates about a command, key or value that no client has sent. Their result is constant, often due
// to a typo.

import { holds } from '../conditions/evaluate.ts';
import { propertyText } from '../conditions/readings.ts';
import { type Scope, textOf } from '../run/scope.ts';
import type { Operand, Predicate } from '../syntax/ast.ts';
import { withVariablesResolved } from '../syntax/operands.ts';
import { UNSET_VALUE_WORDS, REQUEST_ERRORS } from '../syntax/vocabulary.ts';
import type { ConstantTruth } from './certain.ts';

/**
 * The constant result of a predicate about unsent data, or undefined. `sent` returns all requests, one on each
 * line.
 */
export function constantIfNeverSent(
  predicate: Predicate,
  scope: Scope,
  sent: () => string,
): ConstantTruth | undefined {
  return (
    constantIfCommandUnsent(predicate, scope, sent) ??
    constantIfKeyUnused(predicate, scope, sent) ??
    constantIfValueUnsent(predicate, scope, sent)
  );
}

/** Handles predicates about an unsent command, such as `0 has committed foo` or `2 nodes have applied foo`. */
function constantIfCommandUnsent(
  predicate: Predicate,
  scope: Scope,
  sent: () => string,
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
  sent: () => string,
): ConstantTruth | undefined {
  if (predicate.kind !== 'compare' && predicate.kind !== 'among') return undefined;
  const key = /^stateMachine\.(?!data$)(.+)/i.exec(propertyText(predicate))?.[1];
  if (key === undefined || hasCustomMachine(scope)) return undefined;
  if (predicate.kind === 'compare' && predicate.right.kind === 'path') return undefined;
  if (sent().split(/\s/).includes(key)) return undefined;
  return { value: holds(predicate, scope, 'always'), reason: `no client uses the key \`${key}\`` };
}

/** Handles comparisons with an unsent value, such as `0.stateMachine.x is foo` or `client 1 got foo`. */
function constantIfValueUnsent(
  predicate: Predicate,
  scope: Scope,
  sent: () => string,
): ConstantTruth | undefined {
  const asked = hasCustomMachine(scope) ? undefined : valuesAskedFor(predicate, scope);
  const texts = asked?.values.map((value) => textOf(value, scope)) ?? [];
  const mayOccur = (text: string): boolean =>
    !/^[\w-]+$/.test(text) ||
    isInitialLogCommand(text) ||
    UNSET_VALUE_WORDS.includes(text.toLowerCase()) ||
    mayHaveBeenWritten(text, sent());
  if (asked === undefined || texts.length === 0 || texts.some(mayOccur)) return undefined;
  return { value: asked.isDenied, reason: `no client sends \`${texts.join('` or `')}\`` };
}

function valuesAskedFor(
  predicate: Predicate,
  { variables }: Scope,
): { values: readonly Operand[]; isDenied: boolean } | undefined {
  if (predicate.kind === 'client') {
    if (predicate.asked.kind !== 'got') return undefined;
    const answer = withVariablesResolved(predicate.asked.answer, variables);
    const isOutcome =
      answer.kind === 'word' && ['ok', ...REQUEST_ERRORS].includes(answer.text.toLowerCase());
    return isOutcome ? undefined : { values: [answer], isDenied: false };
  }
  if (predicate.kind !== 'compare' && predicate.kind !== 'among') return undefined;
  if (!/^(stateMachine\.|data$)/i.test(propertyText(predicate))) return undefined;
  if (predicate.kind === 'among') {
    const set = withVariablesResolved(predicate.values, variables);
    return { values: set.kind === 'set' ? set.items : [set], isDenied: predicate.not };
  }
  const { right, comparison } = predicate;
  if (right.kind === 'path' || (comparison !== 'is' && comparison !== 'is not')) return undefined;
  return { values: [right], isDenied: comparison === 'is not' };
}

/** Whether a command is one of `e1`, `e2`, …, which `cluster of … with logs` creates without any client. */
function isInitialLogCommand(text: string): boolean {
  return /^e\d+$/i.test(text);
}

/** Whether each word of a text is a whole word of the requests. */
function hasWords(sent: string, text: string): boolean {
  const words = new Set(sent.split(/\s+/));
  return text.split(/\s+/).every((word) => words.has(word));
}

/** Whether a client has sent this value, or appends could have built it from parts. */
function mayHaveBeenWritten(text: string, sent: string): boolean {
  if (hasWords(sent, text)) return true;
  return (
    /\bappend\b|\+=/.test(sent) &&
    sent.split(/\s+/).some((word) => word !== '' && text.includes(word))
  );
}

function hasCustomMachine({ world: { setup } }: Scope): boolean {
  return setup.machine !== undefined || setup.service !== undefined;
}
