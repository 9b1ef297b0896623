// The report of `replay`. Its text and JSON are those of one test, without a summary.

import { grouped, printable, raftName } from '../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  targetFlagsText,
  type TestTargetOptions,
} from '../../command-line/index.ts';
import type { Engine } from '../../engine/load.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { createTextReporter, type TextReportOptions } from '../shared/report/create.ts';
import { createJsonReporter } from '../shared/report/json.ts';
import { broadcastTo, openReportOutputs, type ReportOutputs } from '../shared/report/outputs.ts';
import type { Reporter, RunHeader, RunSummary, TestOutcome } from '../shared/report/reporter.ts';
import { printsText, reporterNameOf, type ReportOptions } from '../shared/common/run-options.ts';

type ReplayReportOptions = ReportOptions & TestTargetOptions & TextReportOptions;

export class ReplayReport {
  /** Takes the run's events and its failure for all formats. */
  readonly live: Pick<Reporter, 'traced' | 'failing'>;
  private readonly outputs: ReportOutputs;
  private readonly text: Reporter;
  private readonly json: Reporter;
  private readonly typed: ReplayReportOptions;
  private readonly host: CommandHost;
  private readonly raft: string;

  /** Begins the report. Throws a `UsageError` if its file cannot be written. */
  constructor(
    { seed, stage }: Pick<RunHeader, 'seed' | 'stage'>,
    typed: ReplayReportOptions,
    engine: Engine,
    host: CommandHost,
  ) {
    const { implementation, service } = engine;
    this.typed = typed;
    this.host = host;
    this.raft = raftName({ ...typed, stage, service }, implementation);
    this.outputs = openReportOutputs(typed, host);
    const { text, json, cases } = this.outputs;
    this.text = broadcastTo<Reporter>(text.map((out) => createTextReporter(out, engine, typed)));
    this.json = broadcastTo<Reporter>(json.map((out) => createJsonReporter(out)));
    const live = broadcastTo<Reporter>([this.json, this.text]);
    const header = { files: 1, seed, drawn: false, implementation, service };
    live.begin(header);
    cases.begin({ ...header, bug: typed.bug, stage });
    this.live = live;
  }

  /** `short` is the outcome for a reader, and `newId` the run's replay id, unless that was typed. */
  tested(outcome: TestOutcome, short: TestOutcome, newId: string | undefined): void {
    this.json.tested(outcome);
    this.outputs.cases.tested(outcome);
    this.text.tested(short);
    const hasFailed = outcome.result.failure !== undefined;
    if (hasFailed && this.typed.verbose !== true) return;
    const id = newId === undefined ? '' : ` Replay id, for bug reports: ${newId}`;
    for (const out of this.outputs.text)
      out.write(`${hasFailed ? '\n' : ''}Ran on ${printable(this.raft)}.${id}\n`);
  }

  /** Reports the scenario of `--save`. */
  saved(file: string, statements: number): void {
    const { typed, host, outputs } = this;
    for (const out of outputs.json) writeJson(out, { type: 'saved', file, statements });
    const lines = [
      `saved ${file}: ${grouped(statements)} statements; to run it, and to shrink it:`,
      ...['run', 'shrink'].map(
        (name) => `  ${commandName()} ${name} ${shellQuoted(file)}${targetFlagsText(typed)}`,
      ),
    ];
    // Nothing else may be printed among a document for a CI server.
    const isDocument = !printsText(typed) && reporterNameOf(typed) !== 'json';
    for (const out of isDocument ? [host.err] : outputs.text) out.write(`${lines.join('\n')}\n`);
  }

  end(summary: RunSummary): void {
    this.outputs.cases.end(summary);
    this.outputs[Symbol.dispose]();
  }
}
