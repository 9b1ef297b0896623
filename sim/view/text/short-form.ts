// A failure in a headline and a few lines, for reports that show several.

import { findRule } from '../../index.ts';
import { reasonsOf, type ShownFailure, symptomOf } from './failure.ts';
import { printable } from './printable.ts';

/** All texts are printable, and have no line breaks. */
export interface ShortForm {
  /** What happened, as a user of the cluster would call it: `Stale read`, `Panic: removed all voters`. */
  readonly headline: string;
  /** One to three sentences with the nodes, terms and entries. */
  readonly story: readonly string[];
  /** `the built-in Raft passes`. Absent unless the same test was run there. */
  readonly comparison?: string;
  /** Options of `cluster of`, such as `leaseReads on`. The test passes without any one of them. */
  readonly needs: readonly string[];
  /** The likeliest causes among the lines of the failure's file. The test passes without any one of them. */
  readonly passesWithout: readonly number[];
}

/** The most characters of a sentence. A panic or a reason can have any length. */
const SENTENCE_MAX = 240;
/** The most characters of what was observed that a headline quotes. */
const QUOTED_MAX = 80;

/** Without a search for the cause, only the headline and the story have content. */
export function shortFormOf(failure: ShownFailure): ShortForm {
  const { cause, file } = failure;
  const comparison = cause?.reference?.text;
  const [best = [], others = []] = [cause?.edits, cause?.otherEdits].map((edits) =>
    edits?.filter(
      ({ lines, options, dependent }) => lines.length + options.length + dependent.length === 1,
    ),
  );
  return {
    headline: clipped(headlineOf(failure)),
    story: storyOf(failure).map(clipped),
    ...(comparison !== undefined && { comparison: printable(comparison) }),
    needs: [...best, ...others].flatMap(({ options }) =>
      options.map(({ text }) => printable(text)),
    ),
    passesWithout: best
      .flatMap(({ lines }) => lines)
      .flatMap((each) => (each.file === file ? each.line : [])),
  };
}

/** `Stale read · needs leaseReads on · the built-in Raft passes`. `more` comes right after the headline. */
export function titleOf({ headline, needs, comparison }: ShortForm, ...more: string[]): string {
  const settings = needs.length === 0 ? [] : [`needs ${needs.join(', ')}`];
  return [headline, ...more, ...settings, comparison ?? []].flat().join(' · ');
}

function headlineOf(failure: ShownFailure): string {
  const { headline, property, finding, refusal, difference, doubt, statement, level, symptom } =
    failure;
  if (headline !== undefined) return headline;
  const what = symptomOf(failure);
  if (property !== undefined) return findRule(finding?.rule)?.headline ?? what;
  if (doubt !== undefined) return 'Warning, which fails with --strict';
  if (refusal !== undefined) return `Request rejected: ${refusal}`;
  if (difference !== undefined || level !== 'expectation') return what;
  if (symptom === undefined && failure.evidence === undefined)
    return `Statement failed: ${statement}`;
  return what.length <= QUOTED_MAX ? `Unexpected: ${what}` : `Unmet expectation: ${statement}`;
}

function storyOf(failure: ShownFailure): readonly string[] {
  const { story, statement, observed, property, request, refusal, difference } = failure;
  if (story !== undefined) return [story];
  const what = symptomOf(failure);
  if (request !== undefined || refusal !== undefined || difference !== undefined) return [what];
  const isStall = property?.name === 'convergence' && !what.includes(observed);
  const first = isStall ? `${what}: ${observed}` : what;
  const reasons = reasonsOf({ ...failure, cause: undefined })
    .filter((reason) => reason.some(({ code }) => code !== 'remark'))
    .map((reason) => reason.map(({ text }) => text).join('; '));
  const isTold = headlineOf(failure).includes(first);
  return [isTold ? `\`${statement}\` fails` : first, ...reasons.slice(0, 1)];
}

function clipped(text: string): string {
  const letters = [
    ...printable(
      text
        .trim()
        .split('\n', 1)[0]
        .slice(0, 4 * SENTENCE_MAX),
    ),
  ];
  return letters.length > SENTENCE_MAX
    ? `${letters.slice(0, SENTENCE_MAX - 1).join('')}…`
    : letters.join('');
}
