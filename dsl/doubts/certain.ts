// Checks that no implementation could fail. That a condition held in every run is not enough, because that is true of every
// good invariant. Its result must follow from its form, or from terms that are out of the test's reach.

import { termsOf } from '../conditions/condition.ts';
import { isWithin } from '../conditions/count.ts';
import { compares, isOfCluster, kindOf, propertyText } from '../conditions/readings.ts';
import { numberOf, type Scope, textOf } from '../run/scope.ts';
import type { Condition, Path, Term } from '../syntax/ast.ts';
import { operandText, resolved } from '../syntax/operands.ts';
import { nodeIndex } from '../syntax/vocabulary.ts';

/** The only value that a term can have, and why. */
export interface Constant {
  readonly value: boolean;
  readonly reason: string;
}

type Comparing = Extract<Term, { kind: 'compare' }>;

/** The most independent terms whose combinations are tried. */
const TERMS_MAX = 8;
const OPPOSITES: Partial<Record<Comparing['comparison'], Comparing['comparison']>> = {
  'is not': 'is',
  '<': '>=',
  '<=': '>',
};

/** Why a condition always has the `wanted` value; undefined if it may have the other. `known` knows further constant terms. */
export function whyCertain(
  condition: Condition,
  wanted: boolean,
  scope: Scope,
  known: (term: Term) => Constant | undefined,
): string | undefined {
  const terms = termsOf(condition);
  const constants = new Map(terms.map((term) => [term, byForm(term, scope) ?? known(term)]));
  const atoms = new Map(
    terms
      .filter((term) => constants.get(term) === undefined)
      .map((term) => [term, atomOf(term, scope)]),
  );
  const keys = [...new Set([...atoms.values()].map(({ key }) => key))];
  if (keys.length > TERMS_MAX) return undefined;
  for (let bits = 0; bits < 1 << keys.length; bits += 1) {
    const valueOf = (term: Term): boolean => {
      const atom = atoms.get(term);
      if (atom === undefined) return constants.get(term)?.value === true;
      return (((bits >> keys.indexOf(atom.key)) & 1) === 1) !== atom.isDenied;
    };
    if (evaluate(condition, valueOf) !== wanted) return undefined;
  }
  const reasons = new Set([...constants.values()].flatMap((constant) => constant?.reason ?? []));
  return reasons.size > 0
    ? [...reasons].join(', and ')
    : `its condition is ${wanted} in every state`;
}

function evaluate(condition: Condition, valueOf: (term: Term) => boolean): boolean {
  if ('term' in condition) return !evaluate(condition.term, valueOf);
  if (!('terms' in condition)) return valueOf(condition);
  const values = condition.terms.map((term) => evaluate(term, valueOf));
  return condition.kind === 'and' ? !values.includes(false) : values.includes(true);
}

/** A text that two conditions share if they are written alike. */
export function keyOf(condition: Condition): string {
  return JSON.stringify(condition, (name, value: unknown) => (name === 'span' ? undefined : value));
}

/** Opposite terms about one node share their key. About several nodes, both can be false. */
function atomOf(term: Term, scope: Scope): { key: string; isDenied: boolean } {
  if (term.kind === 'has' && isOneNode(term, scope))
    return { key: keyOf({ ...term, not: null }), isDenied: term.not !== null };
  if (
    term.kind === 'compare' &&
    term.right.kind !== 'path' &&
    (isOneNode(term, scope) || isOfCluster(term))
  ) {
    const comparison = OPPOSITES[term.comparison];
    if (comparison !== undefined) return { key: keyOf({ ...term, comparison }), isDenied: true };
  }
  return { key: keyOf(term), isDenied: false };
}

/** The selector of a term as text, in lower case. */
export function selectorText({ selector }: Pick<Path, 'selector'>, { variables }: Scope): string {
  return operandText(resolved(selector, variables)).toLowerCase();
}

function isOneNode(term: Pick<Path, 'selector'>, scope: Scope): boolean {
  return nodeIndex(selectorText(term, scope)) !== undefined;
}

function byForm(term: Term, scope: Scope): Constant | undefined {
  if (term.kind === 'match' && isOneNode(term, scope))
    return { value: true, reason: 'it compares a log with itself' };
  if (term.kind === 'bounded' || term.kind === 'numbered') return bySize(term, scope);
  if (term.kind !== 'compare') return undefined;
  const { comparison, right } = term;
  if (right.kind === 'path') {
    const isSame =
      isOneNode(term, scope) &&
      selectorText(term, scope) === selectorText(right, scope) &&
      propertyText(term) === propertyText(right);
    return isSame
      ? { value: compares('number', 0, comparison, 0), reason: 'it compares a value with itself' }
      : undefined;
  }
  const isSign =
    kindOf(term) === 'number' && ['>=', '<'].includes(comparison) && numberOf(right, scope) === 0;
  return isSign
    ? { value: comparison === '>=', reason: `\`${propertyText(term)}\` is never negative` }
    : undefined;
}

function bySize(
  term: Extract<Term, { kind: 'bounded' | 'numbered' }>,
  scope: Scope,
): Constant | undefined {
  const { length } = scope.world.nodes;
  const fits = (nodes: number): boolean =>
    term.kind === 'bounded' ? isWithin(nodes, term, scope) : nodes === numberOf(term.amount, scope);
  const value = fits(0);
  const isConstant = scope.world.nodes.every((_, id) => fits(id + 1) === value);
  return isConstant
    ? { value, reason: `every count from 0 to ${length} nodes gives the same result` }
    : undefined;
}

/** The value of a term about a command or value that is in none of the `sent` commands. */
export function byCommands(term: Term, scope: Scope, sent: () => string): Constant | undefined {
  const asked = valueAskedFor(term, scope);
  // `with logs` makes commands, and state machines can compose values.
  if (
    asked === undefined ||
    !/^(?!e\d+$|nothing$|nil$)[\w-]+$/i.test(asked.text) ||
    sent().includes(asked.text)
  )
    return undefined;
  return { value: asked.isDenied, reason: `no client sends \`${asked.text}\`` };
}

function valueAskedFor(term: Term, scope: Scope): { text: string; isDenied: boolean } | undefined {
  if (term.kind === 'has' || term.kind === 'quorum')
    return { text: textOf(term.command, scope), isDenied: term.not !== null };
  if (
    term.kind !== 'compare' ||
    term.right.kind === 'path' ||
    scope.world.setup.machine !== undefined
  )
    return undefined;
  if (!/^(stateMachine\.|data$)/i.test(propertyText(term))) return undefined;
  return { text: textOf(term.right, scope), isDenied: term.comparison === 'is not' };
}
