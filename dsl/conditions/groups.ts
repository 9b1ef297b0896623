// Where a predicate is not simply asked of each node that its group has now.

import { absentRoleOf, type Scope } from '../scope/scope.ts';
import type { Predicate } from './condition.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { comparesEachNodeWithItself } from './pairs.ts';
import { propertyText } from './readings.ts';

/**
 * Whether `not` before a predicate denies it for the group as a whole, in a check or a wait. That is what
 * `not all has foo` says, and a denial that nodes agree.
 */
export function isOfWholeGroup(predicate: Predicate, scope: Scope): boolean {
  if (!('selector' in predicate)) return false;
  const { selector } = predicate;
  if (operandText(withVariablesResolved(selector, scope.variables)).toLowerCase() === 'all')
    return true;
  if (predicate.kind !== 'compare' || predicate.right.kind !== 'path') return false;
  return (
    propertyText(predicate) === propertyText(predicate.right) &&
    comparesEachNodeWithItself(selector, predicate.right.selector, scope)
  );
}

/** The role in `{1 leader} has foo`, while no node has it. The predicate then cannot be decided. */
export function absentRoleIn(predicate: Predicate, scope: Scope): string | undefined {
  const subject =
    predicate.kind === 'event' ? predicate.on : 'selector' in predicate && predicate.selector;
  const peer = predicate.kind === 'event' ? predicate.to : null;
  const absent = subject ? absentRoleOf(subject, scope) : undefined;
  return absent ?? (peer === null ? undefined : absentRoleOf(peer, scope));
}
