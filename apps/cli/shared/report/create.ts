// Creates the reporters of the commands that report tests.

import type { Engine } from '../../../engine/load.ts';
import type { CommandHost, CommandOutput } from '../../../system/common/host.ts';
import { textStylesFor } from '../common/paint.ts';
import type { ReportOptions } from '../common/run-options.ts';
import { FailureGroupingReporter } from './by-cause.ts';
import { createJsonReporter } from './json.ts';
import { broadcastTo, openReportOutputs } from './outputs.ts';
import type { Reporter } from './reporter.ts';
import { StartScreenReporter } from './start-screen.ts';
import { TextReporter, type TextReporterOptions } from './text.ts';

export type TextReportOptions = Pick<TextReporterOptions, 'traceForm' | 'coverage' | 'verbose'>;

/** A reporter, and a function that closes its output file. */
export interface ClosableReporter {
  readonly reporter: Reporter;
  readonly close: () => void;
}

/** Opens the report of `run`, `suite` or `check`. Throws a `UsageError` if its file cannot be written. */
export function openReporter(
  options: ReportOptions & TextReportOptions,
  engine: Engine,
  host: CommandHost,
  ...others: readonly Reporter[]
): ClosableReporter {
  const { text, json, cases, [Symbol.dispose]: close } = openReportOutputs(options, host);
  const asText = (out: CommandOutput): Reporter => {
    const byCause = new FailureGroupingReporter(createTextReporter(out, engine, options));
    return host.isNpmStart === true ? new StartScreenReporter(out, byCause) : byCause;
  };
  const asJson = (out: CommandOutput): Reporter => createJsonReporter(out, host.codeChanged);
  return {
    reporter: broadcastTo<Reporter>([...json.map(asJson), cases, ...text.map(asText), ...others]),
    close,
  };
}

export function createTextReporter(
  out: CommandOutput,
  engine: Engine,
  { traceForm, coverage, verbose }: TextReportOptions = {},
): TextReporter {
  return new TextReporter({ out, style: textStylesFor(out), engine, traceForm, coverage, verbose });
}
