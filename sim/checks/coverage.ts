// Rule coverage: for each rule, whether a set of runs checked it fully, used an exemption or waiver, or had
// it off.

import type { Implementation } from '../common/declared/implementation.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import { adapterRule } from './adapter-rules.ts';
import { EXEMPTIONS, RULES, reasonRuleIsOff } from './catalogue.ts';
import type { Rule } from './rule.ts';
import { type Exemption, WAIVERS } from './waivers.ts';

export interface RuleCoverage {
  readonly rule: string;
  readonly property: PropertyId;
  readonly evidence: Rule['evidence'];
  /** `checked`: the rule applied in full in every run. `waived`: some run used an exemption or a waiver. */
  readonly status: 'checked' | 'waived' | 'off';
  /** Why the rule is off. */
  readonly reason?: string;
  /** The exemptions and waivers that runs have used, most frequent first. */
  readonly waivers?: readonly {
    readonly waiver: string;
    readonly reason: string;
    /** For an exemption: the weaker condition that the rule checked instead. */
    readonly stillChecked?: string;
    readonly runs: number;
  }[];
}

/** The totals of a set of runs on one implementation, from which rule coverage is computed. */
export interface RuleCounts {
  /** Runs that were not skipped. */
  readonly runs: number;
  /** By rule: why it is off on the implementation. */
  readonly off: Readonly<Record<string, string>>;
  /** By `rule/name` of an exemption or waiver: how many runs used it. */
  readonly waived: Readonly<Record<string, number>>;
  /**
   * What runs reported as "not checked", with the number of runs. Each counts for all rules of its property
   * or part.
   */
  readonly gaps: readonly { readonly code: string; readonly runs: number }[];
}

export function rulesOff(about: Implementation): RuleCounts['off'] {
  return Object.fromEntries(
    RULES.flatMap((rule) => {
      const reason = reasonRuleIsOff(rule, about);
      return reason === undefined ? [] : [[rule.code, reason]];
    }),
  );
}

/**
 * The coverage of every rule, in the order of `RULES`. Adapter-defined rules are unknown until they are
 * broken, so only those that were waived are appended.
 */
export function ruleCoverage(counts: RuleCounts): readonly RuleCoverage[] {
  const waivedCodes = new Set(Object.keys(counts.waived).map((name) => name.split('/')[0]));
  const ofAdapter = [...waivedCodes].sort().flatMap((code) => adapterRule(code) ?? []);
  return [...RULES, ...ofAdapter].map((rule) => {
    const names = { rule: rule.code, property: rule.property, evidence: rule.evidence };
    const waivers = waiversOf(rule, counts);
    const never = waivers.find(
      ({ waiver, runs }) => waiver === 'turned-off' && runs === counts.runs,
    );
    const reason = counts.off[rule.code] ?? (counts.runs === 0 ? 'no test ran' : never?.reason);
    if (reason !== undefined) return { ...names, status: 'off', reason };
    return waivers.length === 0
      ? { ...names, status: 'checked' }
      : { ...names, status: 'waived', waivers };
  });
}

function waiversOf(rule: Rule, { waived, gaps }: RuleCounts): NonNullable<RuleCoverage['waivers']> {
  // A skipped final check does not affect the rules of `convergence` that apply during the run.
  const isAbout = rule.property !== 'convergence' || 'stalled' in rule.on;
  const subjects = [...(isAbout ? [rule.property] : []), ...(rule.parts ?? [])];
  const ownGaps = gaps.filter(({ code }) => subjects.some((subject) => code.startsWith(subject)));
  const isWaived = Object.keys(waived).some((name) => name.startsWith(rule.code));
  if (!isWaived && ownGaps.length === 0) return [];
  const reasons: Record<string, string> = { ...WAIVERS };
  for (const [name, { when }] of Object.entries<Exemption>(rule.exemptions)) reasons[name] = when;
  const all = Object.entries(reasons).map(([waiver, reason]) => {
    const inGaps = ownGaps.filter(({ code }) =>
      subjects.some((subject) => code === `${subject}/${waiver}`),
    );
    // Take the maximum and not the sum, because one run may be in several of these counts.
    const runs = Math.max(waived[`${rule.code}/${waiver}`] ?? 0, ...inGaps.map((gap) => gap.runs));
    const declared = EXEMPTIONS.get(`${rule.code}/${waiver}`);
    return { waiver, reason, ...(declared && { stillChecked: declared.still }), runs };
  });
  return all.filter(({ runs }) => runs > 0).sort((one, other) => other.runs - one.runs);
}
