// Reports one cause behind many failures, and what to do about it. On a new library, the cause is
// often a rule that does not fit its design, or a field that its adapter leaves out.

import {
  type EvidenceKind,
  evidenceOf,
  type Finding,
  type StageSuggestion,
} from '../../../../sim/index.ts';
import {
  counted,
  grouped,
  wrappedWithHangingIndent,
  indented,
  inStandardRaftTerms,
  printable,
  type Style,
} from '../../../../sim/view/index.ts';
import { stageSuggestionSentence } from './suggested-stage.ts';

/**
 * The most statements of the smallest failing test that are printed, so that the report fits one
 * screen.
 */
const SHOWN_STATEMENTS_MAX = 8;

export interface CommonCause {
  /**
   * How many of the `total` tests or runs failed from this cause. Skipped ones are in neither
   * number.
   */
  readonly count: number;
  readonly total: number;
  readonly unit: 'test' | 'run';
  /** The failure message of the smallest failing test. */
  readonly message: string;
  readonly rule?: string | undefined;
  readonly evidence?: EvidenceKind | undefined;
  /**
   * The smallest failing test. `place` is its file, with the test's line if the file has several.
   */
  readonly smallest: { readonly place: string; readonly statements: readonly string[] };
  /**
   * Set if the cause is that the adapter declares its library's design wrongly: each wrong field,
   * with what `check-adapter` observed. `checked` then has the results of rerunning the tests with
   * the fields corrected.
   */
  readonly declarations?: readonly {
    readonly name: string;
    readonly seen: string;
    /** A bug with the same symptom, which the corrected declaration would hide. */
    readonly lookalike?: string;
  }[];
  /**
   * The failed conformance check, if a server's adapter misreads the server's state. `count` then
   * includes all failures.
   */
  readonly mismatch?:
    | { readonly name: string; readonly seen: string; readonly advice?: string | undefined }
    | undefined;
  /**
   * Whether the adapter runs a whole server. The author of such an adapter never sees the
   * protocol's `hello` call, so the advice must not name that call.
   */
  readonly isOfServer?: boolean;
  readonly checked?: { readonly cases: number; readonly passed: number; readonly skipped: number };
  /**
   * The fields that the adapter should add to its answer to the protocol's `hello` call, as JSON.
   */
  readonly hello?: string | undefined;
  readonly suggestedStage?: StageSuggestion | undefined;
  /** The command to type next: the current one with `--stage` or `--waive`, or `check-adapter`. */
  readonly command?: string | undefined;
}

/** Returns the code of the violated rule, if a report may suggest its waiver. Users would see any outcome. */
export function waivableRuleOf(finding?: Pick<Finding, 'rule'>): string | undefined {
  return finding && evidenceOf({ rule: finding.rule }) !== 'outcome' ? finding.rule : undefined;
}

/**
 * Formats the common cause of many failures for the summary of `run` and `suite`. `listed` is a
 * note that Whitewater ships a list of this library's known bugs; it replaces the advice to waive
 * the rule.
 */
export function commonCauseLines(
  cause: CommonCause,
  style: Style,
  width: number,
  listed?: string,
): string[] {
  const { message, smallest, declarations = [], checked } = cause;
  const sentence = (text: string): string[] => wrappedWithHangingIndent(printable(text), width - 2);
  const rest = smallest.statements.length - SHOWN_STATEMENTS_MAX;
  const statements = [
    ...smallest.statements.slice(0, SHOWN_STATEMENTS_MAX).map(printable),
    ...(rest > 0 ? [`… ${counted(rest, 'more line')}`] : []),
  ];
  return [
    ...wrappedWithHangingIndent(`✗ ${commonCauseHeadline(cause)}`, width).map(style.bad),
    ...indented([
      ...declarations.flatMap(({ name, seen }) => sentence(`\`${name}\`: ${seen}.`)),
      ...sentence(`The smallest case is ${smallest.place}: ${inStandardRaftTerms(message)}`),
      ...indented(statements),
      ...(listed !== undefined && cause.rule !== undefined
        ? sentence(`${listed}.`)
        : remedyLines(cause, style, width - 2)),
      ...(checked === undefined ? [] : sentence(rerunResultsText(checked))),
    ]),
  ];
}

/**
 * A shorter form of `commonCauseLines` for the summary of `fuzz`, which has already shown each
 * bug's shrunk test.
 */
export function briefCommonCauseLines(
  cause: CommonCause | undefined,
  style: Style,
  width: number,
): string[] {
  if (cause === undefined) return [];
  const headline = wrappedWithHangingIndent(`${commonCauseHeadline(cause)}.`, width).map(style.bad);
  return [...headline, ...indented(remedyLines(cause, style, width - 2)), ''];
}

/** The common cause as plain sentences, for reports that have no sections. */
export function commonCauseSentences(cause: CommonCause | undefined): string[] {
  if (cause === undefined) return [];
  return [
    `${commonCauseHeadline(cause)}; the smallest case is ${cause.smallest.place}: ${cause.message}`,
    ...remediesOf(cause).map((remedy) => remedy.join(' ').trim()),
  ];
}

export function commonCauseHeadline({
  count,
  total,
  unit,
  rule,
  declarations,
  mismatch,
}: CommonCause): string {
  const share = `${grouped(count)} of ${counted(total, unit)}`;
  if (mismatch !== undefined)
    return `${share} did not pass, and neither does the check of ${mismatch.name}`;
  if (declarations !== undefined) {
    const names = declarations.map(({ name }) => `\`${name}\``).join(' and ');
    return `${share} do not pass because of what the adapter declares: ${names}`;
  }
  if (rule === undefined) return `${share} end in the same way`;
  return `${share} fail by one rule: ${rule}`;
}

function remedyLines(cause: CommonCause, style: Style, width: number): string[] {
  return remediesOf(cause).flatMap(([advice, line]) => [
    ...wrappedWithHangingIndent(advice, width),
    ...(line === '' ? [] : [`  ${style.strong(line)}`]),
  ]);
}

/** The remedies for a common cause. Each is a sentence and a line to copy, which may be empty. */
export function remediesOf(cause: CommonCause): (readonly [advice: string, line: string])[] {
  const { rule, evidence, hello, command, declarations, mismatch } = cause;
  const place = cause.isOfServer
    ? 'the adapter, beside its name'
    : 'the adapter’s answer to `hello`';
  const offer = (advice: string, line?: string) =>
    line === undefined ? [] : [[advice, line] as const];
  if (mismatch !== undefined) {
    return [
      [`That check saw: ${printable(mismatch.seen)}.`, ''],
      ...(mismatch.advice ? offer(`To correct it: ${printable(mismatch.advice)}.`, '') : []),
      ...offer('The cause may be in the server or in its adapter. To repeat the check:', command),
    ];
  }
  if (cause.suggestedStage) return offer(stageSuggestionSentence(cause.suggestedStage), command);
  if (declarations !== undefined) {
    const bugs = declarations.flatMap(({ lookalike }) =>
      lookalike === undefined
        ? []
        : offer(`First rule out a bug that looks the same: ${lookalike}.`, ''),
    );
    return [...bugs, ...offer(`If the design is intended, add this to ${place}:`, hello)];
  }
  if (rule !== undefined && waivableRuleOf({ rule }) !== undefined) {
    const defect =
      'The paper’s design needs this rule for safety, so look for a defect first. `--fail-on outcome` searches for actual damage.';
    return [
      ...(evidence === 'act' ? offer(defect, '') : []),
      ...offer(`If the library is safe all the same, add this to ${place}:`, hello),
      ...offer('To try without the rule:', command),
    ];
  }
  return rule === undefined
    ? []
    : offer('Users would see this, so a waiver would only hide it.', '');
}

function rerunResultsText({ cases, passed, skipped }: NonNullable<CommonCause['checked']>): string {
  const rest = cases - passed - skipped;
  const parts = [
    `${grouped(passed)} passed`,
    ...(skipped > 0 ? [`${grouped(skipped)} skipped`] : []),
    ...(rest > 0 ? [`${grouped(rest)} still did not pass`] : []),
  ];
  return `With that, ${counted(cases, 'case')} ran again: ${parts.join(', ')}.`;
}
