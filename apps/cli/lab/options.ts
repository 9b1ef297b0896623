// The options of `whitewater lab`. `--help` loads this file, so it must import only types.

import type { ReportOptions } from '../shared/common/run-options.ts';

export const COURSE_PARTS = ['A', 'B', 'C', 'D'] as const;
export type CoursePart = (typeof COURSE_PARTS)[number];

/** The Go that builds a student's Raft. Keep it in step with adapters/go/goroutines/simgo/edits.go. */
export const SUPPORTED_GO_MINOR = 27;
/** A course may prescribe an old Go, and 1.21 is the first that can download another. */
export const MIN_INSTALLED_GO_MINOR = 21;

/** The default number of random runs. */
export const DEFAULT_LAB_RUNS = 400;

export interface LabOptions extends ReportOptions {
  readonly part?: CoursePart | undefined;
  readonly hint?: readonly string[] | undefined;
  readonly runs: number;
  readonly seed: string;
  readonly out?: string | undefined;
  readonly downloadGo?: boolean | undefined;
  readonly verbose?: boolean | undefined;
}
