// The options of `run` and `replay`.

import type { EngineOptions } from '../../../system/runs/engine.ts';

/** The values of `--reporter`. */
export const REPORTER_NAMES = ['text', 'json', 'junit', 'tap', 'markdown'] as const;
export type ReporterName = (typeof REPORTER_NAMES)[number];

/** The options with which every command that tests a Raft chooses its report. */
export interface ReportOptions {
  readonly json?: boolean | undefined;
  readonly reporter?: ReporterName | undefined;
  /** Where the report goes; standard output if undefined. */
  readonly output?: string | undefined;
}

export function reporterNameOf({ json, reporter }: ReportOptions): ReporterName {
  return reporter ?? (json ? 'json' : 'text');
}

/** Whether standard output gets text, so that other lines for the reader may go there too. */
export function printsText(options: ReportOptions): boolean {
  return reporterNameOf(options) === 'text' || options.output !== undefined;
}

/** The values of `--trace-form`. */
export const TRACE_FORMS = ['columns', 'lines'] as const;
export type TraceForm = (typeof TRACE_FORMS)[number];

export interface TraceOptions {
  /** `--trace`: whether the report prints every event of a run. */
  readonly trace?: true | undefined;
  /** `--trace-form`: how trace events are printed. Giving it implies `--trace`. */
  readonly traceForm?: TraceForm | undefined;
  /** `--trace-out`: the file that gets all trace events, as JSON lines. */
  readonly traceOut?: string | undefined;
  /** `--request`: the name of a client request, such as `c1.3`, whose steps the report shows. */
  readonly request?: string | undefined;
}

/** An inclusive range of integer seeds. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

export interface RunOptions extends TraceOptions, EngineOptions, ReportOptions {
  readonly seed: string;
  /** Whether the seed came from `--seed random`, so that the report must name it. */
  readonly isDrawn?: boolean;
  /**
   * `--seeds`: run each test with every seed of this range instead of `seed`, until a seed fails.
   */
  readonly seeds?: SeedRange | undefined;
  /** Whether the files are those of the suite. */
  readonly isSuite?: true | undefined;
  /** The suite's topics that were named on the command line. */
  readonly topics?: readonly string[];
  /** The number of threads. The default is one per core for `suite`, and 1 for `run`. */
  readonly jobs?: number | undefined;
  readonly grep?: string | undefined;
  readonly bail?: true | undefined;
  readonly update?: true | undefined;
  /** The folder for the HTML overview and the viewers of failures. */
  readonly html?: string | undefined;
  /** `--coverage`: list each rule as checked, waived or off. */
  readonly coverage?: true | undefined;
  /** Print stacks, library logs, waivers and skips in full. */
  readonly verbose?: true | undefined;
  /**
   * `--strict`: fail a test on every warning about its lines, and rerun it with lines left out to
   * find lines that have no effect.
   */
  readonly strict?: true | undefined;
  readonly checkDeterminism?: true | undefined;
  readonly watch?: true | undefined;
  /** Open the REPL at the first failure. No further tests run. */
  readonly replOnFailure?: true | undefined;
}
