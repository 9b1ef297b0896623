// A rule is one declared object. Its code, its row in the manual, the events that reach it and its line
// in the coverage of rules all follow from that.

import type { NodeId } from '../../core/index.ts';
import { WORLD } from '../common/endpoint.ts';
import type { Level } from '../common/findings/finding.ts';
import type { GapPart } from '../common/findings/gaps.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import type { Violation } from '../common/findings/violation.ts';
import type { World } from '../world.ts';
import type { Need } from './design.ts';
import type { RuleEvents } from './events.ts';
import type { Ledger } from './facts/ledger.ts';
import type { Exemption } from './waivers.ts';
import type { Report } from '../common/declared/model.ts';

/** What a rule says when it is broken. */
export type Breach = Omit<Violation, 'property' | 'rule' | 'tick' | 'node'>;

/** A rule in one world. */
export interface Check<State = unknown, Waiver extends string = never> {
  readonly world: World;
  /** The leaders, votes and committed entries of the run so far. */
  readonly ledger: Ledger;
  readonly state: State;
  /** The rule is broken at a node, or at `WORLD`. */
  fail(node: NodeId, breach: Breach): void;
  /** The rule would fail here, but one of its exemptions applies. Reports count the run. */
  waive(waiver: Waiver): void;
}

/** A handler that just returns says that the rule holds, or does not apply. */
export type Handlers<State, Waiver extends string> = {
  readonly [Event in keyof RuleEvents]?: (
    check: Check<State, Waiver>,
    ...details: Parameters<RuleEvents[Event]>
  ) => void;
};

interface Declaration<Code extends string, State, Waiver extends string> {
  readonly property: PropertyId;
  /** Known findings match the code, so it never changes. */
  readonly code: Code;
  /** What happened, in a few words that a user of the cluster knows. A breach may have a more exact one. */
  readonly headline: string;
  /** A breach may name weaker evidence, such as `convention` if only a status shows it. */
  readonly evidence: EvidenceKind;
  /** For a convention: whether Raft's safety argument rests on it, or that of leases. Every `act` does. */
  readonly guardsSafety?: boolean | 'with-leases';
  /** Conventions that see the same defect first. If one has ended the run, or is known, this adds nothing. */
  readonly actFormOf?: readonly string[];
  /** One sentence that is true of every correct implementation. */
  readonly says: string;
  readonly source: string;
  /** Default: the level of the property. */
  readonly level?: Level;
  /** Without all of these needs, and those of its property, the rule is off, and reports say why. */
  readonly needs?: readonly Need[];
  /** What an adapter must report for the rule, or else that is off. Default: everything. */
  readonly reports?: readonly Report[];
  /** The exemptions, by the name that is passed to `waive`. Each needs its two cases in `test/checks/exemptions/`. */
  readonly exemptions?: Readonly<Record<Waiver, Exemption>>;
  /** The parts of a run in which the rule is checked, if these can be left out as a whole. */
  readonly parts?: readonly GapPart[];
  /**
   * What only this rule remembers. Its lists, maps and sets are copied with the world. Other objects in
   * it are shared between copies, so replace them instead of changing them.
   */
  readonly state?: () => State;
  readonly on: Handlers<NoInfer<State>, NoInfer<Waiver>>;
}

export interface Rule<Code extends string = string, Waiver extends string = never> extends Omit<
  Declaration<Code, object, Waiver>,
  'on' | 'exemptions'
> {
  readonly exemptions: Readonly<Record<Waiver, Exemption>>;
  readonly on: { readonly [Event in keyof RuleEvents]?: (...details: never[]) => void };
  /** The rule's place in `rules/index.ts`. A module sorts its exports by name, so they cannot tell that. */
  readonly place: number;
}

let declared = 0;

/** Declares a rule. It takes effect once it is in the list of `rules/index.ts`. */
export function rule<
  const Code extends string,
  State extends object = object,
  const Waiver extends string = never,
>(declaration: Declaration<Code, State, Waiver>): Rule<Code, NoInfer<Waiver>> {
  const { exemptions = {} as Record<Waiver, Exemption> } = declaration;
  return { ...declaration, exemptions, place: declared++ };
}

/** What a rule shares with an earlier one about the same subject: its property, evidence, source and conditions. */
export function like({ property, evidence, source, needs, reports, parts }: Rule) {
  return {
    property,
    evidence,
    source,
    ...(needs && { needs }),
    ...(reports && { reports }),
    ...(parts && { parts }),
  };
}

/** For the event `stalled`: says what the cluster has not achieved. The report adds the rest. */
export function reportMissing(check: Check, missing: string): void {
  check.fail(WORLD, { message: missing, expected: 'the cluster recovers', observed: missing });
}
