// The options of `whitewater lab`. `--help` loads this file, so it must import nothing.

export const PARTS = ['A', 'B', 'C', 'D'] as const;
export type Part = (typeof PARTS)[number];

/** The supported Go versions. Keep them in step with adapters/go/goroutines/simgo/edits.go. */
export const GO_VERSIONS = ['1.25', '1.26', '1.27'];
export const GO_RANGE = `${GO_VERSIONS[0]} to ${GO_VERSIONS[GO_VERSIONS.length - 1]}`;
/** Go 1.21 is the first that can download another Go. */
export const GO_MINOR_MIN = 21;

/** The default number of random runs. */
export const DEFAULT_RUNS = 400;

export interface LabOptions {
  readonly part?: Part | undefined;
  readonly hint?: readonly string[] | undefined;
  readonly runs: number;
  readonly seed: string;
  readonly out?: string | undefined;
  readonly downloadGo?: boolean | undefined;
  readonly verbose?: boolean | undefined;
  readonly json?: boolean | undefined;
}
