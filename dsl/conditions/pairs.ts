// Compares the two sides of a predicate: which nodes' values are paired, and when the result is unknown.

import type { Entry } from '../../core/index.ts';
import type { SimulatedHost } from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import type { Comparison, Operand } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { nodeIndex, UNSET_VALUE_WORDS } from '../words/vocabulary.ts';
import { whileAbsent } from './absence.ts';
import type { EvaluationContext } from './predicate-kind.ts';
import { entriesOf, type PropertyValueKind } from '../words/properties.ts';
import { comparisonHolds, type NodeValue } from './readings.ts';
import { negatedIf, type Truth } from './truth.ts';

export function compareReadings(
  kind: PropertyValueKind,
  left: NodeValue,
  comparison: Comparison,
  right: NodeValue,
  question: EvaluationContext,
): Truth {
  if (left.isUnknown === true || right.isUnknown === true) {
    if (kind === 'text' && isLiteralNothing(right)) return undefined;
    // `settledConfig is {}` asks whether a change is in progress, which a running node knows.
    const asksForChange = left.value !== undefined && isLiteralEmptySet(right);
    if (!asksForChange) {
      const isReadable = left.value !== undefined && right.value !== undefined;
      return isReadable ? whileAbsent(question, comparison === 'is') : undefined;
    }
  }
  if (kind === 'terms' && left.host && right.host)
    return negatedIf(comparison === 'is not', haveSameLog(left.host, right.host));
  return comparisonHolds(kind, left.value, comparison, right.value);
}

/** Whether this is the literal `nothing`. Comparing a down node's key with it is unknown. */
function isLiteralNothing({ host, value }: NodeValue): boolean {
  return (
    host === null && typeof value === 'string' && UNSET_VALUE_WORDS.includes(value.toLowerCase())
  );
}

function isLiteralEmptySet({ host, value, isUnknown }: NodeValue): boolean {
  return host === null && isUnknown !== true && Array.isArray(value) && value.length === 0;
}

/** Whether each node is compared only with itself, because both selectors are written alike. */
export function comparesEachNodeWithItself(one: Operand, other: Operand, scope: Scope): boolean {
  const nameOf = (selector: Operand): string => {
    const operand = withVariablesResolved(selector, scope.variables);
    if (operand.kind === 'set') return operand.items.map(nameOf).sort().join(' ');
    const text = operandText(operand).toLowerCase();
    return String(nodeIndex(text) ?? text);
  };
  return nameOf(one) === nameOf(other);
}

/** Whether two logs end at the same entry, and agree wherever both still have entries. */
export function haveSameLog(one: SimulatedHost, other: SimulatedHost): boolean {
  const mine = entriesOf(one);
  const theirs = entriesOf(other);
  const myEnd = mine.at(-1) ?? lastCompactedEntry(one);
  const theirEnd = theirs.at(-1) ?? lastCompactedEntry(other);
  if (myEnd.index !== theirEnd.index || myEnd.term !== theirEnd.term) return false;
  const shift = theirs.length - mine.length;
  return mine.every((entry, at) => at + shift < 0 || isSameEntry(entry, theirs[at + shift]));
}

function lastCompactedEntry({ core, disk }: SimulatedHost): Pick<Entry, 'index' | 'term'> {
  return core === null ? disk.base : { index: core.log.baseIndex, term: core.log.baseTerm };
}

function isSameEntry(one: Entry, other: Entry): boolean {
  return one.term === other.term && one.command === other.command;
}
