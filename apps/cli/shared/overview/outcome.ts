// Converts a finished test into the overview's data: a row in the list of tests and, if the test
// failed, a bug card.

import { partlyShrunkLabel } from '../../../bugs/failures/remarks.ts';
import type { Failure } from '../../../../dsl/index.ts';
import { reportFactsOf, shortFormOf, reportTimelineOf } from '../../../../sim/view/index.ts';
import { reproduceCommandLine, STANDARD_INPUT } from '../../../command-line/index.ts';
import { inconclusiveText, countsAsInconclusive } from '../report/inconclusive.ts';
import { failedOnlyByKnownBug, isFailure, type TestOutcome } from '../report/reporter.ts';
import { capitalized, REPORT_PHRASES } from '../report/phrases.ts';
import type { BugCard, LabelAndText, ScenarioLine, TestRow } from './model.ts';

export function testRowOf(outcome: TestOutcome, topic: string): TestRow {
  const { result, suite, replay } = outcome;
  const place = `${suite?.scenario ?? result.file}:${result.line}`;
  return { topic, name: result.test, place, page: replay.page, ...statusAndNoteOf(outcome) };
}

function statusAndNoteOf(outcome: TestOutcome): Pick<TestRow, 'status' | 'note' | 'isWarned'> {
  const { result, known } = outcome;
  if (result.verdict === 'interrupted') return { status: 'interrupted' };
  if (isFailure(outcome)) return { status: 'failed', note: failureTitleOf(outcome) };
  if (failedOnlyByKnownBug(outcome))
    return { status: 'known', note: `Known bug: ${known?.reasons.at(-1) ?? ''}` };
  if (countsAsInconclusive(outcome))
    return { status: 'inconclusive', note: `Inconclusive: ${inconclusiveText(outcome) ?? ''}` };
  if (result.skipped !== undefined)
    return { status: 'skipped', note: `Skipped: ${result.skipped.reason}` };
  const notes = [
    ...(known?.reasons ?? []).map(
      (reason) => `${capitalized(REPORT_PHRASES.pastKnownBug)}: ${reason}`,
    ),
    ...(result.warnings ?? []).map(({ rule }) => `Warning: ${rule}`),
  ];
  if (notes.length === 0) return { status: 'passed' };
  return { status: 'passed', note: notes.join(' · '), isWarned: true };
}

function failureTitleOf({ result: { failure, verdict }, difference }: TestOutcome): string {
  if (difference !== undefined) return capitalized(REPORT_PHRASES.notDeterministic);
  return failure === undefined ? verdict : shortFormOf(failure).headline;
}

/** The card data of a failed test. `lines` are the source lines to show. */
export function bugCardOf(
  outcome: TestOutcome,
  lines: readonly ScenarioLine[],
): Omit<BugCard, 'count' | 'caption'> {
  const { result, replay, difference } = outcome;
  const { failure } = result;
  const canRepeat = replay.file !== STANDARD_INPUT;
  const commands: LabelAndText[] = canRepeat
    ? [[capitalized(REPORT_PHRASES.runScenario), reproduceCommandLine(replay)]]
    : [];
  const bug = {
    title: failureTitleOf(outcome),
    commands,
    page: replay.page,
    rule: failure?.finding?.rule,
  };
  if (failure === undefined || difference !== undefined) {
    const { message = '', first = '', second = '' } = difference ?? {};
    const steps = Object.entries({
      [REPORT_PHRASES.firstRun]: first,
      [REPORT_PHRASES.secondRun]: second,
    });
    return { ...bug, tags: [], story: [message], scenario: lines, steps, facts: [] };
  }
  const { story, needs, comparison, passesWithout } = shortFormOf(failure);
  const isOwn = failure.file === result.file;
  // A failure in the final check is located at the `cluster of` line. Do not mark that line as
  // failing, because it is not at fault.
  const failing = /^cluster of/i.test(failure.statement) ? undefined : failure.span.line;
  const marked = (line: ScenarioLine): ScenarioLine => {
    if (line.number === failing) return { ...line, isFailing: true };
    const isCause = passesWithout.includes(line.number);
    return isCause ? { ...line, mark: 'cause' } : line;
  };
  return {
    ...bug,
    tags: [...needs.map((setting) => `needs ${setting}`), ...(comparison ? [comparison] : [])],
    story,
    scenario: isOwn ? lines.map(marked) : lines,
    steps: timelineSteps(failure),
    facts: [
      ...reportFactsOf(failure),
      ...Object.entries({ rule: bug.rule, source: outcome.suite?.source }).flatMap(
        ([label, text]): LabelAndText[] => (text ? [[label, text]] : []),
      ),
      ['seed', result.seed],
    ],
  };
}

function timelineSteps(failure: Failure): LabelAndText[] {
  if (failure.difference !== undefined) return [['difference', failure.difference.join('\n')]];
  return reportTimelineOf(failure).map(({ tick, text }) => [`tick ${tick}`, text]);
}

/** The lines of a text that are not blank. */
export function nonBlankLinesOf(text: string): ScenarioLine[] {
  return text
    .split(/\r\n|\n|\r/)
    .map((line, at) => ({ number: at + 1, text: line }))
    .filter((line) => line.text.trim() !== '');
}

/** The lines of a scenario that Whitewater wrote, without its comments and its checksum. */
export function statementLinesOf(text: string): ScenarioLine[] {
  return nonBlankLinesOf(text.replace(/^(edition \S+) +#.*/m, '$1')).filter(
    (line) => !isComment(line),
  );
}

export function isComment({ text }: ScenarioLine): boolean {
  return text.trimStart().startsWith('#');
}

/** The caption of a shrunk scenario, which says if shrinking ended early. */
export function shrunkCaption(text: string): string {
  return capitalized(partlyShrunkLabel(text) ?? 'shrunk');
}
