// The options of `run` and `replay`.

import type { EngineOptions } from '../../system/engine-loader.ts';

/** Formats of a report. */
export const REPORTERS = ['text', 'json', 'junit', 'tap', 'markdown'] as const;
export type ReporterName = (typeof REPORTERS)[number];

/** Formats in which `fuzz` reports. */
export const FUZZ_REPORTERS = ['text', 'json', 'markdown'] as const;
export type FuzzReporterName = (typeof FUZZ_REPORTERS)[number];

/** The values of `--trace-form`. */
export const TRACE_FORMS = ['columns', 'lines'] as const;
export type TraceForm = (typeof TRACE_FORMS)[number];

export interface TraceOptions {
  /** Whether the report has every event. */
  readonly trace?: true | undefined;
  /** How events are printed. It implies `trace`. */
  readonly traceForm?: TraceForm | undefined;
  /** A file for all events, as JSON lines. */
  readonly traceOut?: string | undefined;
  /** The name of a request to follow. */
  readonly request?: string | undefined;
}

/** An inclusive range of integer seeds. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

export interface RunOptions extends TraceOptions, EngineOptions {
  readonly seed: string;
  /** Whether the seed came from `--seed random`, so that the report must name it. */
  readonly isDrawn?: boolean;
  /** Run each test with these seeds instead, until one fails. */
  readonly seeds?: SeedRange | undefined;
  /** Whether the files are those of the suite. */
  readonly isSuite?: true | undefined;
  /** The topics of the suite that were typed. */
  readonly topics?: readonly string[];
  /** The number of threads. The default is one per core for `suite`, and 1 for `run`. */
  readonly jobs?: number | undefined;
  readonly grep?: string | undefined;
  readonly bail?: true | undefined;
  readonly update?: true | undefined;
  readonly json?: true | undefined;
  readonly reporter?: ReporterName | undefined;
  /** Where the report goes; standard output if undefined. */
  readonly output?: string | undefined;
  /** The folder for the HTML overview and the viewers of failures. */
  readonly html?: string | undefined;
  /** List the rules as on, waived or off. */
  readonly coverage?: true | undefined;
  /** Print stacks, library logs, waivers and skips in full. */
  readonly verbose?: true | undefined;
  /** Fail a test on every warning, and look for more by leaving out lines. */
  readonly strict?: true | undefined;
  readonly checkDeterminism?: true | undefined;
  readonly watch?: true | undefined;
  /** Open the REPL at the first failure. No further tests run. */
  readonly replOnFailure?: true | undefined;
}
