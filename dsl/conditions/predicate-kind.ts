// All there is to say about a kind of predicate: what the words `and`, `or` and `not` join in a condition.

import type { Reason } from '../../sim/index.ts';
import type { Scope } from '../run/scope.ts';
import type { Span } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import type { FieldsOf, Items } from '../syntax/parts.ts';
import type { Wordings } from '../syntax/wordings/wording.ts';
import type { Quantifier, Truth } from './truth.ts';

/** For each kind of event, how often it had happened at each node when a wait began. */
export type EventMarks = ReadonlyMap<string, readonly number[]>;

export interface Question extends Quantifier {
  readonly scope: Scope;
  readonly marks: EventMarks;
  /** The result of a predicate about who has a role, such as `leader in {0 1}`, if no node has it. */
  readonly withoutNodes: Truth;
  /** The same for a predicate about the values of those nodes, such as `leader.term > 1`. */
  readonly withoutValues: Truth;
}

/** Why a predicate is true or false. */
export interface Explanation {
  readonly facts: readonly Reason[];
  /** What it depends on besides the nodes it names: replication, elections, or neither. */
  readonly cause: 'replication' | 'elections' | null;
}

/** A kind of predicate whose fields are a `T`. */
export interface PredicateKind<T> {
  /** Other ways to write it. */
  readonly also?: Wordings;
  /** Reports what can be wrong beyond what its parts check. */
  check?(predicate: T & { readonly span: Span }, by: OperandChecker): void;
  /** Whether it is true now. */
  holds(predicate: T, question: Question): Truth;
  /** The present values of what it names, in sentences. */
  observe(predicate: T, scope: Scope, marks: EventMarks): readonly string[];
  /** Explains why it has a value. */
  explain(predicate: T, scope: Scope, value: boolean): Explanation;
}

/** Describes a kind of predicate. The types of its fields follow from `syntax`. */
export const predicate = <const S extends Items>(
  kind: { readonly syntax: S } & PredicateKind<FieldsOf<S>>,
): typeof kind => kind;
