// Recognises a predicate that compares a value with itself, such as `0.term is 0.term`.

import type { Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import type { Predicate } from './condition.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { propertyText } from './readings.ts';

/**
 * Whether a predicate has the same property of the same single node on both sides. Both must be written
 * alike, because `$old` may be n0 only by chance. `settledConfig` differs from itself during a change.
 */
export function comparesWithItself(
  predicate: Predicate,
  { variables }: Pick<Scope, 'variables'>,
): boolean {
  if (predicate.kind !== 'compare' && predicate.kind !== 'match') return false;
  const right = predicate.kind === 'compare' ? predicate.right : predicate;
  if (!('names' in right) || propertyText(predicate) !== propertyText(right)) return false;
  const nameOf = (selector: Operand): string => {
    const text = operandText(selector);
    return selector.kind === 'variable' ? text : String(nodeIndex(text) ?? text.toLowerCase());
  };
  return (
    propertyText(predicate) !== 'settledConfig' &&
    nameOf(predicate.selector) === nameOf(right.selector) &&
    SINGLE_SUBJECT.test(nameOf(withVariablesResolved(predicate.selector, variables)))
  );
}

const SINGLE_SUBJECT = /^\{?(?:\d+|leader|old-leader|marked|statemachine)\}?$/;
