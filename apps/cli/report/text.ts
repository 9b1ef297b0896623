// The report for people: a line per test as it ends, what went wrong below it, and a summary.

import { randomActivityLine, type TestResult } from '../../../dsl/index.ts';
import {
  type Implementation,
  nameOf,
  PROPERTIES,
  requestName,
  type RequestPath,
  type TraceEvent,
  uncheckedProperties,
  withStageName,
} from '../../../sim/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { EXIT } from '../../system/exit.ts';
import { lineWidth, type Output, sentenceWidth } from '../../system/host.ts';
import {
  counted,
  fitDiagnostic,
  wrappedWithHangingIndent,
  indented,
  renderPath,
  type Style,
  type TraceStart,
  printable,
  raftName,
  EventStream,
  TraceDiagram,
  renderRuleCoverage,
  ruleNotes,
} from '../../../sim/view/index.ts';
import type { TraceForm } from '../run/options.ts';
import {
  accountLines,
  briefAccountLines,
  exemptionLines,
  isMissedAim,
  isWholeTest,
  lastingGaps,
  nextStepLine,
} from './account.ts';
import { wrappedLine } from './known-lines.ts';
import { causeLines } from './cause-lines.ts';
import { commonCauseLines } from './common-cause.ts';
import {
  renderBrief,
  renderFailure,
  renderInconclusive,
  renderRepeats,
  reportLook,
} from './failure.ts';
import { isUndecided } from './inconclusive.ts';
import {
  acceptedText,
  type Diagnosed,
  isAccepted,
  type Reporter,
  type RunHeader,
  runKeyOf,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';
import { isShippedListNote } from './option-notes.ts';
import { sweepLines } from './shrunk.ts';
import { suiteLines } from './suite.ts';
import { summaryLines } from './summary-line.ts';
import { testLines } from './test-line.ts';
import { warningLines } from './warnings.ts';
import { stageLines } from './suggested-stage.ts';

/** What `createTextReporter` needs. */
export interface TextReporterOptions {
  readonly out: Output;
  readonly style: Style;
  readonly engine: Engine;
  /** How traces are drawn; what fits best without it. */
  readonly traceForm?: TraceForm | undefined;
  /** Whether the summary lists the rules. */
  readonly coverage?: boolean | undefined;
  /** Whether stacks, library logs, waivers and skips take more than a line each. */
  readonly verbose?: boolean | undefined;
}

const LATER_FAILURES =
  'One bug often breaks several rules, so fix the failure above before those below. --verbose has their whole reports.';

/** The notes that only `--verbose` shows, because they do not lead to a bug. */
const BOOKKEEPING = /^(?:this run has these settings and host behaviours|the run is saved as)/;

/** The note that the summary gives once for all tests. */
const LOOSE_MATCH = /^only the signature matched/;

/** More unchecked properties than this are only counted. */
const UNCHECKED_NAMED = 5;

/** The report for people. */
export class TextReporter implements Reporter {
  private readonly options: TextReporterOptions;
  private readonly failed: TestOutcome[] = [];
  private readonly skipped: TestResult[] = [];
  private implementation: Implementation | undefined;
  private tests = 0;
  /** Whether the last line is empty. */
  private spaced = false;
  /** Whether the last line is a report's, so that all but its cause follows after an empty line. */
  private endsInReport = false;
  private matchedLoosely = 0;
  private hasLater = false;
  /** How often something was printed. */
  private printed = 0;
  /** For each failure that was reported before its search: `printed` at that time. */
  private readonly unexplained = new Map<string, number>();
  private seed = '';
  private raft = '';
  /** The test whose trace is being drawn, and how. */
  private drawn: TraceStart | undefined;
  private drawing: TraceDrawing | undefined;

  constructor(options: TextReporterOptions) {
    this.options = options;
  }

  begin(header: RunHeader): void {
    this.seed = printable(header.seed);
    this.raft = printable(raftName({ bug: header.bug }, header.implementation));
    this.implementation = header.implementation;
    if (header.implementation !== undefined) {
      const unchecked = uncheckedProperties(header.implementation).map(({ name }) => name);
      const names =
        unchecked.length > UNCHECKED_NAMED
          ? `${unchecked.length} of ${PROPERTIES.length} properties`
          : unchecked.join(', ');
      const rest =
        unchecked.length === 0 || this.options.verbose !== true ? '' : `; not checked: ${names}`;
      const what = `tests ${printable(raftName(header, header.implementation))}${rest}`;
      this.print(wrappedWithHangingIndent(what, this.width));
    }
    if (header.drawn)
      this.print(wrappedWithHangingIndent(`seed ${this.seed}, drawn for this run`, this.width));
  }

  unreadable(_file: string, problem: string): void {
    const { bad } = this.options.style;
    const lines = wrappedWithHangingIndent(`error: ${printable(problem)}`, this.width);
    this.print(lines.map((line) => line.replace(/^error:/, bad)));
  }

  diagnosed(parsed: Diagnosed, refusals: readonly string[]): void {
    this.print(diagnosticLines(parsed, refusals, { ...this.options, width: this.width }));
  }

  traced(start: TraceStart, events: readonly TraceEvent[]): void {
    const { style, out, traceForm } = this.options;
    if (start !== this.drawn) {
      this.drawn = start;
      this.drawing = traceDrawing(start, traceForm, out, style);
      this.print(
        wrappedWithHangingIndent(
          `trace of ${printable(start.file)}  ${printable(start.test)}`,
          this.width,
        ),
      );
    }
    this.print(this.drawing?.take(events) ?? []);
  }

  /** The whole report has the findings of the search in their places, so it waits for them. */
  failing(outcome: TestOutcome): void {
    if (this.options.verbose === true) return;
    this.report(outcome);
    this.unexplained.set(runKeyOf(outcome), this.printed);
  }

  tested(outcome: TestOutcome): void {
    const { style, out, verbose = false } = this.options;
    const { result, replay } = outcome;
    const printedAt = this.unexplained.get(runKeyOf(outcome));
    this.unexplained.delete(runKeyOf(outcome));
    // Skipped tests are listed at the end, by their reasons.
    if (result.skipped !== undefined) this.skipped.push(result);
    const isReported = printedAt !== undefined || (!result.skipped && this.report(outcome));
    this.tests += 1;
    if (!verbose && result.notes.some((note) => LOOSE_MATCH.test(note))) this.matchedLoosely += 1;
    if (!isReported) return;
    if (!isAccepted(outcome)) this.failed.push(outcome);
    const look = reportLook(out, style);
    const found = verbose || !result.failure ? [] : causeLines(result.failure, replay, look);
    if (found.length > 0) {
      const isApart = printedAt !== undefined && printedAt !== this.printed;
      const place = printable(`${result.file}:${result.line}  ${result.test}`);
      if (isApart)
        this.print([...(this.spaced ? [] : ['']), ...wrappedWithHangingIndent(place, this.width)]);
      this.endsInReport = false;
      this.print(found);
      this.endsInReport = true;
    }
    this.print(indented(sweepLines(outcome, this.width - 2)));
  }

  /** Failures like one that has been reported. They are only counted, and named in the summary. */
  repeated(first: TestOutcome, sameCause: readonly TestOutcome[]): void {
    const { style, out } = this.options;
    this.tests += sameCause.length;
    const at = this.failed.findIndex((one) => runKeyOf(one) === runKeyOf(first));
    if (at >= 0) this.failed[at] = { ...first, sameCause };
    const lines = renderRepeats({ ...first, sameCause }, reportLook(out, style));
    this.print([...(this.spaced ? [] : ['']), ...lines, '']);
  }

  /** Prints a test's line or its report. Returns whether it was the report of a failure. */
  private report(outcome: TestOutcome): boolean {
    const { style, out, verbose = false } = this.options;
    const isFirst = this.tests === 0;
    const look = { ...reportLook(out, style), detail: verbose ? 'all' : 'brief' } as const;
    this.print(this.drawing?.flush() ?? []);
    const isTraced = this.drawing !== undefined;
    this.drawing = undefined;
    if (isUndecided(outcome)) {
      const lines = renderInconclusive(outcome, look);
      this.print([...(this.spaced || isFirst ? [] : ['']), ...lines, '']);
      return false;
    }
    const columns = sentenceWidth(out);
    const details = outputLines(outcome.result, this.width - 4);
    const random = randomLineOf(outcome);
    if (random !== undefined) details.push(...wrappedWithHangingIndent(random, columns - 4));
    for (const note of outcome.result.notes) {
      if (!verbose && (BOOKKEEPING.test(note) || LOOSE_MATCH.test(note))) continue;
      details.push(
        ...wrappedWithHangingIndent(`note: ${printable(note)}`, columns - 4).map(style.remark),
      );
    }
    for (const note of ruleNotesOf(outcome, this.implementation, verbose))
      details.push(...wrappedWithHangingIndent(printable(note), columns - 4).map(style.remark));
    if (outcome.path !== undefined) details.push(...requestLines(outcome.path, columns - 6, style));
    const isKnown = isAccepted(outcome);
    const known = isKnown
      ? [acceptedText(outcome)]
      : ((verbose || outcome.result.failure ? outcome.known?.reasons : undefined) ?? []).map(
          (reason) => `went on past a known bug: ${reason}`,
        );
    details.push(
      ...known.flatMap((text) => wrappedWithHangingIndent(printable(text), columns - 4)),
    );
    const report = isKnown && !isTraced ? [] : renderFailure(outcome, look, details);
    if (report.length > 0) {
      this.print([...(this.spaced || isFirst ? [] : ['']), ...report]);
      this.endsInReport = true;
    } else if (outcome.suite === undefined || isTraced || outcome.path !== undefined) {
      // The summary of the suite counts the others.
      this.print([...testLines(outcome, style, this.width), ...indented(details, '    ')]);
    }
    return report.length > 0;
  }

  /** A new kind of failure after a server's first, in a few lines. */
  later(outcome: TestOutcome): void {
    const { style, out, verbose = false } = this.options;
    if (verbose) return this.tested(outcome);
    if (!this.hasLater)
      this.print([...wrappedWithHangingIndent(LATER_FAILURES, sentenceWidth(out)), '']);
    this.hasLater = true;
    this.print([...renderBrief(outcome, reportLook(out, style)), '']);
  }

  end(summary: RunSummary): void {
    // The command was mistaken, which its error explains.
    if (this.tests + summary.badFiles === 0 && summary.status === EXIT.usage) return;
    const { style, verbose = false } = this.options;
    const lines: string[] = this.spaced ? [] : [''];
    const { suite, rules } = summary;
    if (this.options.coverage === true && rules !== undefined)
      lines.push(...renderRuleCoverage(rules, { width: this.width, style }), '');
    if (suite === undefined || verbose) lines.push(...this.skipLines());
    // Skipped tests have a list of their own, and so have the suite's missed aims.
    const gaps = lastingGaps(summary.gaps).filter(
      (gap) => !isWholeTest(gap) && (suite === undefined || !isMissedAim(gap)),
    );
    const listed = summary.commonCause?.rule && summary.optionNotes?.find(isShippedListNote);
    const optionNotes = [
      ...(summary.optionNotes ?? []).filter((note) => note !== listed),
      ...(this.matchedLoosely === 0
        ? []
        : [
            `${counted(this.matchedLoosely, 'test')} matched only the signature of a known bug, which can be another bug (--verbose says which)`,
          ]),
    ];
    const told = { ...summary, gaps, optionNotes, nextStep: undefined };
    const account = verbose
      ? [...exemptionLines(summary), ...accountLines(told)]
      : briefAccountLines(told);
    if (account.length > 0)
      lines.push(...account.flatMap((line) => wrappedLine(line, this.width)), '');
    if (suite !== undefined) lines.push(...suiteLines(suite, style, this.width, verbose));
    else if (this.failed.length > 0 && this.tests > 1) {
      const names = this.failed.map(({ result: { file, line, test }, sameCause }) => {
        const more = sameCause === undefined ? '' : `, and ${sameCause.length} more like it`;
        return printable(`  ${file}:${line}  ${test}${more}`);
      });
      lines.push(
        'did not pass:',
        ...names.flatMap((name) => wrappedWithHangingIndent(name, this.width)),
        '',
      );
    }
    lines.push(...warningLines(summary.ruleWarnings, style, this.width));
    if (summary.commonCause !== undefined)
      lines.push(...commonCauseLines(summary.commonCause, style, this.width, listed), '');
    for (const file of summary.updated) {
      lines.push(
        ...wrappedWithHangingIndent(`rewrote the golden lines of ${printable(file)}`, this.width),
      );
    }
    lines.push(...stageLines(summary.suggestedStage, style, this.width));
    if (summary.nextStep !== undefined)
      lines.push(...wrappedWithHangingIndent(nextStepLine(summary.nextStep), this.width));
    lines.push(
      ...summaryLines(
        summary,
        { seed: this.seed, raft: withStageName(this.raft, summary.stage) },
        style,
        this.width,
      ),
    );
    this.print(lines);
  }

  /** Why tests were skipped: the most frequent reason first, each with its places. */
  private skipLines(): string[] {
    if (this.skipped.length === 0) return [];
    const places = new Map<string, string[]>();
    for (const { file, skipped } of this.skipped) {
      const { reason = '', line = 1 } = skipped ?? {};
      places.set(reason, [...(places.get(reason) ?? []), `${file}:${line}`]);
    }
    const reasons = [...places].sort(([, one], [, other]) => other.length - one.length);
    const name = this.implementation === undefined ? '' : `: ${nameOf(this.implementation)}`;
    if (this.options.verbose !== true) {
      const [[reason, all]] = reasons;
      const what = this.skipped.length === 1 ? all.join() : counted(all.length, 'test');
      const rest = this.skipped.length - all.length;
      const more = rest === 0 ? '' : `, and ${rest} more for other reasons`;
      const hint = this.skipped.length === 1 ? '' : ' (--verbose lists them)';
      return wrappedWithHangingIndent(
        printable(`skipped ${what}, because ${reason}${more}${hint}`),
        this.width,
      );
    }
    return [
      `skipped${printable(name)}:`,
      ...reasons.flatMap(([reason, all]) => {
        const text = `${all.length} × ${reason}: ${all.join(', ')}`;
        return indented(wrappedWithHangingIndent(printable(text), this.width - 2));
      }),
      '',
    ];
  }

  /** Letters that a line may have. */
  private get width(): number {
    return lineWidth(this.options.out);
  }

  private print(lines: readonly string[]): void {
    if (lines.length === 0) return;
    const space = this.endsInReport && lines[0] !== '' ? '\n' : '';
    this.options.out.write(`${space}${lines.join('\n')}\n`);
    this.endsInReport = false;
    this.spaced = lines.at(-1) === '';
    this.printed += 1;
  }
}

/** A replay has no such line, and neither has a sweep that passed, whose result is of one seed. */
function randomLineOf({ result, replay, seeds }: TestOutcome): string | undefined {
  const isOfManyRuns = seeds !== undefined && seeds.last > seeds.first && !result.failure;
  if (result.random === undefined || replay.ticket !== undefined || isOfManyRuns) return undefined;
  return randomActivityLine(result.random);
}

/** Of a test that passed, only the names, because the summary tells about each rule. A replay has no summary. */
function ruleNotesOf(
  { result, replay }: TestOutcome,
  about: Implementation | undefined,
  verbose: boolean,
): string[] {
  if (result.failure !== undefined || replay.ticket !== undefined)
    return ruleNotes(result, about?.waivers, !verbose);
  const rules = result.warnings?.map(({ rule }) => rule);
  return rules === undefined ? [] : [`warned: ${rules.join(', ')}`];
}

/** The path of the request that was to be followed. */
function requestLines(path: RequestPath, room: number, style: Style): string[] {
  const lines = renderPath(path, room, style);
  return lines.length > 0
    ? lines
    : wrappedWithHangingIndent(`${requestName(path.request)} was never made`, room);
}

function outputLines(result: TestResult, width: number): string[] {
  return result.output.flatMap(({ text }) =>
    text.flatMap((line) => wrappedWithHangingIndent(`> ${printable(line)}`, width)),
  );
}

/** All diagnostics of a file, with an empty line after each. */
export function diagnosticLines(
  parsed: Diagnosed,
  refusals: readonly string[],
  options: Pick<TextReporterOptions, 'engine' | 'style'> & { readonly width: number },
): string[] {
  const { engine, style, width } = options;
  const lines = parsed.diagnostics.flatMap((diagnostic) => {
    const source = parsed.sources.get(diagnostic.file) ?? '';
    const { place, rest } = fitDiagnostic(engine.renderDiagnostic(diagnostic, source), width);
    const paint = diagnostic.severity === 'error' ? style.bad : style.remark;
    return [...place.map(paint), ...rest, ''];
  });
  const notes = refusals.flatMap((refusal) =>
    wrappedWithHangingIndent(`note: ${printable(refusal)}`, width),
  );
  return [...lines, ...notes.map((line) => line.replace(/^note:/, style.remark))];
}

/** Draws the events of one test as they come. */
interface TraceDrawing {
  /** The lines that are complete. */
  take(events: readonly TraceEvent[]): string[];
  /** The remaining lines, at the end. */
  flush(): string[];
}

/** Narrower lines are not indented. */
const INDENT_FROM = 60;

/** The drawing for an output. */
function traceDrawing(
  { nodes, learners }: TraceStart,
  form: TraceForm | undefined,
  out: Output,
  style: Style,
): TraceDrawing {
  const width = lineWidth(out);
  const isDiagram = form === undefined ? out.terminal : form === 'columns';
  return isDiagram ? new TraceDiagram(nodes, { width, style }, learners) : linesOf(width, style);
}

function linesOf(width: number, style: Style): TraceDrawing {
  const indent = width < INDENT_FROM ? '' : '    ';
  const stream = new EventStream(style, width - indent.length);
  return {
    take: (events) =>
      indented(
        events.flatMap((event) => stream.lines(event)),
        indent,
      ),
    flush: () => [],
  };
}
