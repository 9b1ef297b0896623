// Compares the two sides of a predicate: which nodes' values are paired, and when the result is unknown.

import type { Entry } from '../../core/index.ts';
import type { Server } from '../../sim/index.ts';
import { editionOf, type Scope } from '../run/scope.ts';
import type { Comparison, Operand } from '../syntax/ast.ts';
import { operandText, resolved } from '../syntax/operands.ts';
import { nodeIndex, NOTHING } from '../syntax/vocabulary.ts';
import { entriesOf, type ReadKind } from './properties.ts';
import { compares, type Reading } from './readings.ts';
import { negatedIf, type Truth } from './truth.ts';

export function compareReadings(
  kind: ReadKind,
  left: Reading,
  comparison: Comparison,
  right: Reading,
  scope: Scope,
): Truth {
  const { keepsUnknowns, looksIntoSnapshots } = editionOf(scope);
  if (left.isUnknown === true || right.isUnknown === true) {
    if (kind === 'text' && isWrittenNothing(right)) return undefined;
    // `settledConfig is {}` asks whether a change is in progress, which a running node knows.
    const asksForChange = left.value !== undefined && isWrittenEmptySet(right);
    if (keepsUnknowns === true && !asksForChange) return undefined;
  }
  if (kind === 'terms' && looksIntoSnapshots === true && left.server && right.server)
    return negatedIf(comparison === 'is not', haveSameLog(left.server, right.server, scope));
  return compares(kind, left.value, comparison, right.value);
}

/** Whether this is the literal `nothing`. Comparing a down node's key with it is unknown in every edition. */
function isWrittenNothing({ server, value }: Reading): boolean {
  return server === null && typeof value === 'string' && NOTHING.includes(value.toLowerCase());
}

function isWrittenEmptySet({ server, value, isUnknown }: Reading): boolean {
  return server === null && isUnknown !== true && Array.isArray(value) && value.length === 0;
}

/**
 * Whether each node is compared only with itself: the edition allows it, and both selectors are written
 * alike.
 */
export function goNodeByNode(one: Operand, other: Operand, scope: Scope): boolean {
  if (editionOf(scope).comparesNodeByNode !== true) return false;
  const nameOf = (selector: Operand): string => {
    const operand = resolved(selector, scope.variables);
    if (operand.kind === 'set') return operand.items.map(nameOf).sort().join(' ');
    const text = operandText(operand).toLowerCase();
    return String(nodeIndex(text) ?? text);
  };
  return nameOf(one) === nameOf(other);
}

/** Whether two logs end at the same entry, and agree wherever both still have entries. */
export function haveSameLog(one: Server, other: Server, scope: Scope): boolean {
  const mine = entriesOf(one);
  const theirs = entriesOf(other);
  if (editionOf(scope).looksIntoSnapshots !== true && mine.length !== theirs.length) return false;
  const myEnd = mine.at(-1) ?? baseOf(one);
  const theirEnd = theirs.at(-1) ?? baseOf(other);
  if (myEnd.index !== theirEnd.index || myEnd.term !== theirEnd.term) return false;
  const shift = theirs.length - mine.length;
  return mine.every((entry, at) => at + shift < 0 || isSameEntry(entry, theirs[at + shift]));
}

function baseOf({ core, disk }: Server): Pick<Entry, 'index' | 'term'> {
  return core === null ? disk.base : { index: core.log.baseIndex, term: core.log.baseTerm };
}

function isSameEntry(one: Entry, other: Entry): boolean {
  return one.term === other.term && one.command === other.command;
}
