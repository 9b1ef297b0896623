// Collects what a test explicitly expects, so that an expected outcome gets no warning.

import type { Condition, Predicate } from './condition.ts';
import { endConditionOf } from './watch-end.ts';
import { reachableStatements } from '../syntax/each-statement.ts';
import type { TestCase } from '../syntax/test-case.ts';

const requiredPredicatesCache = new WeakMap<TestCase, readonly Predicate[]>();

/** The predicates about clients, events and properties that the checks and waits of a test want to be true. */
export function requiredPredicates(test: TestCase): readonly Predicate[] {
  const affirmed = (condition: Condition): readonly Predicate[] => {
    if ('terms' in condition) return condition.terms.flatMap(affirmed);
    const { kind } = condition;
    return kind === 'client' || kind === 'event' || kind === 'compare' ? [condition] : [];
  };
  const predicates =
    requiredPredicatesCache.get(test) ??
    reachableStatements(test.statements, test.define).flatMap(({ action }) => {
      const required =
        action.kind === 'check' || 'within' in action ? action.condition : endConditionOf(action);
      return required === undefined ? [] : affirmed(required);
    });
  requiredPredicatesCache.set(test, predicates);
  return predicates;
}
