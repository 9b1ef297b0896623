// The text report: a line per test as it ends, the details of each failure, and a summary.

import { randomActivityLine, type TestResult } from '../../../../dsl/index.ts';
import {
  type Implementation,
  nameOf,
  PROPERTIES,
  requestName,
  type RequestPath,
  type TraceEvent,
  uncheckedProperties,
  withStageName,
} from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { EXIT_STATUS } from '../../../system/common/exit.ts';
import { maxLineWidth, type CommandOutput, proseWrapWidth } from '../../../system/common/host.ts';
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
} from '../../../../sim/view/index.ts';
import type { TraceForm } from '../common/run-options.ts';
import {
  caveatLines,
  briefCaveatLines,
  exemptionLines,
  isUnreachedStateGap,
  isSkippedTestGap,
  notCheckedForSummary,
  adapterNextStepLine,
} from './account.ts';
import { wrapUnlessCommand } from './known-lines.ts';
import { causeLines } from './cause-lines.ts';
import { commonCauseLines } from './common-cause.ts';
import {
  renderBriefFailure,
  renderFailure,
  renderInconclusive,
  renderSimilarFailures,
  reportLayoutFor,
} from './failure.ts';
import { countsAsInconclusive } from './inconclusive.ts';
import { REPORT_PHRASES } from './phrases.ts';
import {
  knownBugText,
  type FileWithDiagnostics,
  failedOnlyByKnownBug,
  type Reporter,
  type RunHeader,
  runKeyOf,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';
import { isBundledKnownBugsNote } from './option-notes.ts';
import { seedRangeFailureLines } from './shrunk.ts';
import { suiteSummaryLines } from './suite.ts';
import { summaryLines } from './summary-line.ts';
import { testResultLines } from './test-line.ts';
import { warningLines } from './warnings.ts';
import { stageAdviceLines } from './suggested-stage.ts';

export interface TextReporterOptions {
  readonly out: CommandOutput;
  readonly style: Style;
  readonly engine: Engine;
  /** How traces are drawn. The default is columns on a terminal, and otherwise lines. */
  readonly traceForm?: TraceForm | undefined;
  /** Whether the summary lists the rules. */
  readonly coverage?: boolean | undefined;
  /** Whether stacks, library logs, waivers and skips take more than a line each. */
  readonly verbose?: boolean | undefined;
}

const FIX_FIRST_FAILURE_ADVICE =
  'One bug often breaks several rules, so fix the failure above before those below. --verbose has their whole reports.';

/** Matches the notes that only `--verbose` shows, because they do not help to find a bug. */
const VERBOSE_ONLY_NOTE =
  /^(?:this run has these settings and host behaviours|the run is saved as)/;

/**
 * Matches a test's note about an inexact match with a known bug. The summary counts these instead.
 */
const INEXACT_MATCH_NOTE = /^only the signature matched/;

/**
 * If more properties than this are not checked, the report gives their number and not their names.
 */
const UNCHECKED_PROPERTIES_NAMED_MAX = 5;

export class TextReporter implements Reporter {
  private readonly options: TextReporterOptions;
  private readonly failed: TestOutcome[] = [];
  private readonly skipped: TestResult[] = [];
  private implementation: Implementation | undefined;
  private tests = 0;
  /** Whether the last printed line is empty. */
  private endsInBlankLine = false;
  /**
   * Whether the last thing printed was a failure's report. Only that failure's cause may follow it
   * without an empty line.
   */
  private endsInReport = false;
  private matchedLoosely = 0;
  private hasLater = false;
  /** The number of `print` calls so far, which shows whether anything followed a given report. */
  private printed = 0;
  /**
   * For each failure that was reported before the search for its cause, by `runKeyOf`: the number
   * of `print` calls up to and including that report.
   */
  private readonly unexplained = new Map<string, number>();
  private seed = '';
  private raft = '';
  /** The test whose trace is being drawn. `drawing` is its renderer. */
  private drawn: TraceStart | undefined;
  private drawing: TraceRenderer | undefined;

  constructor(options: TextReporterOptions) {
    this.options = options;
  }

  begin(header: RunHeader): void {
    this.seed = printable(header.seed);
    this.raft = printable(
      raftName({ bug: header.bug, service: header.service }, header.implementation),
    );
    this.implementation = header.implementation;
    if (header.implementation !== undefined) {
      const unchecked = uncheckedProperties(header.implementation).map(({ name }) => name);
      const names =
        unchecked.length > UNCHECKED_PROPERTIES_NAMED_MAX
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

  diagnosed(parsed: FileWithDiagnostics, refusals: readonly string[]): void {
    this.print(diagnosticLines(parsed, refusals, { ...this.options, width: this.width }));
  }

  traced(start: TraceStart, events: readonly TraceEvent[]): void {
    const { style, out, traceForm } = this.options;
    if (start !== this.drawn) {
      this.drawn = start;
      this.drawing = createTraceRenderer(start, traceForm, out, style);
      this.print(
        wrappedWithHangingIndent(
          `trace of ${printable(start.file)}  ${printable(start.test)}`,
          this.width,
        ),
      );
    }
    this.print(this.drawing?.take(events) ?? []);
  }

  /**
   * Reports a failure before the search for its cause. With `--verbose` it does nothing, because
   * the verbose report includes the cause.
   */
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
    if (!verbose && result.notes.some((note) => INEXACT_MATCH_NOTE.test(note)))
      this.matchedLoosely += 1;
    if (!isReported) return;
    if (!failedOnlyByKnownBug(outcome)) this.failed.push(outcome);
    const look = reportLayoutFor(out, style);
    const found = verbose || !result.failure ? [] : causeLines(result.failure, replay, look);
    if (found.length > 0) {
      const isApart = printedAt !== undefined && printedAt !== this.printed;
      const place = printable(`${result.file}:${result.line}  ${result.test}`);
      if (isApart)
        this.print([
          ...(this.endsInBlankLine ? [] : ['']),
          ...wrappedWithHangingIndent(place, this.width),
        ]);
      this.endsInReport = false;
      this.print(found);
      this.endsInReport = true;
    }
    this.print(indented(seedRangeFailureLines(outcome, this.width - 2)));
  }

  /** Lists failures of the same kind as `first`, which was already reported in full. */
  repeated(first: TestOutcome, sameCause: readonly TestOutcome[]): void {
    const { style, out } = this.options;
    this.tests += sameCause.length;
    const at = this.failed.findIndex((one) => runKeyOf(one) === runKeyOf(first));
    if (at >= 0) this.failed[at] = { ...first, sameCause };
    const lines = renderSimilarFailures({ ...first, sameCause }, reportLayoutFor(out, style));
    this.print([...(this.endsInBlankLine ? [] : ['']), ...lines, '']);
  }

  /** Prints a test's line or its report. Returns whether it was the report of a failure. */
  private report(outcome: TestOutcome): boolean {
    const { style, out, verbose = false } = this.options;
    const isFirst = this.tests === 0;
    const look = { ...reportLayoutFor(out, style), detail: verbose ? 'all' : 'brief' } as const;
    this.print(this.drawing?.flush() ?? []);
    const isTraced = this.drawing !== undefined;
    this.drawing = undefined;
    if (countsAsInconclusive(outcome)) {
      const lines = renderInconclusive(outcome, look);
      this.print([...(this.endsInBlankLine || isFirst ? [] : ['']), ...lines, '']);
      return false;
    }
    const columns = proseWrapWidth(out);
    const details = testOutputLines(outcome.result, this.width - 4);
    const random = randomRunSummaryLine(outcome);
    if (random !== undefined) details.push(...wrappedWithHangingIndent(random, columns - 4));
    for (const note of outcome.result.notes) {
      if (!verbose && (VERBOSE_ONLY_NOTE.test(note) || INEXACT_MATCH_NOTE.test(note))) continue;
      details.push(
        ...wrappedWithHangingIndent(`note: ${printable(note)}`, columns - 4).map(style.remark),
      );
    }
    for (const note of ruleNotesOf(outcome, this.implementation, verbose))
      details.push(...wrappedWithHangingIndent(printable(note), columns - 4).map(style.remark));
    if (outcome.path !== undefined)
      details.push(...requestPathLines(outcome.path, columns - 6, style));
    const isKnown = failedOnlyByKnownBug(outcome);
    const known = isKnown
      ? [knownBugText(outcome)]
      : ((verbose || outcome.result.failure ? outcome.known?.reasons : undefined) ?? []).map(
          (reason) => `${REPORT_PHRASES.pastKnownBug}: ${reason}`,
        );
    details.push(
      ...known.flatMap((text) => wrappedWithHangingIndent(printable(text), columns - 4)),
    );
    const report = isKnown && !isTraced ? [] : renderFailure(outcome, look, details);
    if (report.length > 0) {
      this.print([...(this.endsInBlankLine || isFirst ? [] : ['']), ...report]);
      this.endsInReport = true;
    } else if (outcome.suite === undefined || isTraced || outcome.path !== undefined) {
      // `suite` prints no line for a test without a failure report, because its summary counts
      // them.
      this.print([...testResultLines(outcome, style, this.width), ...indented(details, '    ')]);
    }
    return report.length > 0;
  }

  /**
   * When a whole server is tested: briefly reports a new kind of failure after the first failure.
   */
  later(outcome: TestOutcome): void {
    const { style, out, verbose = false } = this.options;
    if (verbose) return this.tested(outcome);
    if (!this.hasLater)
      this.print([...wrappedWithHangingIndent(FIX_FIRST_FAILURE_ADVICE, proseWrapWidth(out)), '']);
    this.hasLater = true;
    this.print([...renderBriefFailure(outcome, reportLayoutFor(out, style)), '']);
  }

  end(summary: RunSummary): void {
    // After a usage error with no test run, print no summary: the error message says it all.
    if (this.tests + summary.badFiles === 0 && summary.status === EXIT_STATUS.usage) return;
    const { style, verbose = false } = this.options;
    const lines: string[] = this.endsInBlankLine ? [] : [''];
    const { suite, rules } = summary;
    if (this.options.coverage === true && rules !== undefined)
      lines.push(...renderRuleCoverage(rules, { width: this.width, style }), '');
    if (suite === undefined || verbose) lines.push(...this.skipLines());
    // Leave out skipped tests, and suite tests that did not reach their intended state, because
    // both have lists of their own.
    const gaps = notCheckedForSummary(summary.gaps).filter(
      (gap) => !isSkippedTestGap(gap) && (suite === undefined || !isUnreachedStateGap(gap)),
    );
    const listed = summary.commonCause?.rule && summary.optionNotes?.find(isBundledKnownBugsNote);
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
      ? [...exemptionLines(summary), ...caveatLines(told)]
      : briefCaveatLines(told);
    if (account.length > 0)
      lines.push(...account.flatMap((line) => wrapUnlessCommand(line, this.width)), '');
    if (suite !== undefined) lines.push(...suiteSummaryLines(suite, style, this.width, verbose));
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
    lines.push(...stageAdviceLines(summary.suggestedStage, style, this.width));
    if (summary.nextStep !== undefined)
      lines.push(...wrappedWithHangingIndent(adapterNextStepLine(summary.nextStep), this.width));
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

  /**
   * The lines that say why tests were skipped. `--verbose` lists every reason with the tests'
   * locations, the most frequent reason first.
   */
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

  /** The maximum line width, in characters. */
  private get width(): number {
    return maxLineWidth(this.options.out);
  }

  private print(lines: readonly string[]): void {
    if (lines.length === 0) return;
    const space = this.endsInReport && lines[0] !== '' ? '\n' : '';
    this.options.out.write(`${space}${lines.join('\n')}\n`);
    this.endsInReport = false;
    this.endsInBlankLine = lines.at(-1) === '';
    this.printed += 1;
  }
}

/**
 * The line that sums up a run's random faults and operations. It is omitted for a replay, and for a
 * `--seeds` range that passed, whose result is that of only one seed.
 */
function randomRunSummaryLine({ result, replay, seeds }: TestOutcome): string | undefined {
  const isOfManyRuns = seeds !== undefined && seeds.last > seeds.first && !result.failure;
  if (result.random === undefined || replay.replayId !== undefined || isOfManyRuns)
    return undefined;
  return randomActivityLine(result.random);
}

/**
 * Notes on the rules that warned in a test. A passed test gets only their names, because the
 * summary has the details. A replay has no summary, so it gets the full notes.
 */
function ruleNotesOf(
  { result, replay }: TestOutcome,
  about: Implementation | undefined,
  verbose: boolean,
): string[] {
  if (result.failure !== undefined || replay.replayId !== undefined)
    return ruleNotes(result, about?.waivers, !verbose);
  const rules = result.warnings?.map(({ rule }) => rule);
  return rules === undefined ? [] : [`warned: ${rules.join(', ')}`];
}

/** The lines that show what happened to the request named by `--request`. */
function requestPathLines(path: RequestPath, room: number, style: Style): string[] {
  const lines = renderPath(path, room, style);
  return lines.length > 0
    ? lines
    : wrappedWithHangingIndent(`${requestName(path.request)} was never made`, room);
}

function testOutputLines(result: TestResult, width: number): string[] {
  return result.output.flatMap(({ text }) =>
    text.flatMap((line) => wrappedWithHangingIndent(`> ${printable(line)}`, width)),
  );
}

/** All diagnostics of a file, with an empty line after each. */
export function diagnosticLines(
  parsed: FileWithDiagnostics,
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

/** Renders the trace events of one test as text, while the test runs. */
interface TraceRenderer {
  /** Adds events, and returns the lines that are now complete. */
  take(events: readonly TraceEvent[]): string[];
  /** Returns the remaining lines when the test has ended. */
  flush(): string[];
}

/** The smallest output width at which trace lines are indented. */
const WIDTH_TO_INDENT_TRACE = 60;

/**
 * Chooses how to draw a trace: as `form` says, or else as columns on a terminal and lines
 * elsewhere.
 */
function createTraceRenderer(
  { nodes, learners }: TraceStart,
  form: TraceForm | undefined,
  out: CommandOutput,
  style: Style,
): TraceRenderer {
  const width = maxLineWidth(out);
  const isDiagram = form === undefined ? out.terminal : form === 'columns';
  return isDiagram
    ? new TraceDiagram(nodes, { width, style }, learners)
    : createEventPerLineRenderer(width, style);
}

function createEventPerLineRenderer(width: number, style: Style): TraceRenderer {
  const indent = width < WIDTH_TO_INDENT_TRACE ? '' : '    ';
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
