// The caveats of a result: what was skipped, waived or not checked, and which known bugs occurred.
// All reporters of `run` and `fuzz` print the same sentences about them.

import type { TestResult } from '../../../../dsl/index.ts';
import {
  type EvidenceKind,
  type Gap,
  type SuggestedReport,
  type RuleCounts,
  type RuleCoverage,
  type Stage,
  withDeclarationHint,
} from '../../../../sim/index.ts';
import type { KnownBugSummary } from '../../../bugs/known/summary.ts';
import { counted, type UsedWaiver, waiverText } from '../../../../sim/view/index.ts';
import { type CommonCause, commonCauseSentences } from './common-cause.ts';
import { knownBugLines } from './known-lines.ts';
import { type WarningWithCommand, warningSentences } from './warnings.ts';
import { type StageAdvice, stageAdviceSentences } from './suggested-stage.ts';

export const NOT_CHECKED_LABELS = {
  skipped: 'skipped',
  excused: 'did not apply',
  unchecked: 'not checked',
} as const;

/** The most items that the brief "not checked" line names. */
const NOT_CHECKED_NAMED_MAX = 2;
const TURNED_OFF_CODES = [
  'server/no-power-cuts',
  'server/cannot-cut-power',
  'server/sync-keeps-name',
  'server/tidy-values',
];

/**
 * A gap, which is something that was skipped or not checked, and the number of runs that had it.
 */
export type NotCheckedCount = Pick<Gap, 'kind' | 'code' | 'text'> & { readonly runs: number };

/** The caveats of a result, which the summaries of `run` and `fuzz` share. */
export interface ResultCaveats {
  readonly gaps: readonly NotCheckedCount[];
  /**
   * Whether each rule was checked, waived or off. Undefined if some runs were made by an older
   * Whitewater, which counted no waivers.
   */
  readonly rules?: readonly RuleCoverage[] | undefined;
  /**
   * The `--fail-on` level: the weakest evidence that fails a run, unless its file overrides that.
   */
  readonly failOn?: EvidenceKind;
  /**
   * The stage that was tested. Absent without a stage, or if the tests had different stages. In the
   * latter case, `gaps` lists the stages.
   */
  readonly stage?: Stage | undefined;
  readonly suggestedStage?: StageAdvice | undefined;
  readonly ruleWarnings?: readonly WarningWithCommand[];
  readonly waivers?: readonly UsedWaiver[];
  readonly commonCause?: CommonCause | undefined;
  /**
   * The kind of data that the adapter should report next, so that more is checked. Absent if it
   * reports everything.
   */
  readonly nextStep?: SuggestedReport | undefined;
  /** Sentences about options that had no effect, or that may help. Absent if there are none. */
  readonly optionNotes?: readonly string[] | undefined;
  /** The results for the list of known bugs. Present only with `--known`. */
  readonly knownFindings?: KnownBugSummary | undefined;
}

/** Whether a gap (something that was not checked) says that a whole test was skipped. */
export function isSkippedTestGap({ code }: Pick<Gap, 'code'>): boolean {
  return code.startsWith('test/');
}

/** Whether a gap (something that was not checked) is due to the stage that is tested. */
function isStageGap({ code }: Pick<Gap, 'code'>): boolean {
  return code.startsWith('stage/');
}

/**
 * Selects the gaps (what was not checked) that the summary of a whole command reports. Those that a
 * change to the adapter can close come first.
 */
export function notCheckedForSummary(gaps: readonly NotCheckedCount[]): readonly NotCheckedCount[] {
  const isOfSyncs = ({ code }: NotCheckedCount): boolean => code === 'durability/unseen-syncs';
  if (!gaps.some(isServerGap))
    return [...gaps.filter(isOfSyncs), ...gaps.filter((gap) => !isOfSyncs(gap))];
  // Derive the total number of runs from the most frequent gap (something not checked). Some gap
  // occurs in every run on a server, because no server can do all that the built-in Raft can.
  const total = Math.max(...gaps.filter((gap) => !isSkippedTestGap(gap)).map(({ runs }) => runs));
  const isLasting = (gap: NotCheckedCount): boolean =>
    !isOfSyncs(gap) && (gap.code !== 'server/no-snapshot' || gap.runs === total);
  return [...gaps.filter(isServerGap), ...gaps.filter((gap) => !isServerGap(gap))].filter(
    isLasting,
  );
}

function isServerGap({ code }: NotCheckedCount): boolean {
  return code.startsWith('server/');
}

/**
 * What one run skipped or did not check, each item with a count of 1. A skipped run has only the
 * reason for its skip.
 */
export function notCheckedCountsOfRun({ gaps = [], skipped }: TestResult): NotCheckedCount[] {
  return (skipped === undefined ? gaps : gaps.filter(isSkippedTestGap)).map(
    ({ kind, code, text }) => ({
      kind,
      code,
      text,
      runs: 1,
    }),
  );
}

/**
 * Merges two lists of what was not checked, adding the counts of equal codes. The most frequent
 * item comes first.
 */
export function mergeNotCheckedCounts(
  one: readonly NotCheckedCount[],
  other: readonly NotCheckedCount[],
): readonly NotCheckedCount[] {
  if (other.length === 0) return one;
  const joined = new Map(one.map((gap) => [gap.code, gap]));
  for (const gap of other) {
    const old = joined.get(gap.code);
    joined.set(gap.code, old === undefined ? gap : { ...old, runs: old.runs + gap.runs });
  }
  return [...joined.values()].sort((a, b) => b.runs - a.runs || (a.code < b.code ? -1 : 1));
}

/** The waivers that one run used, each with a count of 1. A skipped run has none. */
export function waiverCountsOfRun({ waived = [], skipped }: TestResult): RuleCounts['waived'] {
  return Object.fromEntries(
    (skipped === undefined ? waived : []).toSorted().map((name) => [name, 1]),
  );
}

export function sumWaiverCounts(
  one: RuleCounts['waived'],
  other: RuleCounts['waived'],
): RuleCounts['waived'] {
  const names = Object.keys({ ...one, ...other }).sort();
  return Object.fromEntries(names.map((name) => [name, (one[name] ?? 0) + (other[name] ?? 0)]));
}

/** Returns all caveats of a result as sentences, for reports that have no sections. */
export function caveatSentences(account: ResultCaveats): string[] {
  return [
    ...stageAdviceSentences(account.suggestedStage),
    ...commonCauseSentences(account.commonCause),
    ...warningSentences(account.ruleWarnings),
    ...caveatLines(account),
  ];
}

/** A sentence for each used waiver, each thing not checked, each known bug and each note. */
export function caveatLines(account: ResultCaveats): string[] {
  const { gaps, waivers = [], knownFindings, optionNotes = [], nextStep } = account;
  return [
    ...waivers.map((one) => `waived in ${counted(one.runs, 'run')}: ${waiverText(one)}`),
    ...gaps.map(
      ({ kind, code, runs, text }) =>
        `${NOT_CHECKED_LABELS[kind]} in ${counted(runs, 'run')}: ${kind === 'skipped' ? withDeclarationHint(text, code) : text}`,
    ),
    ...(knownFindings === undefined ? [] : knownBugLines(knownFindings)),
    ...optionNotes.map((note) => `note: ${note}`),
    ...(nextStep === undefined ? [] : [adapterNextStepLine(nextStep)]),
  ];
}

/** For `--verbose`: a sentence for each exemption that a rule used. */
export function exemptionLines({ rules = [] }: ResultCaveats): string[] {
  return rules.flatMap(({ rule, waivers = [] }) =>
    waivers.flatMap(({ waiver, reason, stillChecked, runs }) =>
      stillChecked === undefined
        ? []
        : `exempt in ${counted(runs, 'run')}: ${rule}/${waiver}: ${reason}. Still checked: ${stillChecked}.`,
    ),
  );
}

/**
 * Like `caveatLines`, but with a single "not checked" line for all that was waived, skipped or not
 * checked. Tests that did not reach their intended state keep their own lines. `areUsual` means
 * that unchecked items are expected, as in random runs of the built-in Raft: the "not checked" line
 * then appears only if there is a waiver or a stage.
 */
export function briefCaveatLines(account: ResultCaveats, areUsual = false): string[] {
  const { waivers = [] } = account;
  const gaps = notCheckedForSummary(account.gaps).filter(
    (gap) => !isUnreachedStateGap(gap) && !isSkippedTestGap(gap),
  );
  const subjectOf = ({ text }: NotCheckedCount): string => text.split(':', 1)[0];
  // Only the adapter shows that these were turned off, so they come first.
  const turnedOff = gaps.filter(({ code }) => TURNED_OFF_CODES.includes(code)).map(subjectOf);
  const subjects = new Set([
    ...turnedOff,
    ...gaps.filter(isStageGap).map(({ text }) => text.replace(/.*: /, '')),
    ...waivers.map(({ rule }) => `${rule} (waived)`),
    ...gaps.filter((gap) => !isStageGap(gap)).map(subjectOf),
  ]);
  const isUsual = areUsual && waivers.length + turnedOff.length === 0 && !gaps.some(isStageGap);
  const named = [...subjects].slice(0, NOT_CHECKED_NAMED_MAX).join('; ');
  const more =
    subjects.size > NOT_CHECKED_NAMED_MAX ? `; ${subjects.size - NOT_CHECKED_NAMED_MAX} more` : '';
  return [
    ...(isUsual || subjects.size === 0
      ? []
      : [`not checked: ${named}${more} (--verbose says why)`]),
    ...caveatLines({ ...account, gaps: account.gaps.filter(isUnreachedStateGap), waivers: [] }),
  ];
}

export function adapterNextStepLine({ report, rules, tests = 0 }: SuggestedReport): string {
  const more = tests === 0 ? '' : ` and ${counted(tests, 'test')}`;
  return `next step: \`${report}\` in the adapter’s \`reports\` would add ${counted(rules, 'rule')}${more}`;
}

/**
 * Whether a "not checked" item says that a test did not reach its intended state, as when an
 * `aim for` line timed out.
 */
export function isUnreachedStateGap({ code }: Pick<NotCheckedCount, 'code'>): boolean {
  return code.startsWith('state/');
}
