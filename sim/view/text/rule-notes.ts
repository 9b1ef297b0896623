// Notes on violations that did not fail a run: warnings, and rules that the user or the adapter waived.

import type { RuleWaiver, RuleWarning } from '../../index.ts';

/** A rule that broke in some runs, but that the adapter or the user has waived. */
export interface UsedWaiver {
  readonly rule: string;
  readonly waiver: 'by-adapter' | 'by-user';
  /** The reason that the adapter gives for its waiver. */
  readonly reason?: string;
  readonly runs: number;
}

/**
 * Lists the user's and the adapter's waivers that took effect. `waived` counts runs by `rule/waiver`, and
 * `declared` has the adapter's waivers with their reasons.
 */
export function usedWaivers(
  waived: Readonly<Record<string, number>>,
  declared: readonly RuleWaiver[] = [],
): UsedWaiver[] {
  return Object.entries(waived).flatMap(([name, runs]): UsedWaiver[] => {
    const [rule, waiver] = name.split('/');
    if (waiver === 'by-user') return [{ rule, waiver, runs }];
    if (waiver !== 'by-adapter') return [];
    const reason = declared.find((one) => one.rule === rule)?.reason;
    return [{ rule, waiver, ...(reason !== undefined && { reason }), runs }];
  });
}

export function waiverText({ rule, waiver, reason }: UsedWaiver): string {
  if (waiver === 'by-user') return `${rule}, as you asked`;
  return `${rule}, by the adapter${reason === undefined ? '' : `: ${reason}`}`;
}

/**
 * A sentence for each warning and each used waiver of a run. With `isBrief`, the waivers share one sentence.
 * The caller must still escape the sentences with `printable`.
 */
export function ruleNotes(
  result: { readonly warnings?: readonly RuleWarning[]; readonly waived?: readonly string[] },
  declared?: readonly RuleWaiver[],
  isBrief = false,
): string[] {
  const { warnings = [], waived = [] } = result;
  const used = usedWaivers(Object.fromEntries(waived.map((name) => [name, 1])), declared);
  return [
    ...warnings.map(
      ({ rule, evidence, guardsSafety, tick, message }) =>
        `${guardsSafety ? 'safety warning' : 'warning'}: ${rule}${isBrief ? '' : ` (${evidence})`} in tick ${tick}: ${message}`,
    ),
    ...(isBrief && used.length > 1
      ? [`waived: ${used.map(({ rule }) => rule).join(', ')} (--verbose says why)`]
      : used.map((waiver) => `waived: ${waiverText(waiver)}`)),
  ];
}
