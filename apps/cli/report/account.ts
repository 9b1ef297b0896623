// What a pass does not say: what was skipped, waived or not checked, and which known bugs came
// up. All reporters of `run` and `fuzz` print the same sentences.

import type { TestResult } from '../../../dsl/index.ts';
import {
  type EvidenceKind,
  type Gap,
  type SuggestedReport,
  type RuleCounts,
  type RuleCoverage,
  type Stage,
  withDeclarationHint,
} from '../../../sim/index.ts';
import type { KnownSummary } from '../../system/known/summary.ts';
import { counted, type UsedWaiver, waiverText } from '../../../sim/view/index.ts';
import { type CommonCause, commonCauseSentences } from './common-cause.ts';
import { knownLines } from './known-lines.ts';
import { type ShownWarning, warningSentences } from './warnings.ts';
import { type StageAdvice, stageSentences } from './suggested-stage.ts';

export const GAP_LABELS = {
  skipped: 'skipped',
  excused: 'did not apply',
  unchecked: 'not checked',
} as const;

/** The most subjects of a brief line. */
const NAMED_MAX = 2;

/** A gap, and how many runs had it. */
export type CountedGap = Pick<Gap, 'kind' | 'code' | 'text'> & { readonly runs: number };

/** The part of a summary that `run` and `fuzz` share. */
export interface Account {
  readonly gaps: readonly CountedGap[];
  /** Undefined if some of the runs were made by a version that counted no waivers. */
  readonly rules?: readonly RuleCoverage[] | undefined;
  /** The weakest evidence that failed a run, unless its file said otherwise. */
  readonly failOn?: EvidenceKind;
  /** Absent if everything was tested, or if tests had different stages, which `gaps` then has. */
  readonly stage?: Stage | undefined;
  readonly suggestedStage?: StageAdvice | undefined;
  readonly ruleWarnings?: readonly ShownWarning[];
  readonly waivers?: readonly UsedWaiver[];
  readonly commonCause?: CommonCause | undefined;
  /** If the adapter does not report everything. */
  readonly nextStep?: SuggestedReport | undefined;
  /** Sentences about options that had no effect, or that may help. Absent if there are none. */
  readonly optionNotes?: readonly string[] | undefined;
  /** With `--known`. */
  readonly knownFindings?: KnownSummary | undefined;
}

/** Whether a gap says that a whole test was skipped. */
export function isWholeTest({ code }: Pick<Gap, 'code'>): boolean {
  return code.startsWith('test/');
}

/** Whether a gap says what a stage leaves out. */
function isOfStage({ code }: Pick<Gap, 'code'>): boolean {
  return code.startsWith('stage/');
}

/** The gaps of a whole session. Those that a change of the adapter can close come first. */
export function lastingGaps(gaps: readonly CountedGap[]): readonly CountedGap[] {
  const isOfSyncs = ({ code }: CountedGap): boolean => code === 'durability/unseen-syncs';
  if (!gaps.some(isOfServer))
    return [...gaps.filter(isOfSyncs), ...gaps.filter((gap) => !isOfSyncs(gap))];
  // Some gap is in every run, because no server can do all that the built-in Raft can.
  const total = Math.max(...gaps.filter((gap) => !isWholeTest(gap)).map(({ runs }) => runs));
  const isLasting = (gap: CountedGap): boolean =>
    !isOfSyncs(gap) && (gap.code !== 'server/no-snapshot' || gap.runs === total);
  return [...gaps.filter(isOfServer), ...gaps.filter((gap) => !isOfServer(gap))].filter(isLasting);
}

function isOfServer({ code }: CountedGap): boolean {
  return code.startsWith('server/');
}

/** The gaps of one run. Of a skipped one, only the reason counts. */
export function countedGaps({ gaps = [], skipped }: TestResult): CountedGap[] {
  return (skipped === undefined ? gaps : gaps.filter(isWholeTest)).map(({ kind, code, text }) => ({
    kind,
    code,
    text,
    runs: 1,
  }));
}

/** Each code once, the most frequent first. */
export function joinedGaps(
  one: readonly CountedGap[],
  other: readonly CountedGap[],
): readonly CountedGap[] {
  if (other.length === 0) return one;
  const joined = new Map(one.map((gap) => [gap.code, gap]));
  for (const gap of other) {
    const old = joined.get(gap.code);
    joined.set(gap.code, old === undefined ? gap : { ...old, runs: old.runs + gap.runs });
  }
  return [...joined.values()].sort((a, b) => b.runs - a.runs || (a.code < b.code ? -1 : 1));
}

/** The waivers of one run. Those of a skipped one do not count. */
export function countedWaivers({ waived = [], skipped }: TestResult): RuleCounts['waived'] {
  return Object.fromEntries(
    (skipped === undefined ? waived : []).toSorted().map((name) => [name, 1]),
  );
}

export function joinedWaivers(
  one: RuleCounts['waived'],
  other: RuleCounts['waived'],
): RuleCounts['waived'] {
  const names = Object.keys({ ...one, ...other }).sort();
  return Object.fromEntries(names.map((name) => [name, (one[name] ?? 0) + (other[name] ?? 0)]));
}

/** All of an account as sentences, for reports that have no sections. */
export function accountSentences(account: Account): string[] {
  return [
    ...stageSentences(account.suggestedStage),
    ...commonCauseSentences(account.commonCause),
    ...warningSentences(account.ruleWarnings),
    ...accountLines(account),
  ];
}

/** A sentence for each used waiver, each gap, each known bug and each note. */
export function accountLines(account: Account): string[] {
  const { gaps, waivers = [], knownFindings, optionNotes = [], nextStep } = account;
  return [
    ...waivers.map((one) => `waived in ${counted(one.runs, 'run')}: ${waiverText(one)}`),
    ...gaps.map(
      ({ kind, code, runs, text }) =>
        `${GAP_LABELS[kind]} in ${counted(runs, 'run')}: ${kind === 'skipped' ? withDeclarationHint(text, code) : text}`,
    ),
    ...(knownFindings === undefined ? [] : knownLines(knownFindings)),
    ...optionNotes.map((note) => `note: ${note}`),
    ...(nextStep === undefined ? [] : [nextStepLine(nextStep)]),
  ];
}

/** For `--verbose`: a sentence for each exemption that a rule used. */
export function exemptionLines({ rules = [] }: Account): string[] {
  return rules.flatMap(({ rule, waivers = [] }) =>
    waivers.flatMap(({ waiver, reason, stillChecked, runs }) =>
      stillChecked === undefined
        ? []
        : `exempt in ${counted(runs, 'run')}: ${rule}/${waiver}: ${reason}. Still checked: ${stillChecked}.`,
    ),
  );
}

/**
 * `accountLines` with one line for all that was waived, skipped or not checked. Missed aims stay.
 * If the gaps `areUsual`, as in random runs of the built-in Raft, only a waiver or a stage gets it.
 */
export function briefAccountLines(account: Account, areUsual = false): string[] {
  const { waivers = [] } = account;
  const gaps = lastingGaps(account.gaps).filter((gap) => !isMissedAim(gap) && !isWholeTest(gap));
  const subjects = new Set([
    ...gaps.filter(isOfStage).map(({ text }) => text.replace(/.*: /, '')),
    ...waivers.map(({ rule }) => `${rule} (waived)`),
    ...gaps.filter((gap) => !isOfStage(gap)).map(({ text }) => text.split(':', 1)[0]),
  ]);
  const isUsual = areUsual && waivers.length === 0 && !gaps.some(isOfStage);
  const named = [...subjects].slice(0, NAMED_MAX).join('; ');
  const more = subjects.size > NAMED_MAX ? `; ${subjects.size - NAMED_MAX} more` : '';
  return [
    ...(isUsual || subjects.size === 0
      ? []
      : [`not checked: ${named}${more} (--verbose says why)`]),
    ...accountLines({ ...account, gaps: account.gaps.filter(isMissedAim), waivers: [] }),
  ];
}

export function nextStepLine({ report, rules, tests = 0 }: SuggestedReport): string {
  const more = tests === 0 ? '' : ` and ${counted(tests, 'test')}`;
  return `next step: \`${report}\` in the adapter’s \`reports\` would add ${counted(rules, 'rule')}${more}`;
}

/** Whether a gap is the remark of an `aim for` that timed out. */
export function isMissedAim({ code }: Pick<CountedGap, 'code'>): boolean {
  return code.startsWith('state/');
}
