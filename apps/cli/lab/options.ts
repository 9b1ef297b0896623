// The options of `whitewater lab`. `--help` loads this file, so it must import only types.

import type { ReportOptions } from '../common/run-options.ts';

export const COURSE_PARTS = ['A', 'B', 'C', 'D'] as const;
export type CoursePart = (typeof COURSE_PARTS)[number];

/** The supported Go versions. Keep them in step with adapters/go/goroutines/simgo/edits.go. */
export const SUPPORTED_GO_VERSIONS = ['1.25', '1.26', '1.27'];
export const SUPPORTED_GO_RANGE_TEXT = `${SUPPORTED_GO_VERSIONS[0]} to ${SUPPORTED_GO_VERSIONS[SUPPORTED_GO_VERSIONS.length - 1]}`;
/** Go 1.21 is the first that can download another Go. */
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
