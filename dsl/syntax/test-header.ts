// What the lines above a `cluster of` say about its test.

import type { Definition, Operand, Statement, ClusterAction } from './ast.ts';
import type { Span, ReportDiagnostic } from './diagnostics.ts';
import type { EvidenceKind, Stage, EditionName } from '../../sim/index.ts';
import type { TestTemplate, Need, Loop } from './test-case.ts';

/** Collects the header lines above a `cluster of`, such as `test`, `seed` and `for`. */
export class TestHeader {
  name: string | null = null;
  source: string | undefined;
  seed: Operand | null = null;
  readonly loops: Loop[] = [];
  convergence = true;
  expectedViolation: TestTemplate['expectedViolation'] = null;
  readonly needs: Need[] = [];
  failOn: EvidenceKind | undefined;
  readonly waive: string[] = [];
  stage: Stage | undefined;
  /** Statements such as `no host help`, with which the test begins. */
  readonly settings: Statement[] = [];
  /** The spans of header lines such as `test` and `seed`, by keyword, to report duplicate or misplaced ones. */
  readonly lines = new Map<string, Span>();
  /** The definitions that this header declares or imports, in order. */
  readonly definitions: Definition[] = [];
  /** The lower-case names that this header defines, to detect duplicates. */
  readonly defined = new Set<string>();
}

/** The tests of a file while it is being read, as a header line such as `seed` sees them. */
export interface TestsInProgress {
  /** The header of the next test. */
  readonly header: TestHeader;
  /** The file, and the definitions that each `use` line imports, by the path as written. */
  readonly source: {
    readonly path: string;
    readonly imports: ReadonlyMap<string, readonly Definition[]>;
  };
  readonly accept: ReportDiagnostic;
  /** The last `edition` line so far. */
  edition: EditionName | undefined;
  /** Records a header line. Reports an error and returns false if the test already has such a line. */
  isFirst(word: string, span: Span): boolean;
  /** Starts a new test at `cluster of`, with the header lines collected so far. */
  begin(cluster: ClusterAction, span: Span): void;
}
