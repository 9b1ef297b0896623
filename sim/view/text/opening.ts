// The start of a failure's report: what happened, where, and what rerunning variations of the test has shown.

import { sanitizedLine } from '../../index.ts';
import type { LabelledFact } from './facts.ts';
import {
  briefFactsOf,
  reportFactsOf,
  type FailureRenderOptions,
  type ShownFailure,
  symptomSentenceOf,
} from './failure.ts';
import { printable } from './printable.ts';
import { shortFormOf, titleOf } from './short-form.ts';
import { crashOutputSummary } from './stack.ts';

export interface ReportOpening {
  readonly title: string;
  /** What happened, in full. Absent if the title has all of it. */
  readonly sentence?: string;
  readonly facts: readonly LabelledFact[];
}

export function reportOpeningOf(
  failure: ShownFailure,
  { detail }: FailureRenderOptions,
): ReportOpening {
  const { story, finding, property, observed, message } = failure;
  const isBrief = detail === 'brief';
  // A brief report is printed before the search, and what that finds follows it.
  const cause = isBrief ? undefined : failure.cause;
  const short = shortFormOf(failure);
  const title = isBrief ? short.headline : titleOf(short);
  const symptom = printable(story ?? symptomSentenceOf(failure));
  const obstacle = cause?.covered?.map((text): LabelledFact => ['why', text]) ?? [];
  const hasOutput = finding?.rule === 'crash' || (property ?? failure.level) === undefined;
  const facts = (isBrief ? briefFactsOf : reportFactsOf)(failure, `${title} ${symptom}`).flatMap(
    ([label, text]): LabelledFact[] => {
      if (label === 'compare' && text === short.comparison) return [];
      if (label === `line ${failure.span.line}`) return [];
      if (label === 'violates')
        return [[label, text.replace(`, at line ${failure.span.line}`, '')]];
      if (label === 'expected' && finding?.rule === 'crash' && isBrief) return [];
      // The story already describes the requests that these two lines would list.
      if (isBrief && story !== undefined && (label === 'observed' || label === 'why')) return [];
      if (label === 'observed' && isBrief && outputEndsWithLogLine(failure)) return [];
      if (label !== 'observed' || !hasOutput || !observed.includes('\n')) return [[label, text]];
      return isBrief ? [['output', crashOutputSummary(text)]] : [[label, text]];
    },
  );
  const searched = facts.filter(([label]) => isFromCauseSearch(label, failure));
  const ofThisRun = facts.filter(([label]) => !isFromCauseSearch(label, failure));
  const known = ofThisRun.filter(([label]) => label !== 'why');
  const reasons = ofThisRun.filter(([label]) => label === 'why');
  return {
    title,
    ...(!title.includes(symptom) && { sentence: symptom }),
    facts: [
      ...locationFactsOf(failure),
      ...known,
      ...(story !== undefined && !isBrief ? [['problem', message] as const] : []),
      ...obstacle,
      ...reasons,
      ...(cause?.blame === undefined ? [] : [['tried', cause.blame] as const]),
      ...searched,
    ],
  };
}

/** Whether an adapter wrote nothing to standard error after the node's last log line, which the report shows anyway. */
function outputEndsWithLogLine({ observed, events }: ShownFailure): boolean {
  const last = events.findLast(({ said }) => said === 'log');
  return last?.text === sanitizedLine(observed.slice(observed.lastIndexOf('\n') + 1));
}

function isFromCauseSearch(label: string, { cause }: ShownFailure): boolean {
  return cause?.facts.some(([own]) => own === label) === true;
}

/** The `where` line of a report. In the REPL there is no file, so it has only the line number. */
function locationFactsOf({
  file,
  span,
  statement,
  inFinalCheck,
}: ShownFailure): readonly LabelledFact[] {
  const place = file === '' ? `line ${span.line}` : `${file}:${span.line}`;
  if (inFinalCheck !== true)
    return [['where', statement === '' ? place : `${place}: ${statement}`]];
  return [['where', `${place}: after the last line, when no line had failed`]];
}
