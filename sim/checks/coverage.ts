// For each rule, whether some runs checked it, waived it, or had it off, and why.

import type { Implementation } from '../common/declared/implementation.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import { adapterRule } from './adapter-rules.ts';
import { EXEMPTIONS, RULES, whyOff } from './catalogue.ts';
import type { Rule } from './rule.ts';
import { type Exemption, WAIVERS } from './waivers.ts';

export interface RuleCoverage {
  readonly rule: string;
  readonly property: PropertyId;
  readonly evidence: Rule['evidence'];
  /** `checked`: on in every run, and never waived. `waived`: on, but some runs let something pass. */
  readonly status: 'checked' | 'waived' | 'off';
  /** Why it is off. */
  readonly reason?: string;
  /** The most frequent first. */
  readonly waivers?: readonly {
    readonly waiver: string;
    readonly reason: string;
    /** For an exemption that the rule declares: what it checked instead. */
    readonly stillChecked?: string;
    readonly runs: number;
  }[];
}

/** What some runs on one implementation came to. */
export interface RuleCounts {
  /** Runs that were not skipped. */
  readonly runs: number;
  /** By rule: why it is off on the implementation. */
  readonly off: Readonly<Record<string, string>>;
  /** By `rule/waiver`: the runs that used it. */
  readonly waived: Readonly<Record<string, number>>;
  /** The gaps of the runs. One about a property, or a part of one, waives its rules. */
  readonly gaps: readonly { readonly code: string; readonly runs: number }[];
}

export function rulesOff(about: Implementation): RuleCounts['off'] {
  return Object.fromEntries(
    RULES.flatMap((rule) => {
      const reason = whyOff(rule, about);
      return reason === undefined ? [] : [[rule.code, reason]];
    }),
  );
}

/** In the order of the rules. Those of an adapter are known only once they are broken, so only waived ones follow. */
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
  // What keeps a cluster from recovering at the end says nothing about the rules that watched it until then.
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
    // One run may be in several of these counts.
    const runs = Math.max(waived[`${rule.code}/${waiver}`] ?? 0, ...inGaps.map((gap) => gap.runs));
    const declared = EXEMPTIONS.get(`${rule.code}/${waiver}`);
    return { waiver, reason, ...(declared && { stillChecked: declared.still }), runs };
  });
  return all.filter(({ runs }) => runs > 0).sort((one, other) => other.runs - one.runs);
}
