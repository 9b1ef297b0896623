// The roles and clients that a watched condition says something about.

import { predicatesOf } from '../conditions/condition.ts';
import { numberOf } from '../run/scope.ts';
import type { Condition, Operand, Predicate } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import type { Variables } from '../syntax/test-case.ts';
import { traitsOf } from '../syntax/traits.ts';
import {
  clientIndex,
  parseCountedRole,
  PLURAL_OF_ROLE,
  SELECTOR_WORDS,
} from '../syntax/vocabulary.ts';

export interface WatchSubjects {
  /** Selector words, in the plural where there is one. */
  readonly roles: readonly string[];
  readonly clients: readonly number[];
}

/** Leaves out a role whose absence is what the condition asks about, as in `no leader`. */
export function subjectsOf(condition: Condition, variables: Variables): WatchSubjects {
  const predicates = predicatesOf(condition);
  const words = predicates.flatMap((predicate) => wordsOf(predicate, variables));
  const roles = words
    .map((word) => PLURAL_OF_ROLE.get(word) ?? parseCountedRole(word)?.role ?? word)
    .filter((word) => SELECTOR_WORDS.includes(word));
  const clients = [
    ...words.flatMap((word) => clientIndex(word) ?? []),
    ...predicates.flatMap((one) =>
      one.kind !== 'client' ? [] : one.number === null ? 0 : numberOf(one.number, { variables }),
    ),
  ];
  return { roles: [...new Set(roles)], clients };
}

function wordsOf(predicate: Predicate, variables: Variables): readonly string[] {
  if ('role' in predicate) {
    const saysMore = predicate.which !== null && predicate.which.kind !== 'in';
    return saysMore ? [predicate.role.text.toLowerCase()] : [];
  }
  const wordsIn = (operand: Operand): readonly string[] => {
    const resolved = withVariablesResolved(operand, variables);
    return resolved.kind === 'set'
      ? resolved.items.flatMap(wordsIn)
      : [operandText(resolved).toLowerCase()];
  };
  const operands = [...traitsOf({ kind: 'always', condition: predicate }).nodes] as Operand[];
  if (predicate.kind !== 'member') return operands.flatMap(wordsIn);
  // `3 in learners` asks whether there is such a learner, and `new leader` whether there is an old
  // one.
  return operands
    .filter((operand) => operand !== predicate.group)
    .flatMap(wordsIn)
    .filter((word) => word !== 'old-leader');
}
