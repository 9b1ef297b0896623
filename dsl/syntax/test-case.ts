// A test as the parser delivers it: its header, its statements and the values of its variables.

import type { ClusterAction, Definition, Name, Operand, Statement } from './ast.ts';
import type { Diagnostic, Span } from './diagnostics.ts';
import type { EditionName, FindingPattern, Strictness } from '../../sim/index.ts';
import type { Limits } from './limits.ts';

/** Values of variables by name, without the `$`. */
export type Variables = ReadonlyMap<string, Operand>;

/** A test as written, with its header and body, before its `for` lines are expanded. */
export interface TestTemplate extends Strictness {
  /** The index of this template in its file, from 0. */
  readonly number: number;
  /** The name from the `test` line, or null without one. */
  readonly name: string | null;
  /** The line number of the `test` line, or else of `cluster of`. */
  readonly line: number;
  /** The value of its `seed` line; null when it has none. */
  readonly seed: Operand | null;
  /** The edition from the nearest `edition` line above the test, or else the one passed to `parseFile`. */
  readonly edition?: EditionName | undefined;
  /** The edition in which the file says that the test was written or saved. Only the migration reads it. */
  readonly writtenIn?: EditionName | undefined;
  readonly loops: readonly Loop[];
  readonly cluster: ClusterAction;
  readonly clusterSpan: Span;
  /** The body of the test. */
  readonly statements: readonly Statement[];
  readonly convergence: boolean;
  /** Whether the test is a recorded run (`plan`), in which a statement that matches no node is skipped. */
  readonly plan: boolean;
  /** The property of `expect violation of`, as written. */
  readonly expectedViolation: { readonly name: string; readonly span: Span } | null;
  /** What the test's `needs` lines require of the implementation. */
  readonly needs: readonly Need[];
  /** The citation from the `source` line, such as "paper 5.4.2". */
  readonly source?: string | undefined;
}

/** The name in a `needs` line. A setting is an option of Raft, or one of a library's own. */
export interface Need extends Name {
  readonly kind: 'capability' | 'setting' | 'service' | 'invariant';
}

/**
 * A runnable test: a template with one combination of `for` values. The tests of one template share their
 * statements, so those are never modified, and operands are resolved against `variables` at run time.
 */
export interface TestCase extends Omit<TestTemplate, 'number' | 'loops'> {
  readonly file: string;
  /** Its name, or `test at line N`, followed by its `for` values in brackets. */
  readonly name: string;
  /** The index of this test in its file after `for` lines are expanded, from 0. */
  readonly index: number;
  readonly variables: Variables;
  /** @internal With `for` lines: the `variables` of all the tests that they make, this one's included. */
  readonly combinations?: readonly Variables[];
  /** Looks up a definition that is visible in this test. */
  readonly define: (name: string) => Definition | undefined;
  /** The text of this file and of each imported file, by path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly limits: Limits;
  /** The warnings about the test's ambiguous lines. They fail a run with `--strict`. */
  readonly ambiguities?: readonly Diagnostic[] | undefined;
  /** @internal Its `for` lines whose variable no line uses, and the nearest `define` lines that nothing calls. */
  readonly unusedLines?: readonly Statement[];
  /** @internal Set for a saved failure. If that has no `stage` line, it was found without `--stage`. */
  readonly isSaved?: true;
  /** @internal The line of an earlier test of this file that has the same name. */
  readonly namesakeLine?: number;
  /** Set if the test runs in `whitewater suite`. `knownLines` are failures that a list of known bugs accepts. */
  readonly suite?: { readonly knownLines: readonly FindingPattern[] } | undefined;
}

/** A `for` line. */
export interface Loop {
  readonly variable: string;
  readonly values: readonly Operand[];
  readonly span: Span;
}
