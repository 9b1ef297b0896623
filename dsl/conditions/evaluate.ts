// Evaluates conditions against the current state of the cluster, and describes the values that they read.

import { NODES_MAX } from '../../sim/index.ts';
import type { World } from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { withVariablesResolved } from '../syntax/operands.ts';
import type { Variables } from '../syntax/test-case.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { answerCounts, ANSWERS } from './client.ts';
import { predicateKind, predicatesOf, type Condition, type Predicate } from './condition.ts';
import { baselineOf } from './event-counts.ts';
import { nodeProperty } from '../words/properties.ts';
import { comparisonHolds, propertyGetterOf, literalValues } from './readings.ts';
import type { EventCountBaseline, EvaluationContext } from './predicate-kind.ts';
import { absentRoleIn, isOfWholeGroup } from './groups.ts';

/**
 * The kind of statement that evaluates a condition. A condition on several nodes must hold for all of them,
 * except that one is enough to fail `never`. An unknown result satisfies no `check` or wait, and fails no
 * `always` or `never`.
 */
export type AssertionKind = 'check' | 'eventually' | 'always' | 'never';

/** A condition that a statement has just evaluated. */
export interface EvaluatedCondition {
  readonly condition: Condition;
  readonly asker: AssertionKind;
  readonly marks?: EventCountBaseline;
  readonly value: boolean;
}

/** Whether a condition is true now. */
export function holds(
  condition: Condition,
  scope: Scope,
  asker: AssertionKind = 'check',
  marks: EventCountBaseline = new Map(),
): boolean {
  return evaluateCondition(
    condition,
    evaluationContextOf(scope, asker, marks),
    asker,
    asker === 'always',
  );
}

/** Whether a condition is neither true nor false, for example because it reads a node that is down. */
export function isUnknown(
  condition: Condition,
  scope: Scope,
  marks: EventCountBaseline,
  asker: AssertionKind = 'check',
): boolean {
  const asked = evaluationContextOf(scope, asker, marks);
  return (
    evaluateCondition(condition, asked, asker, true) !==
    evaluateCondition(condition, asked, asker, false)
  );
}

/** Whether a condition has a definite result once the nodes with unknown values are left out. */
export function isDecidedByKnownNodes(
  condition: Condition,
  scope: Scope,
  asker: AssertionKind,
  marks: EventCountBaseline,
): boolean {
  const context = evaluationContextOf(scope, asker, marks);
  const asked = { ...context, withoutNodes: undefined, skipsUnknown: true };
  return (
    evaluateCondition(condition, asked, asker, true) ===
    evaluateCondition(condition, asked, asker, false)
  );
}

function evaluationContextOf(
  scope: Scope,
  asker: AssertionKind,
  marks: EventCountBaseline,
): EvaluationContext {
  // `whileAbsent` says why `always` differs.
  const withoutNodes = asker === 'always' ? undefined : false;
  return { scope, marks, every: asker !== 'never', withoutNodes };
}

/** Prepares `holds` for a condition that is evaluated after every event, by resolving its constant parts once. */
export function compileCondition(
  condition: Condition,
  scope: Scope,
  asker: AssertionKind,
  marks: EventCountBaseline,
): () => boolean {
  const fixed =
    condition.kind === 'compare' ? compileConstantComparison(condition, scope) : undefined;
  return () => fixed?.() ?? holds(condition, scope, asker, marks);
}

/**
 * A fast path for comparing one node's property with a constant, as in `n1.state is leader`. Undefined for
 * other comparisons. The returned function gives undefined if the node has no value, and `holds` then
 * decides.
 */
function compileConstantComparison(
  left: Extract<Predicate, { kind: 'compare' }>,
  scope: Scope,
): (() => boolean | undefined) | undefined {
  const { comparison, right } = left;
  const id = idOf(left.selector, scope.variables);
  const read = propertyGetterOf(left);
  const [name] = left.names;
  const kind = name === undefined ? undefined : nodeProperty(name.text)?.reads;
  // A right side such as `leader` is no constant, because it may select another node later.
  const isFixed = right.kind !== 'path' && kind !== 'node' && kind !== 'nodes';
  if (id === undefined || read === undefined || kind === undefined || !isFixed) return undefined;
  const [value] = literalValues(right, kind, scope);
  return () => {
    // The node may not have joined yet, so make sure that it has a slot.
    scope.world.makeRoom(id);
    const actual = read(scope.world.node(id));
    return actual === undefined ? undefined : comparisonHolds(kind, actual, comparison, value);
  };
}

function idOf(selector: Operand, variables: Variables): number | undefined {
  const operand = withVariablesResolved(selector, variables);
  if (operand.kind !== 'number' && operand.kind !== 'word') return undefined;
  const id = nodeIndex(operand.text);
  return id !== undefined && id < NODES_MAX ? id : undefined;
}

/**
 * Evaluates a condition, and returns `ifUnknown` if the result is unknown. `ifUnknown` is flipped below each
 * `not`, so that the negation of an unknown result gives the same answer.
 */
function evaluateCondition(
  condition: Condition,
  question: EvaluationContext,
  asker: AssertionKind,
  ifUnknown: boolean,
): boolean {
  switch (condition.kind) {
    case 'and':
      return condition.terms.every((term) => evaluateCondition(term, question, asker, ifUnknown));
    case 'or':
      return condition.terms.some((term) => evaluateCondition(term, question, asker, ifUnknown));
    case 'not': {
      // `not` swaps "any node" and "every node", so that it covers each node of a group:
      // `check not {1 2} has x` fails if one of them has x.
      const inner = { ...question, every: !question.every };
      return !evaluateCondition(condition.term, inner, asker, !ifUnknown);
    }
    default: {
      const kind = predicateKind(condition);
      if (asker === 'always' || asker === 'never')
        return kind.holds(condition, question) ?? ifUnknown;
      if (absentRoleIn(condition, question.scope) !== undefined) return ifUnknown;
      const isWhole = !question.every && isOfWholeGroup(condition, question.scope);
      return kind.holds(condition, isWhole ? { ...question, every: true } : question) ?? ifUnknown;
    }
  }
}

/** Records the current counts of the events that a condition names, so that only later events satisfy it. */
export function snapshotEventCounts(condition: Condition, world: World): EventCountBaseline {
  const marks = new Map<string, readonly number[]>();
  for (const predicate of predicatesOf(condition)) {
    if (predicate.kind === 'client') marks.set(ANSWERS, answerCounts(world));
    if (predicate.kind !== 'event') continue;
    for (const [key, counts] of baselineOf(predicate, world)) marks.set(key, counts);
  }
  return marks;
}

/** The present values of everything that a condition names, one sentence each. */
export function describeObservedValues(
  condition: Condition,
  scope: Scope,
  marks: EventCountBaseline = new Map(),
): string[] {
  const sentences = predicatesOf(condition).flatMap((predicate) =>
    predicateKind(predicate).observe(predicate, scope, marks),
  );
  return [...new Set(sentences)];
}
