// The interface for declaring a kind of predicate. A predicate is a condition without `and`, `or` and `not`.

import type { Reason } from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import type { Span } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import type { FieldsOf, SyntaxItems } from '../syntax/parts.ts';
import type { Wordings } from '../syntax/wording.ts';
import type { Quantifier, Truth } from './truth.ts';

/** For each kind of event, how often it had happened at each node when a wait began. */
export type EventCountBaseline = ReadonlyMap<string, readonly number[]>;

/** The context in which a predicate is evaluated. */
export interface EvaluationContext extends Quantifier {
  readonly scope: Scope;
  readonly marks: EventCountBaseline;
  /**
   * The result of a predicate about who has a role, such as `learners in {3}`, if no node has it.
   */
  readonly withoutNodes: Truth;
}

/** Why a predicate is true or false. */
export interface PredicateExplanation {
  readonly facts: readonly Reason[];
  /**
   * The cluster activity that the predicate depends on. The report also explains why that activity is
   * stalled.
   */
  readonly cause: 'replication' | 'elections' | null;
}

/**
 * The declaration of a kind of predicate, whose parsed fields are a `T`. `holds` can run after every event
 * and again for a report, so it must not affect the run.
 */
export interface PredicateKind<T> {
  /** Alternative wordings of the predicate. */
  readonly also?: Wordings;
  /** Static validation in addition to the checks of the individual operands. */
  check?(predicate: T & { readonly span: Span }, by: OperandChecker): void;
  /** Whether the predicate is true now. Undefined means unknown. */
  holds(predicate: T, question: EvaluationContext): Truth;
  /** Describes the current values that the predicate reads, for the "observed" part of a report. */
  observe(predicate: T, scope: Scope, marks: EventCountBaseline): readonly string[];
  /** Explains why the predicate evaluates to `value`. */
  explain(predicate: T, scope: Scope, value: boolean): PredicateExplanation;
}

/** Declares a kind of predicate. The types of its fields are inferred from `syntax`. */
export const predicate = <const S extends SyntaxItems>(
  kind: { readonly syntax: S } & PredicateKind<FieldsOf<S>>,
): typeof kind => kind;
