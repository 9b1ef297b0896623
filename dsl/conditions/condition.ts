// The syntax of conditions: predicates joined by `and`, `or`, `not` and parentheses. Parentheses are the
// grammar's only recursion, and their depth is limited before parsing.

import {
  withValidation,
  choice,
  either,
  list,
  mapPart,
  type SyntaxPart,
  phrase,
  sequence,
  asSharedRule,
  type ValueOf,
} from '../syntax/parts.ts';
import { compare } from './compare.ts';
import { bounded, count, numbered } from './count.ts';
import { event } from './event.ts';
import { follows } from './follows.ts';
import { has, quorum, quorumWith } from './has.ts';
import { match } from './match.ts';
import { message } from './message.ts';
import { operator } from './operator.ts';
import type { PredicateKind } from './predicate-kind.ts';
import { client } from './client.ts';
import { hears } from './hears.ts';
import { link, namedLink } from './link.ts';
import { among, member } from './member.ts';
import type { Span } from '../syntax/diagnostics.ts';

export type Condition =
  | { readonly kind: 'and' | 'or'; readonly terms: readonly Condition[]; readonly span: Span }
  | { readonly kind: 'not'; readonly term: Condition; readonly span: Span }
  | Predicate;

/** A condition without `and`, `or` and `not`. */
export type Predicate = ValueOf<typeof predicates> & { readonly span: Span };

const kinds = {
  count,
  bounded,
  numbered,
  event,
  quorumWith,
  quorum,
  client,
  message,
  operator,
  namedLink,
  match,
  compare,
  among,
  has,
  member,
  hears,
  follows,
  link,
};

/** Every kind of predicate. */
export const predicateKinds: readonly PredicateKind<unknown>[] = Object.values(kinds);

/** The declaration that validates, evaluates and explains a parsed predicate. */
export function predicateKind(predicate: Predicate): PredicateKind<unknown> {
  return kinds[predicate.kind];
}

/** The syntax of any predicate. A selector can be any word, so kinds that start with one must be listed last. */
export const predicates = either(
  Object.fromEntries(Object.entries(kinds).map(([kind, { syntax }]) => [kind, syntax])) as {
    readonly [K in keyof typeof kinds]: (typeof kinds)[K]['syntax'];
  },
);

const predicate = withValidation<Predicate>(
  mapPart(
    asSharedRule(predicates),
    (predicate, span): Predicate => ({ ...predicate, span: span() }),
    (predicate) => predicate,
  ),
  (predicate, by) => predicateKind(predicate).check?.(predicate, by),
);

/** A forward reference to `condition`, for the recursion inside parentheses. */
const inner: SyntaxPart<Condition> = {
  form: 'CONDITION',
  compile: (by) => condition.compile(by),
  leaves: (value, found) => condition.leaves(value, found),
};

const parentheses = mapPart(
  sequence(['(', { inner }, ')']),
  ({ inner }) => inner,
  (inner) => ({ inner }),
);

/** An operand of `and` or `or`: a predicate or parentheses, after any number of `not`, which cancel in pairs. */
const negatableCondition: SyntaxPart<Condition> = {
  form: 'CONDITION',
  compile(by) {
    const many = by.place();
    const not = phrase('not').compile(by);
    const article = phrase('the?').compile(by);
    const read = choice<Condition>(by, [parentheses, predicate]);
    return () => {
      const first = by.next();
      let isDenied = false;
      by.many(many, () => {
        not();
        isDenied = !isDenied;
      });
      article();
      const inner = read();
      return isDenied ? { kind: 'not', term: inner, span: by.spanFrom(first) } : inner;
    };
  },
  leaves(value, found) {
    const isDenied = value.kind === 'not';
    if (isDenied) found.push({ words: 'not' });
    const inner = isDenied ? value.term : value;
    if ('term' in inner || 'terms' in inner) parentheses.leaves(inner, found);
    else predicate.leaves(inner, found);
  },
};

/** The syntax of one or more `part`s joined by `and` or `or`. A single one is returned unwrapped. */
function joinedBy(kind: 'and' | 'or', part: SyntaxPart<Condition>): SyntaxPart<Condition> {
  return mapPart(
    list(part, kind),
    (predicates, span) => {
      const [only] = predicates;
      return only !== undefined && predicates.length === 1
        ? only
        : { kind, terms: predicates, span: span() };
    },
    (value) => (value.kind === kind ? value.terms : [value]),
  );
}

export const condition: SyntaxPart<Condition> = {
  ...asSharedRule(joinedBy('or', asSharedRule(joinedBy('and', asSharedRule(negatableCondition))))),
  form: 'CONDITION',
};

/** The predicates of a condition in the order of the text. */
export function predicatesOf(condition: Condition): readonly Predicate[] {
  if ('terms' in condition) return condition.terms.flatMap(predicatesOf);
  return 'term' in condition ? predicatesOf(condition.term) : [condition];
}
