// The text report of a test that did not pass: what happened, why, and the commands to type next.

import { isInconclusive, type TestResult } from '../../../../dsl/index.ts';
import { type CommandOutput, proseWrapWidth } from '../../../system/common/host.ts';
import {
  counted,
  type FailureRenderOptions,
  failureSections,
  wrappedWithHangingIndent,
  indented,
  reportOpeningOf,
  printable,
  renderFacts,
  shortFormOf,
  type Style,
  grouped,
  wrapped,
} from '../../../../sim/view/index.ts';
import {
  nextCommands,
  type Replay,
  reproduceCommandLine,
  shellQuoted,
  STANDARD_INPUT,
  updateCommandLine,
} from '../../../command-line/index.ts';
import { waivableRuleOf } from './common-cause.ts';
import { REPORT_PHRASES } from './phrases.ts';
import type { TestOutcome } from './reporter.ts';

/** The most locations that are listed for the other tests with the same cause. */
const LISTED_LOCATIONS_MAX = 5;
const INCONCLUSIVE_EXPLANATION =
  'This line only prepares the claims of the test, which is inconclusive. That fails with --fail-on convention.';

/** The colours, width and level of detail of a report. */
export interface ReportLayout extends FailureRenderOptions {
  readonly style: Style;
}

/** Chooses the line widths of a report for an output, and combines them with the colours. */
export function reportLayoutFor(out: CommandOutput, style: Style): ReportLayout {
  const columns = proseWrapWidth(out);
  return { style, columns, width: out.terminal ? columns - 2 : Infinity };
}

/** The parts of an outcome that a report needs. If `replay` is null, no commands are suggested. */
export type ReportedOutcome = Pick<TestOutcome, 'result' | 'difference' | 'suite'> & {
  readonly replay: Replay | null;
};

/** The report of an inconclusive test that does not count as a failure. */
export function renderInconclusive(outcome: TestOutcome, look: ReportLayout): string[] {
  const { result, replay } = outcome;
  const { style, columns, width = Infinity } = look;
  if (result.unreached === undefined) return [];
  const { file, line, statement, message, observed, why } = result.unreached;
  const facts = [
    ['line', `${statement}  (${file}:${line})`],
    ['problem', message],
    ...(observed === '' ? [] : [['observed', observed] as const]),
    ...why.slice(0, 1).map((reason) => ['why', reason] as const),
  ] as const;
  return [
    ...wrappedWithHangingIndent(`? inconclusive: ${printable(result.test)}`, width + 2).map(
      style.remark,
    ),
    ...indented([
      ...renderFacts(facts, columns, style, width),
      ...(look.detail === 'brief'
        ? briefReportCommandLines(replay, result, style)
        : nextCommands(replay, undefined, style)),
    ]),
  ];
}

/** Renders a failure in a few lines, with the command that prints the full report. */
export function renderBriefFailure(outcome: TestOutcome, look: ReportLayout): string[] {
  const { result, replay } = outcome;
  const { style, columns, width = Infinity } = look;
  if (result.failure === undefined) return [];
  const { title, sentence } = reportOpeningOf(result.failure, { ...look, detail: 'brief' });
  return [
    ...wrappedWithHangingIndent(`✗ ${title}`, width + 2).map((line) => style.bad(line)),
    ...indented([
      ...(sentence === undefined ? [] : wrapped(sentence, columns - 2)),
      `${style.faint('report'.padEnd(10))}${style.strong(reproduceCommandLine(replay))}`,
    ]),
  ];
}

/**
 * The report of a failed test; empty for any other test. `details` are the test's output and notes.
 * A brief report omits the results of the cause search, which `causeLines` prints.
 */
export function renderFailure(
  outcome: ReportedOutcome,
  look: ReportLayout,
  details: readonly string[] = [],
): string[] {
  const { result, difference, replay } = outcome;
  const { failure, test, verdict, seed, hash } = result;
  const { style, columns, width = Infinity } = look;
  const opening = failure && reportOpeningOf(failure, look);
  const headline = difference?.message ?? opening?.title;
  if (headline === undefined) return [];
  const mark = difference !== undefined || verdict === 'broken' ? '!' : '✗';
  const run = `${test} (seed ${seed}, ${runLengthText(result)}, hash ${hash})`;
  const source = outcome.suite?.source;
  const runs = difference && [
    `${REPORT_PHRASES.firstRun}   ${difference.first}`,
    `${REPORT_PHRASES.secondRun}  ${difference.second}`,
  ];
  const sentence = opening?.sentence === undefined ? [] : wrapped(opening.sentence, columns - 2);
  const isBrief = look.detail === 'brief';
  const facts: readonly (readonly [string, string])[] = isBrief
    ? []
    : [
        ...(source === undefined ? [] : [['source', source] as const]),
        ...waiverHintLines(outcome),
        [verdict, run],
      ];
  // A brief report shows the test's name, unless that is only the default name, "test at line N".
  const isNamed = isBrief && !/^test at line \d+$/.test(test);
  const opened = (opening?.facts ?? []).toSpliced(
    1,
    0,
    ...(isNamed ? [['test', test] as const] : []),
  );
  const sections = [
    runs?.flatMap((line) => wrappedWithHangingIndent(line, width)) ?? [],
    ...(failure === undefined ? [] : failureSections(failure, look, opened)),
    details,
    isInconclusive(result) ? wrappedWithHangingIndent(INCONCLUSIVE_EXPLANATION, columns - 2) : [],
    replay === null
      ? []
      : [
          ...renderFacts(facts, columns, style, width),
          ...(isBrief
            ? briefReportCommandLines(replay, result, style)
            : nextCommands(replay, failure, style)),
        ],
  ];
  return [
    ...wrappedWithHangingIndent(`${mark} ${headline}`, width + 2).map((line) => style.bad(line)),
    ...indented(sentence.flatMap((line) => wrappedWithHangingIndent(line, width))),
    ...sections
      .flatMap((section) => (section.length === 0 ? [] : ['', ...indented(section)]))
      .slice(1),
  ];
}

/**
 * The commands under a brief report: to view the failure, to reproduce it and, if the output of a
 * `show` statement differed, to accept the new output.
 */
function briefReportCommandLines(replay: Replay, { failure }: TestResult, style: Style): string[] {
  const { file, suite, page } = replay;
  const canView = file !== STANDARD_INPUT && suite === undefined;
  const commands = {
    accept: failure?.difference === undefined ? null : updateCommandLine(replay),
    view: page ? shellQuoted(page) : canView ? reproduceCommandLine(replay, 'view') : null,
    reproduce: reproduceCommandLine(replay),
  };
  return Object.entries(commands).flatMap(([label, command]) =>
    command === null ? [] : `${style.faint(label.padEnd(10))}${style.strong(command)}`,
  );
}

/**
 * The length of a run in ticks. The final check's reads and `recover alone` run in a copy of the
 * cluster, so their events can come after the run's last tick.
 */
function runLengthText({ ticks, failure }: TestResult): string {
  const more = (failure?.events.at(-1)?.tick ?? 0) - ticks;
  if (more <= 0) return counted(ticks, 'tick');
  return `${counted(ticks + more, 'tick')}, the last ${grouped(more)} in a copy of the cluster`;
}

/**
 * If an adapter is tested, returns a line that names the violated rule and how to waive it, because
 * the rule may not fit the library's design.
 */
function waiverHintLines({
  result: { failure },
  replay,
}: ReportedOutcome): (readonly [string, string])[] {
  const rule = waivableRuleOf(failure?.finding);
  if (rule === undefined || replay?.tested?.adapter === undefined) return [];
  return [['rule', `${rule} (${failure?.evidence ?? ''}); to try without it: --waive ${rule}`]];
}

/** Lists the tests that failed in the same way as one that was already reported. */
export function renderSimilarFailures(
  { sameCause = [], ...first }: TestOutcome,
  { style, width = Infinity, columns }: ReportLayout,
): string[] {
  const placeOf = ({ result, suite }: TestOutcome): string =>
    printable(`${suite?.scenario ?? result.file}:${result.line}`);
  const { failure } = first.result;
  const count = counted(sameCause.length, 'more test');
  const title =
    failure === undefined
      ? `? ${count} ${sameCause.length === 1 ? 'was' : 'were'} inconclusive like ${placeOf(first)}`
      : `✗ ${count} failed like ${placeOf(first)}: ${shortFormOf(failure).headline}`;
  // The tests that a `for` line generates share one location, so remove duplicates.
  const all = [...new Set(sameCause.map(placeOf))];
  const places = all.slice(0, LISTED_LOCATIONS_MAX);
  const rest = all.length - places.length;
  const more = rest === 0 ? '' : ` and ${grouped(rest)} more, which --reporter tap lists`;
  return [
    ...wrappedWithHangingIndent(title, width + 2).map(failure ? style.bad : style.remark),
    ...indented(wrappedWithHangingIndent(`${places.join(', ')}${more}`, columns - 2)),
  ];
}
