// Infers the capabilities that a test assumes from the terms and indexes in its conditions. For example,
// waiting for `all.commitIndex is 1` before any write assumes that a new leader appends a no-op. A number
// counts only if it makes no sense in any other design.

import type { Capability } from '../../sim/index.ts';
import { nodeProperty } from '../words/properties.ts';
import { statementKinds, leavesOf } from '../kinds/kinds.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import type { Predicate } from '../conditions/condition.ts';

type Comparison = Extract<Predicate, { kind: 'compare' }>;

/** The lowest term that a leader can have if the adapter maps terms. See docs/reference/protocol.md. */
const MAPPED_TERM_MIN = 100;
/** Families of statements that can append a log entry. */
const APPENDING_FAMILIES: readonly string[] = ['clients', 'membership', 'random runs', 'recovery'];

/** Returns the capabilities that each statement assumes. `statements` must be those of one test, in order. */
export function assumedCapabilities(statements: readonly Statement[]): readonly Capability[][] {
  let mayHaveEntries = false;
  return statements.map(({ action }) => {
    const needs: Capability[] = [];
    const comparisons = comparisonsIn(action);
    const waits = action.kind === 'tickUntil' || action.kind === 'eventually';
    mayHaveEntries ||= APPENDING_FAMILIES.includes(statementKinds.get(action.kind)?.family ?? '');
    if (waits && !mayHaveEntries && comparisons.some(expectsCommitIndexOne))
      needs.push('no-op', 'given-logs');
    if (comparisons.some(expectsUnmappedTerm)) needs.push('plain-terms');
    return needs;
  });
}

function comparisonsIn(action: Action): Comparison[] {
  return leavesOf(action).flatMap((leaf) => {
    const predicate = 'value' in leaf ? (leaf.value as Predicate) : undefined;
    return predicate?.kind === 'compare' ? [predicate] : [];
  });
}

/** Whether the comparison expects a commit index of exactly 1, as in `all.commitIndex is 1`. */
function expectsCommitIndexOne({ names, comparison, right }: Comparison): boolean {
  const isOne = comparison === 'is' && right.kind === 'number' && right.value === 1;
  return isOne && nodeProperty(names[0]?.text ?? '')?.topic === 'commit';
}

/**
 * Whether the comparison expects a term too small to be a mapped one, as in `0.term is 2` or
 * `0.log is [1 1 2]`.
 */
function expectsUnmappedTerm({ names, comparison, right }: Comparison): boolean {
  const name = nodeProperty(names[0]?.text ?? '')?.name;
  const last = right.kind === 'list' ? right.items.at(-1) : right;
  if ((name !== 'term' && name !== 'log') || comparison !== 'is') return false;
  return last?.kind === 'number' && last.value > 0 && last.value < MAPPED_TERM_MIN;
}
