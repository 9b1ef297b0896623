// The lines that the search for a failure's cause adds to the default report. `--verbose` shows all
// results of that search instead.

import type { Failure } from '../../../../dsl/index.ts';
import { indented, renderFacts } from '../../../../sim/view/index.ts';
import { type Replay, reproduceCommandLine } from '../../../command-line/index.ts';
import type { ReportLayout } from './failure.ts';

/** How many alternative causes are shown, the likeliest first. */
const SHOWN_CAUSES_MAX = 2;
/** The most lines of one cause that are shown. */
const LINES_PER_CAUSE_MAX = 4;

/** The marker printed after a scenario line or an option without which the failed test passes. */
export const CAUSE_MARK = '← cause';

type LabelledReportLine = readonly [label: string, text: string];

/** The report lines about a failure's cause. Empty if the search found nothing, or did not run. */
export function causeLines(failure: Failure, replay: Replay | null, look: ReportLayout): string[] {
  const { cause } = failure;
  if (cause === undefined) return [];
  const { style, columns, width = Infinity } = look;
  const causes = linesAndOptionsAtFault(
    failure,
    replay?.replayId === undefined ? SHOWN_CAUSES_MAX : 1,
  );
  // `cause.blame` is the search's sentence about the cause. Show it only if no line or option is
  // named as the cause. If the test passes with a longer wait (`cause.later`), the hint says more.
  const blame = causes.length > 0 || cause.later !== null ? undefined : cause.blame;
  const facts: LabelledReportLine[] = [
    ...causes,
    ...(blame === undefined ? [] : [['tried', blame] as const]),
    ...cause.facts.filter(([label]) => ['files', 'compare', 'hint'].includes(label)),
  ];
  const lines = renderFacts(facts, columns, style, width);
  // If the cause is inside a `run random`, only shrinking can locate it, so suggest `shrink`.
  const isInFile = replay !== null && replay.replayId === undefined && replay.name === null;
  if (cause.plan.length > 0 && isInFile && replay.suite === undefined)
    lines.push(
      `${style.faint('shrink'.padEnd(10))}${style.strong(reproduceCommandLine(replay, 'shrink'))}`,
    );
  return indented(lines);
}

/** Lists the scenario lines and options without which a failed test passes. */
function linesAndOptionsAtFault({ cause, file }: Failure, most: number): LabelledReportLine[] {
  const facts = (cause?.edits ?? [])
    .slice(0, most)
    .flatMap(({ lines, options, dependent }): LabelledReportLine[] => {
      const isWhole = lines.length + options.length + dependent.length === 1;
      const mark = isWhole ? CAUSE_MARK : `${CAUSE_MARK}, in part`;
      const more = lines.length - LINES_PER_CAUSE_MAX;
      return [
        ...options.map(({ text }): LabelledReportLine => ['option', `${text}  ${mark}`]),
        ...lines.slice(0, LINES_PER_CAUSE_MAX).map((one): LabelledReportLine => {
          const text = `${one.text}  ${mark}`;
          return one.file === file
            ? [`line ${one.line}`, text]
            : ['line', `${one.file}:${one.line}: ${text}`];
        }),
        ...(more > 0 ? [['', `and ${more} more, which --verbose lists`] as const] : []),
      ];
    });
  return [...new Map(facts.map((fact) => [fact.join(), fact])).values()];
}
