// Decides where a command's report goes, and in which formats. Every command that tests a Raft opens
// its outputs here, so `--json`, `--reporter` and `--output` mean the same in all of them.

import { openOutputStream } from '../../../system/files/stream.ts';
import type { CommandHost, CommandOutput } from '../../../system/common/host.ts';
import { defuseCiCommands } from '../../../system/common/inert.ts';
import {
  printsText,
  type ReporterName,
  reporterNameOf,
  type ReportOptions,
} from '../common/run-options.ts';
import { createAnnotationReporter } from './annotations.ts';
import { JunitReporter } from './junit.ts';
import { createMarkdownReporter } from './markdown.ts';
import type { CaseReporter } from './reporter.ts';
import { TapReporter } from './tap.ts';

/** The formats that are the same for every command. Text and JSON say what only that command knows. */
const CASE_REPORTERS: Partial<
  Record<ReporterName, (out: CommandOutput, host: CommandHost) => CaseReporter>
> = {
  junit: (out) => new JunitReporter(out),
  tap: (out) => new TapReporter(out),
  markdown: createMarkdownReporter,
};

/** Disposing of it closes the file of `--output`. */
export interface ReportOutputs extends Disposable {
  /** The outputs that get the command's text, and those that get its JSON lines. */
  readonly text: readonly CommandOutput[];
  readonly json: readonly CommandOutput[];
  /** Writes the report for a CI server, if one was asked for, and GitHub's annotations. */
  readonly cases: CaseReporter;
}

/**
 * With `--output`, the report goes to that file, and text to the terminal. Throws a `UsageError` if
 * the file cannot be written.
 */
export function openReportOutputs(options: ReportOptions, host: CommandHost): ReportOutputs {
  const name = reporterNameOf(options);
  const file =
    options.output === undefined ? undefined : openOutputFile(options.output, '--output', host);
  const out = file?.output ?? host.out;
  const document = CASE_REPORTERS[name]?.(out, host);
  return {
    text: [...(file && name === 'text' ? [out] : []), ...(printsText(options) ? [host.out] : [])],
    json: name === 'json' ? [out] : [],
    cases: broadcastTo<CaseReporter>([
      ...(document ? [document] : []),
      createAnnotationReporter(host),
    ]),
    [Symbol.dispose]: () => file?.close(),
  };
}

/** One reporter that passes each call on to all `reporters` that have the method, in order. */
export function broadcastTo<Receiver extends object>(
  reporters: readonly Partial<Receiver>[],
): Receiver {
  type Methods = Partial<Record<string | symbol, (...given: unknown[]) => void>>;
  return new Proxy({} as Receiver, {
    get:
      (_, method) =>
      (...given: unknown[]) => {
        for (const reporter of reporters) (reporter as Methods)[method]?.(...given);
      },
  });
}

/**
 * Opens a file as a `CommandOutput`. Text that a CI runner would obey as a command is made
 * harmless, because a job may print the file into its log. Throws a `UsageError` if the file cannot
 * be written.
 */
export function openOutputFile(
  typed: string,
  option: string,
  { folder }: CommandHost,
): { output: CommandOutput; close: () => void } {
  const file = openOutputStream(typed, option, folder);
  return { output: plainOutput((text) => file.write(defuseCiCommands(text))), close: file.close };
}

/** An output that is no terminal, and is always ready. */
export function plainOutput(write: CommandOutput['write']): CommandOutput {
  return { write, ready: () => Promise.resolve(), terminal: false, columns: 100, colours: 0 };
}
