// All there is to say about a kind of statement. Each has a file in `dsl/statements/`.

import type { Implementation, Requirement, World } from '../../sim/index.ts';
import type { Change } from '../run/actions/changes.ts';
import type { Problem } from '../run/results/result.ts';
import type { Run } from '../run/run.ts';
import type { Scope } from '../run/scope.ts';
import type { Effect, Probe } from '../warnings/effects/probe.ts';
import type { Operand } from './ast.ts';
import type { Span } from './diagnostics.ts';
import type { OperandChecker } from './operand-checker.ts';
import type { TestGrouper } from './test-case.ts';
import { type FieldsOf, type Items, type Part, sequence } from './parts.ts';
import type { Wordings } from './wordings/wording.ts';

/** Where statements belong in help, in its order. */
export const FAMILIES = [
  ...(['files and tests', 'time', 'conditions', 'clients', 'nodes', 'network'] as const),
  ...(['disks and clocks', 'membership', 'snapshots', 'transfer', 'read-only peers'] as const),
  ...(['recovery', 'random runs', 'showing'] as const),
];
export type Family = (typeof FAMILIES)[number];

/** The place of a statement. */
export interface Position {
  readonly span: Span;
  /** The name of the statement whose colon it follows; null for one that has a line of its own. */
  readonly after: string | null;
}

/** A kind of statement whose fields are a `T`. */
export interface StatementKind<T> {
  readonly family: Family;
  readonly syntax: Part<T>;
  /** One or two sentences. */
  readonly help: string;
  /** What can follow its plainest form, and what that changes. Without it, help lists all forms. */
  readonly options?: Readonly<Record<string, string>>;
  /** Lines that are legal without changes, inside a test of five nodes. */
  readonly example: string;
  /** Other ways to write it. Other names for its nodes, times and conditions need no entry here. */
  readonly also?: Wordings;
  /** Reports what can be wrong beyond what its parts check. */
  check?(fields: T, by: OperandChecker, at: Position): void;
  /** Carries it out. Returns why it could not. */
  act?(fields: T, run: Run): Problem | undefined | void;
  /**
   * For what the cluster answers later, in place of `act`: asks for it. Returns the number of the client that gets the
   * answer, so that `expect error` can wait for it.
   */
  ask?(fields: T, run: Run): number | Problem;
  /** What it is about to change, so that this can be undone when its field `duration` is over. */
  changes?(fields: T, run: Scope): readonly Change[];
  /** How a run shows that its fault took effect. A test gets a note if it never did. */
  readonly effect?: Effect<T> | undefined;
  /** How a run shows that it got another node or method than it names. Called just before it acts. */
  substitutes?(fields: T, run: Run): readonly Probe[];
  /** What an implementation must be able to do for it, or its adapter must report. */
  needs?(fields: T, about: Implementation, edition: World['edition']): readonly Requirement[];
  /** Nodes that it brings into the cluster. */
  brings?(fields: T): readonly Operand[];
  /** False if it lets time pass or changes the seed, so that it cannot run between two events. Default true. */
  readonly isBetweenEvents?: boolean;
  /** Whether it may stand above `cluster of`. It is then the first thing that its test does. */
  readonly isSetting?: boolean;
  /** Whether it draws at random even without a range or a share. */
  readonly isRandom?: boolean;
  /** In place of `act`, for lines that begin or describe a test, and so cannot be in a block. */
  describe?(fields: T, tests: TestGrouper, span: Span): void;
}

type FaultFamily = 'nodes' | 'network' | 'disks and clocks' | 'snapshots' | 'random runs';

/** Every statement of a family with faults must declare its effect. */
type Declared =
  { readonly family: Exclude<Family, FaultFamily> } | { readonly effect: NonNullable<unknown> };

/** Describes a kind of statement. The types of its fields follow from `syntax`. */
export const statement = <const S extends Items>(
  kind: { readonly syntax: S } & Omit<StatementKind<FieldsOf<S>>, 'syntax'> & Declared,
): StatementKind<FieldsOf<S>> => ({ ...kind, syntax: sequence(kind.syntax) });
