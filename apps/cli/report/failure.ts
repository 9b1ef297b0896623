// Why a test did not pass, for people: what happened, what explains it, and the commands to type next.

import { isInconclusive, type TestResult } from '../../../dsl/index.ts';
import { type Output, sentenceWidth } from '../../system/host.ts';
import {
  counted,
  type FailureRenderOptions,
  failureSections,
  wrappedWithHangingIndent,
  indented,
  nextCommands,
  reportOpeningOf,
  printable,
  renderFacts,
  type Replay,
  reproduceCommandLine,
  type Style,
  grouped,
  wrapped,
} from '../../../sim/view/index.ts';
import { waivableRuleOf } from './common-cause.ts';
import type { TestOutcome } from './reporter.ts';

/** Places that are listed of the other tests with one cause. */
const PLACES = 5;
const INCONCLUSIVE =
  'This line only prepares the claims of the test, which is inconclusive. That fails with --fail-on convention.';

/** How a report is drawn. */
export interface ReportLook extends FailureRenderOptions {
  readonly style: Style;
}

/** How reports look on an output. */
export function reportLook(out: Output, style: Style): ReportLook {
  const columns = sentenceWidth(out);
  return { style, columns, width: out.terminal ? columns - 2 : Infinity };
}

/** What is reported. Without a `replay` there is no command that shows it again. */
export type Reported = Pick<TestOutcome, 'result' | 'difference' | 'suite' | 'sameCause'> & {
  readonly replay: Replay | null;
};

/** The report of an inconclusive test that does not fail by that. */
export function renderInconclusive(outcome: TestOutcome, look: ReportLook): string[] {
  const { result, replay } = outcome;
  const { style, columns, width = Infinity } = look;
  if (result.unreached === undefined) return [];
  const { file, line, statement, message, observed, why } = result.unreached;
  const facts = [
    ['line', `${statement}  (${file}:${line})`],
    ['problem', message],
    ...(observed === '' ? [] : [['observed', observed] as const]),
    ...why.slice(0, 1).map((reason) => ['why', reason] as const),
    ...groupFacts(outcome),
  ] as const;
  return [
    ...wrappedWithHangingIndent(`? inconclusive: ${printable(result.test)}`, width + 2).map(
      style.remark,
    ),
    ...indented([
      ...renderFacts(facts, columns, style, width),
      ...nextCommands(replay, undefined, style),
    ]),
  ];
}

/** A failure in a few lines, with the command for its whole report. */
export function renderBrief(outcome: TestOutcome, look: ReportLook): string[] {
  const { result, replay } = outcome;
  const { style, columns, width = Infinity } = look;
  if (result.failure === undefined) return [];
  const { title, sentence } = reportOpeningOf(result.failure, { ...look, detail: 'brief' });
  return [
    ...wrappedWithHangingIndent(`✗ ${title}`, width + 2).map((line) => style.bad(line)),
    ...indented([
      ...(sentence === undefined ? [] : wrapped(sentence, columns - 2)),
      ...renderFacts([...ruleFacts(outcome), ...groupFacts(outcome)], columns, style, width),
      `${style.faint('report'.padEnd(10))}${style.strong(reproduceCommandLine(replay))}`,
    ]),
  ];
}

/** The whole report of a failed test; empty for any other. `details` are its output and notes. */
export function renderFailure(
  outcome: Reported,
  look: ReportLook,
  details: readonly string[] = [],
): string[] {
  const { result, difference, replay } = outcome;
  const { failure, test, verdict, seed, hash } = result;
  const { style, columns, width = Infinity } = look;
  const opening = failure && reportOpeningOf(failure, look);
  const headline = difference?.message ?? opening?.title;
  if (headline === undefined) return [];
  const mark = difference !== undefined || verdict === 'broken' ? '!' : '✗';
  const run = `${test} (seed ${seed}, ${ticksText(result)}, hash ${hash})`;
  const source = outcome.suite?.source;
  const runs = difference && [
    `first run   ${difference.first}`,
    `second run  ${difference.second}`,
  ];
  const sentence = opening?.sentence === undefined ? [] : wrapped(opening.sentence, columns - 2);
  const sections = [
    runs?.flatMap((line) => wrappedWithHangingIndent(line, width)) ?? [],
    ...(failure === undefined ? [] : failureSections(failure, look, opening?.facts)),
    details,
    isInconclusive(result) ? wrappedWithHangingIndent(INCONCLUSIVE, columns - 2) : [],
    replay === null
      ? []
      : [
          ...renderFacts(
            [
              ...(source === undefined ? [] : [['source', source] as const]),
              ...ruleFacts(outcome),
              ...groupFacts(outcome),
              [verdict, run],
            ],
            columns,
            style,
            width,
          ),
          ...nextCommands(replay, failure, style),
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

/** The reads of the final check and `recover alone` run in a copy, whose steps can lie after the end of the run. */
function ticksText({ ticks, failure }: TestResult): string {
  const more = (failure?.events.at(-1)?.tick ?? 0) - ticks;
  if (more <= 0) return counted(ticks, 'tick');
  return `${counted(ticks + more, 'tick')}, the last ${grouped(more)} in a copy of the cluster`;
}

/** On a library, the rule may be what is wrong. */
function ruleFacts({ result: { failure }, replay }: Reported): (readonly [string, string])[] {
  const rule = waivableRuleOf(failure?.finding);
  if (rule === undefined || replay?.tested?.adapter === undefined) return [];
  return [['rule', `${rule} (${failure?.evidence ?? ''}); to try without it: --waive ${rule}`]];
}

function groupFacts({ sameCause = [] }: Reported): (readonly [string, string])[] {
  if (sameCause.length === 0) return [];
  const places = sameCause
    .slice(0, PLACES)
    .map(({ result, suite }) => `${suite?.scenario ?? result.file}:${result.line}`);
  const rest = sameCause.length - places.length;
  const more = rest === 0 ? '' : ` and ${grouped(rest)} more, which --reporter tap lists`;
  const count = counted(sameCause.length + 1, 'test');
  return [['count', `${count} fail in this way; the others are ${places.join(', ')}${more}`]];
}
