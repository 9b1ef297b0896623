// Finds checks that no implementation could fail. Passing in every run is not enough, because every good
// invariant does. The result must follow from the condition's form, or from predicates that the test can never
// change.

import { predicatesOf, type Condition, type Predicate } from './condition.ts';
import { satisfiesCountBound } from './count.ts';
import { comparisonHolds, isClusterWidePath, kindOf, propertyText } from './readings.ts';
import { numberOf, type Scope } from '../scope/scope.ts';
import type { Path } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { nodeIndex } from '../words/vocabulary.ts';

/** The only value that a predicate can have, and why. */
export interface ConstantTruth {
  readonly value: boolean;
  readonly reason: string;
}

type ComparisonPredicate = Extract<Predicate, { kind: 'compare' }>;

/** The most independent predicates whose combinations are tried. */
const TRUTH_TABLE_VARIABLES_MAX = 8;
const OPPOSITES: Partial<
  Record<ComparisonPredicate['comparison'], ComparisonPredicate['comparison']>
> = {
  'is not': 'is',
  '<': '>=',
  '<=': '>',
};

/**
 * Explains why a condition always has the `wanted` value, or returns undefined if it can have the other. Tries
 * every truth assignment of the predicates that are not constant. `known` can declare further predicates
 * constant.
 */
export function whyConstant(
  condition: Condition,
  wanted: boolean,
  scope: Scope,
  known: (predicate: Predicate) => ConstantTruth | undefined,
): string | undefined {
  const predicates = predicatesOf(condition);
  const constants = new Map(
    predicates.map((predicate) => [
      predicate,
      constantByForm(predicate, scope) ?? known(predicate),
    ]),
  );
  const atoms = new Map(
    predicates
      .filter((predicate) => constants.get(predicate) === undefined)
      .map((predicate) => [predicate, booleanVariableOf(predicate, scope)]),
  );
  const keys = [...new Set([...atoms.values()].map(({ key }) => key))];
  if (keys.length > TRUTH_TABLE_VARIABLES_MAX) return undefined;
  for (let bits = 0; bits < 1 << keys.length; bits += 1) {
    const valueOf = (predicate: Predicate): boolean => {
      const atom = atoms.get(predicate);
      if (atom === undefined) return constants.get(predicate)?.value === true;
      return (((bits >> keys.indexOf(atom.key)) & 1) === 1) !== atom.isDenied;
    };
    if (evaluate(condition, valueOf) !== wanted) return undefined;
  }
  const reasons = new Set([...constants.values()].flatMap((constant) => constant?.reason ?? []));
  return reasons.size > 0
    ? [...reasons].join(', and ')
    : `its condition is ${wanted} in every state`;
}

function evaluate(condition: Condition, valueOf: (predicate: Predicate) => boolean): boolean {
  if ('term' in condition) return !evaluate(condition.term, valueOf);
  if (!('terms' in condition)) return valueOf(condition);
  const values = condition.terms.map((predicate) => evaluate(predicate, valueOf));
  return condition.kind === 'and' ? !values.includes(false) : values.includes(true);
}

/** A text that two conditions share if they are written alike. */
export function conditionKey(condition: Condition): string {
  return JSON.stringify(condition, (name, value: unknown) => (name === 'span' ? undefined : value));
}

/**
 * Maps a predicate to a boolean variable of the truth table. `0.term < 2` and `0.term >= 2` share one, negated
 * for the first. Opposite predicates about several nodes do not, because both can be false.
 */
function booleanVariableOf(predicate: Predicate, scope: Scope): { key: string; isDenied: boolean } {
  if (predicate.kind === 'has' && isOneNode(predicate, scope))
    return { key: conditionKey({ ...predicate, not: null }), isDenied: predicate.not !== null };
  if (
    predicate.kind === 'compare' &&
    predicate.right.kind !== 'path' &&
    (isOneNode(predicate, scope) || isClusterWidePath(predicate))
  ) {
    const comparison = OPPOSITES[predicate.comparison];
    if (comparison !== undefined)
      return { key: conditionKey({ ...predicate, comparison }), isDenied: true };
  }
  return { key: conditionKey(predicate), isDenied: false };
}

/** The selector of a predicate as text, in lower case. */
export function selectorText({ selector }: Pick<Path, 'selector'>, { variables }: Scope): string {
  return operandText(withVariablesResolved(selector, variables)).toLowerCase();
}

function isOneNode(predicate: Pick<Path, 'selector'>, scope: Scope): boolean {
  return nodeIndex(selectorText(predicate, scope)) !== undefined;
}

function constantByForm(predicate: Predicate, scope: Scope): ConstantTruth | undefined {
  if (predicate.kind === 'match' && isOneNode(predicate, scope))
    return { value: true, reason: 'it compares a log with itself' };
  if (predicate.kind === 'bounded' || predicate.kind === 'numbered')
    return constantByClusterSize(predicate, scope);
  if (predicate.kind !== 'compare') return undefined;
  const { comparison, right } = predicate;
  if (right.kind === 'path') {
    const isSame =
      isOneNode(predicate, scope) &&
      selectorText(predicate, scope) === selectorText(right, scope) &&
      propertyText(predicate) === propertyText(right);
    return isSame
      ? {
          value: comparisonHolds('number', 0, comparison, 0),
          reason: 'it compares a value with itself',
        }
      : undefined;
  }
  const isSign =
    kindOf(predicate) === 'number' &&
    ['>=', '<'].includes(comparison) &&
    numberOf(right, scope) === 0;
  return isSign
    ? { value: comparison === '>=', reason: `\`${propertyText(predicate)}\` is never negative` }
    : undefined;
}

function constantByClusterSize(
  predicate: Extract<Predicate, { kind: 'bounded' | 'numbered' }>,
  scope: Scope,
): ConstantTruth | undefined {
  const { length } = scope.world.nodes;
  const fits = (nodes: number): boolean =>
    predicate.kind === 'bounded'
      ? satisfiesCountBound(nodes, predicate, scope)
      : nodes === numberOf(predicate.amount, scope);
  const value = fits(0);
  const isConstant = scope.world.nodes.every((_, id) => fits(id + 1) === value);
  return isConstant
    ? { value, reason: `every count from 0 to ${length} nodes gives the same result` }
    : undefined;
}
