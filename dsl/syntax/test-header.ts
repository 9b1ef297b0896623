// What the lines above a `cluster of` say about its test.

import type { Definition, Operand, Statement } from './ast.ts';
import type { Span } from './diagnostics.ts';
import type { EvidenceKind, Stage } from '../../sim/index.ts';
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
