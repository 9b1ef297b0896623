// A failure in a headline and a few lines, for reports that show several.

import { findRule } from '../../index.ts';
import { reasonsOf, type ShownFailure, symptomSentenceOf } from './failure.ts';
import { printable } from './printable.ts';

/** The short summary of a failure. All its texts are single lines that are safe to print. */
export interface ShortFailureSummary {
  /** What happened, as a user of the cluster would call it: `Stale read`, `Panic: removed all voters`. */
  readonly headline: string;
  /** One to three sentences with the nodes, terms and entries. */
  readonly story: readonly string[];
  /**
   * How the same test does on the built-in Raft, such as `the built-in Raft passes`. Absent if that was not
   * tried.
   */
  readonly comparison?: string;
  /**
   * The cluster options that the failure needs, such as `leaseReads on`. Removing any one makes the test pass.
   */
  readonly needs: readonly string[];
  /** The numbers of the lines that most likely cause the failure. Removing any one makes the test pass. */
  readonly passesWithout: readonly number[];
}

/** The most characters of a sentence. A panic or a reason can have any length. */
const SENTENCE_MAX = 240;
/** The longest observation, in characters, that a headline quotes. */
const QUOTED_MAX = 80;

/** Summarizes a failure. Unless its cause was searched for, only `headline` and `story` have content. */
export function shortFormOf(failure: ShownFailure): ShortFailureSummary {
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

/**
 * Joins a failure's title: `Stale read · needs leaseReads on · the built-in Raft passes`. `more` follows the
 * headline.
 */
export function titleOf(
  { headline, needs, comparison }: ShortFailureSummary,
  ...more: string[]
): string {
  const settings = needs.length === 0 ? [] : [`only with \`${needs.join(', ')}\``];
  return [headline, ...more, ...settings, comparison ?? []].flat().join(' · ');
}

function headlineOf(failure: ShownFailure): string {
  const { headline, property, finding, refusal, difference, noteKind, statement, level, symptom } =
    failure;
  if (headline !== undefined) return headline;
  const what = symptomSentenceOf(failure);
  if (property !== undefined) return findRule(finding?.rule)?.headline ?? what;
  if (noteKind !== undefined) return 'Warning, which fails with --strict';
  if (refusal !== undefined) return `Request rejected: ${refusal}`;
  if (difference !== undefined || level !== 'expectation') return what;
  if (symptom === undefined && failure.evidence === undefined)
    return `Statement failed: ${statement}`;
  return what.length <= QUOTED_MAX ? `Unexpected: ${what}` : `Unmet expectation: ${statement}`;
}

function storyOf(failure: ShownFailure): readonly string[] {
  const { story, statement, observed, property, request, refusal, difference } = failure;
  if (story !== undefined) return [story];
  const what = symptomSentenceOf(failure);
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
