// The interface with which the files in `dsl/statements/` declare a statement's syntax, help and behaviour.

import type { Implementation, Requirement, ExcludableFault } from '../../sim/index.ts';
import type { UndoRecord } from '../context/undo-record.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import type { Scope } from '../scope/scope.ts';
import type { Effect, Probe } from '../probes/probe.ts';
import type { Operand } from '../syntax/ast.ts';
import type { Span } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { type FieldsOf, type SyntaxItems, type SyntaxPart, sequence } from '../syntax/parts.ts';
import type { Wordings } from '../syntax/wording.ts';
import type { TestsInProgress } from '../syntax/test-header.ts';

/** The categories of statements, in the order in which help lists them. */
export const STATEMENT_FAMILIES = [
  'files and tests',
  'time',
  'conditions',
  'clients',
  'nodes',
  'network',
  'disks and clocks',
  'membership',
  'snapshots',
  'transfer',
  'read-only peers',
  'recovery',
  'random runs',
  'showing',
] as const;
export type Family = (typeof STATEMENT_FAMILIES)[number];

/** Where a statement stands in the source. */
export interface StatementPosition {
  readonly span: Span;
  /** The kind of the statement before the colon, such as `when` in `when …: crash 0`. Otherwise null. */
  readonly after: string | null;
}

/**
 * The declaration of a kind of statement, whose parsed fields are a `T`.
 *
 * A kind has at most one of `describe`, `act` and `ask`. `describe` marks a header line, which takes effect
 * during parsing and never runs. One declaration serves all runs, so it must keep no state of its own.
 */
export interface StatementKind<T> {
  readonly family: Family;
  readonly syntax: SyntaxPart<T>;
  /** The description in help: one or two sentences. */
  readonly help: string;
  /** Help for each optional clause, such as `for N`. If absent, help lists the statement's forms instead. */
  readonly options?: Readonly<Record<string, string>>;
  /** An example for help, which must be valid in a test with five nodes. */
  readonly example: string;
  /** Alternative wordings of the statement. Those of nodes, times and conditions work without an entry here. */
  readonly also?: Wordings;
  /** Static validation in addition to the checks of the individual operands. */
  check?(fields: T, by: OperandChecker, at: StatementPosition): void;
  /** Executes the statement. Returns a problem if that was not possible. */
  act?(fields: T, run: Run): Problem | undefined | void;
  /**
   * Replaces `act` for a request that the cluster answers later, such as a membership change. Sends the
   * request, and returns the id of the client that gets the answer, so that `expect error` can wait for it.
   */
  ask?(fields: T, run: Run): number | Problem;
  /** The state that the statement is about to change, so that `for N` can restore it afterwards. */
  changes?(fields: T, run: Scope): readonly UndoRecord[];
  /** How to detect that the statement's fault took effect. The test gets a note if it never did. */
  readonly effect?: Effect<T> | undefined;
  /** The statement's faults that a library's fault model may exclude. */
  readonly injects?: readonly ExcludableFault[];
  /** Whether the fault waits for an event, a message or a tick. The test fails if it never strikes. */
  strikesOnce?(fields: T): boolean;
  /** Probes that detect if another node or read method than the named one is used. Called just before `act`. */
  substitutes?(fields: T, run: Run): readonly Probe[];
  /** The capabilities and reports that the statement requires of the implementation. */
  needs?(fields: T, about: Implementation): readonly Requirement[];
  /** The nodes that the statement adds to the cluster. */
  brings?(fields: T): readonly Operand[];
  /**
   * Whether the statement may run between two events of a tick, as after `when …:`. Defaults to true.
   * Statements that advance time or change the seed must set it to false.
   */
  readonly isBetweenEvents?: boolean;
  /** Whether the statement may stand above `cluster of`, in which case it runs at the start of the test. */
  readonly isSetting?: boolean;
  /** Whether the statement makes random draws even if it has no range or percentage. */
  readonly isRandom?: boolean;
  /** Replaces `act` for header lines such as `test` or `seed`. Runs during parsing, and never inside a block. */
  describe?(fields: T, tests: TestsInProgress, span: Span): void;
}

type FamilyWithFaults = 'nodes' | 'network' | 'disks and clocks' | 'snapshots' | 'random runs';

/** Makes the compiler require an `effect` of each statement in a category that has faults. */
type EffectRequiredForFaults =
  | { readonly family: Exclude<Family, FamilyWithFaults> }
  | { readonly effect: NonNullable<unknown> };

/** Declares a kind of statement. The types of its fields are inferred from `syntax`. */
export const statement = <const S extends SyntaxItems>(
  kind: { readonly syntax: S } & Omit<StatementKind<FieldsOf<S>>, 'syntax'> &
    EffectRequiredForFaults,
): StatementKind<FieldsOf<S>> => ({ ...kind, syntax: sequence(kind.syntax) });
