// Creates the reporters that the command's options select, and opens their outputs.

import type { Engine } from '../../system/engine-loader.ts';
import { openOutputStream } from '../../system/files/stream.ts';
import type { CommandHost, CommandOutput } from '../../system/host.ts';
import { defuseCiCommands } from '../../system/inert.ts';
import { textStylesFor } from '../paint.ts';
import { type ReporterName, type RunOptions, reporterNameOf } from '../run/options.ts';
import { createAnnotationReporter } from './annotations.ts';
import { FailureGroupingReporter } from './by-cause.ts';
import { createJsonReporter } from './json.ts';
import { JunitReporter } from './junit.ts';
import { createMarkdownReporter } from './markdown.ts';
import type { Reporter, CaseReporter } from './reporter.ts';
import { StartScreenReporter } from './start-screen.ts';
import { TapReporter } from './tap.ts';
import { TextReporter, type TextReporterOptions } from './text.ts';

/** A reporter, and a function that closes its output file. */
export interface ClosableReporter {
  readonly reporter: Reporter;
  readonly close: () => void;
}

/**
 * Opens the command's reporter. With `--output`, the report goes to that file, and a text report to
 * the terminal. Throws a `UsageError` if the file cannot be written.
 */
export function openReporter(
  options: RunOptions,
  engine: Engine,
  host: CommandHost,
  ...others: readonly Reporter[]
): ClosableReporter {
  const { output } = options;
  const reporter = reporterNameOf(options);
  const onOutput = (out: CommandOutput, name: ReporterName): Reporter => {
    if (name === 'markdown') return createMarkdownReporter(out, host);
    const made = createNamedReporter(out, name, engine, {
      ...options,
      codeChanged: host.codeChanged,
    });
    if (!(made instanceof TextReporter)) return made;
    const byCause = new FailureGroupingReporter(made);
    return host.isNpmStart === true ? new StartScreenReporter(out, byCause) : byCause;
  };
  if (output === undefined) {
    const all = combineWithAnnotations(host, onOutput(host.out, reporter), ...others);
    return { reporter: all, close: () => undefined };
  }
  const file = openOutputFile(output, '--output', host);
  const reporters = [onOutput(file.output, reporter), onOutput(host.out, 'text')];
  return { reporter: combineWithAnnotations(host, ...reporters, ...others), close: file.close };
}

/** Creates the reporter with the given name, writing to `out`. */
export function createNamedReporter(
  out: CommandOutput,
  name: Exclude<ReporterName, 'markdown'>,
  engine: Engine,
  {
    traceForm,
    coverage,
    verbose,
    codeChanged,
  }: Pick<TextReporterOptions, 'traceForm' | 'coverage' | 'verbose'> &
    Pick<CommandHost, 'codeChanged'> = {},
): Reporter {
  switch (name) {
    case 'text':
      return new TextReporter({
        out,
        style: textStylesFor(out),
        engine,
        traceForm,
        coverage,
        verbose,
      });
    case 'json':
      return createJsonReporter(out, codeChanged);
    default:
      return createCaseReporter(out, name);
  }
}

export function createCaseReporter(out: CommandOutput, name: 'junit' | 'tap'): CaseReporter {
  return name === 'junit' ? new JunitReporter(out) : new TapReporter(out);
}

/**
 * Opens a file as an `CommandOutput`. Text that a CI runner would obey as a command is made
 * harmless, because a job may print the file into its log. Throws a `UsageError` if the file cannot
 * be written.
 */
export function openOutputFile(
  typed: string,
  option: string,
  { folder }: CommandHost,
): { output: CommandOutput; close: () => void } {
  const file = openOutputStream(typed, option, folder);
  const ready = (): Promise<void> => Promise.resolve();
  const write = (text: string): void => file.write(defuseCiCommands(text));
  return { output: { write, ready, terminal: false, columns: 100, colours: 0 }, close: file.close };
}

/** Combines several reporters into one, and adds the reporter for GitHub Actions annotations. */
export function combineWithAnnotations(
  host: CommandHost,
  ...others: readonly Reporter[]
): Reporter {
  const reporters = [...others, createAnnotationReporter(host)];
  return {
    begin: (header) => reporters.forEach((reporter) => reporter.begin(header)),
    unreadable: (file, problem) =>
      reporters.forEach((reporter) => reporter.unreadable(file, problem)),
    diagnosed: (parsed, refusals) =>
      reporters.forEach((reporter) => reporter.diagnosed(parsed, refusals)),
    traced: (test, events) => reporters.forEach((reporter) => reporter.traced(test, events)),
    failing: (outcome) => reporters.forEach((reporter) => reporter.failing?.(outcome)),
    tested: (outcome) => reporters.forEach((reporter) => reporter.tested(outcome)),
    end: (summary) => reporters.forEach((reporter) => reporter.end(summary)),
  };
}
