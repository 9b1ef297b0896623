// Renders one bug in less than a screen: what happened, its shrunk scenario, and what to type next.

import type { Failure } from '../../../../../dsl/index.ts';
import { cellsOf, findRule, isAdapterHint, SERVICE_PROPERTY } from '../../../../../sim/index.ts';
import {
  counted,
  wrappedWithHangingIndent,
  indented,
  printable,
  renderFacts,
  reportTimelineOf,
  type ShortFailureSummary,
  shortFormOf,
  crashOutputSummary,
  titleOf,
  wrapped,
} from '../../../../../sim/view/index.ts';
import { hasSeedLine } from '../../../../bugs/failures/remarks.ts';
import { CAUSE_MARK } from '../../report/cause-lines.ts';
import type { ReportLayout } from '../../report/failure.ts';
import type { FailedRun } from '../../session/schemas.ts';
import { isStatementLine } from '../../../../bugs/failures/statements.ts';

/**
 * The most lines for a bug's headline, timeline and facts. With the other lines and a short
 * summary, a bug's report then takes 15 lines besides its scenario.
 */
const BUG_DESCRIPTION_LINES_MAX = 6;
const TITLE_LINES_MAX = 3;
/**
 * A report shows a scenario of up to `whole` statements in full, and otherwise only the `first`
 * statements. A scenario stays that long only if shrinking was not finished.
 */
const SHOWN_STATEMENT_LIMITS = { whole: 60, first: 20 };

type LabelledText = readonly [label: string, text: string];

export interface BugTextContent {
  /** How the bug's scenario fails, or how its run failed if the scenario was not run. */
  readonly failure: Failure | FailedRun;
  /** Short labels for the headline, such as `3 runs`. */
  readonly tags: readonly string[];
  /** The text of the bug's shrunk scenario, if it has one. */
  readonly scenario: string | null;
  /** Labelled lines below the scenario. They are never wrapped, because users copy them. */
  readonly facts?: readonly LabelledText[];
  /** Why a file is missing, is not shrunk, or does not show the bug. */
  readonly warning?: string | undefined;
  readonly commands: readonly LabelledText[];
}

export function renderBugReport(bug: BugTextContent, look: ReportLayout): string[] {
  const { failure, tags, scenario, facts = [], warning, commands } = bug;
  const { style, columns, width = Infinity } = look;
  const short = 'span' in failure ? shortFormOf(failure) : summarizeFailedRun(failure, scenario);
  const title = firstLinesWithEllipsis(
    wrappedWithHangingIndent(
      `✗ ${titleOf(short, ...tags, ...(hasSeedLine(scenario ?? '') ? ['may need its seed'] : []))}`,
      width + 2,
    ),
    TITLE_LINES_MAX,
  );
  const story = [...short.story, ...crashSummaryLines(failure)]
    .flatMap((sentence) => wrapped(sentence, columns - 2))
    .flatMap((line) => wrappedWithHangingIndent(line, width));
  const hints = 'span' in failure ? failure.why.filter(isAdapterHint) : [];
  const room = BUG_DESCRIPTION_LINES_MAX - title.length - facts.length - (warning ? 1 : 0);
  const label = (text: string): string => style.faint(text.padEnd(8));
  return [
    ...title.map(style.bad),
    ...indented([
      ...firstLinesWithEllipsis(story, room),
      ...hints.flatMap((hint) => wrapped(hint, columns - 2)),
      ...('span' in failure ? lastTimelineLines(failure, room - story.length, look) : []),
      ...('span' in failure && failure.isOfService ? serviceFactLines(failure, look) : []),
      ...(scenario === null ? [] : ['', ...numberedStatementLines(scenario, bug, short, look)]),
      '',
      ...facts.map(([name, text]) => `${label(name)}${printable(text)}`),
      ...wrapped(printable(warning ?? ''), columns - 10).flatMap((line, at) =>
        line === '' ? [] : `${label(at === 0 ? 'warning' : '')}${line}`,
      ),
      ...commands.map(([name, command]) => `${label(name)}${style.strong(command)}`),
    ]),
  ];
}

/** The call in which a service has failed, which takes the place of the timeline. */
function serviceFactLines({ property, expected, observed, why }: Failure, look: ReportLayout) {
  const facts: LabelledText[] = why.map((text) => ['why', text]);
  if (property === undefined) facts.unshift(['expected', expected], ['observed', observed]);
  return renderFacts(facts, look.columns, look.style, look.width);
}

/** The last steps of a failure's timeline that fit whole into `room` lines. */
function lastTimelineLines(failure: Failure, room: number, look: ReportLayout): string[] {
  const { style, columns, width } = look;
  const steps = reportTimelineOf(failure).map(({ tick, text }) => [`tick ${tick}`, text] as const);
  const endings = steps.map((_, from) => renderFacts(steps.slice(from), columns, style, width));
  return endings.find((lines) => lines.length <= room) ?? [];
}

/**
 * A failed run's headline, with the facts that distinguish its bug from other bugs of the same
 * rule.
 */
export function headlineWithFacts(run: FailedRun): string {
  const facts = distinguishingFacts(run);
  return `${failedRunHeadline(run)}${facts === '' ? '' : ` (${facts})`}`;
}

/** The facts of `headlineWithFacts`. Empty if there are none. */
export function distinguishingFacts({ finding }: FailedRun): string {
  const { rule, facts = [], site } = finding ?? {};
  if (finding?.property === SERVICE_PROPERTY)
    return rule === 'invariant'
      ? ''
      : printable([rule, ...(site === undefined ? facts : [`in ${site}`])].join(', '));
  // A panic's only fact is its message, which the headline already has.
  return printable(
    (rule !== 'crash' ? facts : site === undefined ? [] : [`in ${site}`]).join(', '),
  );
}

function failedRunHeadline({ headline, finding, property, verdict }: FailedRun): string {
  const plain = property === verdict ? 'Run could not finish' : `Violation of ${property}`;
  return printable(headline ?? findRule(finding?.rule)?.headline ?? plain);
}

/** A one-line summary of a crashed library's stack trace, if there is one. */
function crashSummaryLines(failure: Failure | FailedRun): string[] {
  const output = 'span' in failure && failure.finding?.rule === 'crash' ? failure.observed : '';
  return output.includes('\n') ? [printable(`output: ${crashOutputSummary(output)}`)] : [];
}

/**
 * Summarizes a failure with the message of the original random run. The nodes and numbers in that
 * message refer to the whole run, and not to the shrunk scenario.
 */
function summarizeFailedRun(run: FailedRun, scenario: string | null): ShortFailureSummary {
  const { message } = run;
  return {
    headline: failedRunHeadline(run),
    story: [
      printable(`${scenario === null ? '' : 'before shrinking: '}${message.split('\n', 1)[0]}`),
    ],
    needs: [],
    passesWithout: [],
  };
}

/**
 * Formats a scenario's statements with line numbers, and marks the failing line and its causes.
 * Comments and the lines that say how to run the file are left out.
 */
function numberedStatementLines(
  scenario: string,
  { failure }: BugTextContent,
  { passesWithout }: ShortFailureSummary,
  { style, width = Infinity }: ReportLayout,
): string[] {
  const all = scenario
    .split(/\r\n|\n|\r/)
    .map((text, at) => ({ line: at + 1, text }))
    .filter(({ text }) => isStatementLine(text));
  // A failure in the final check is located at the `cluster of` line, which is not at fault. So no
  // line is marked as failing.
  const failed = 'span' in failure && !/^cluster of/i.test(failure.statement) && failure.span.line;
  const shown =
    all.length > SHOWN_STATEMENT_LIMITS.whole ? all.slice(0, SHOWN_STATEMENT_LIMITS.first) : all;
  const rows = shown.map(({ line, text }) => ({
    number: String(line).padStart(3),
    text: printable(text.trimEnd()),
    mark: line === failed ? '✗' : passesWithout.includes(line) ? CAUSE_MARK : '',
  }));
  const marked = rows.filter(({ mark }) => mark !== '');
  const widest = Math.max(0, ...marked.map(({ text }) => cellsOf(text)));
  const column = Math.min(widest, width - CAUSE_MARK.length - 8);
  const lines = rows.map(({ number, text, mark }) => {
    const gap = ' '.repeat(3 + Math.max(0, column - cellsOf(text)));
    const paint = mark === CAUSE_MARK ? style.remark : style.bad;
    return `${style.faint(number)}  ${text}${mark === '' ? '' : gap + paint(mark)}`;
  });
  const more = all.length - rows.length;
  return more === 0 ? lines : [...lines, `     … ${counted(more, 'more statement')}`];
}

/** The first `most` lines. If more follow, the last returned line ends in an ellipsis. */
function firstLinesWithEllipsis(lines: readonly string[], most: number): string[] {
  if (lines.length <= most) return [...lines];
  return [...lines.slice(0, most - 1), lines[most - 1].replace(/ ?\S+$/u, ' …')];
}
