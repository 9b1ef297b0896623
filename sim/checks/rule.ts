// How a rule is declared. A rule is one object, from which its row in the manual, the events that it gets and
// its line in the coverage report are all derived.

import type { NodeId } from '../../core/index.ts';
import { WORLD } from '../common/endpoint.ts';
import type { Level } from '../common/findings/finding.ts';
import type { GapPart } from '../common/findings/gaps.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import type { Violation } from '../common/findings/violation.ts';
import type { RuleRequirement } from './design.ts';
import type { RuleEvents } from './events.ts';
import type { Ledger } from './facts/ledger.ts';
import type { Exemption } from './waivers.ts';
import type { AdapterReport } from '../common/declared/model.ts';
import type { CheckedWorld } from './checked-world.ts';

/** A rule's description of a violation. `Check.fail` adds the property, the rule and the node. */
export type Breach = Omit<Violation, 'property' | 'rule' | 'tick' | 'node'>;

/**
 * What a rule's handlers get: the world to inspect, the rule's own state there, and two ways to give a
 * verdict.
 */
export interface Check<State = unknown, ExemptionName extends string = never> {
  readonly world: CheckedWorld;
  /** The leaders, votes and committed entries of the run so far. */
  readonly ledger: Ledger;
  readonly state: State;
  /** Reports a violation of the rule by a node, or by the whole cluster if `node` is `WORLD`. */
  fail(node: NodeId, breach: Breach): void;
  /**
   * Records that an exemption applies where the rule would otherwise fail. Coverage reports count such runs.
   */
  exempt(name: ExemptionName): void;
}

/**
 * A rule's event handlers. A handler that calls neither `fail` nor `exempt` means that the rule is met, or
 * does not apply.
 */
export type RuleHandlers<State, ExemptionName extends string> = {
  readonly [Event in keyof RuleEvents]?: (
    check: Check<State, ExemptionName>,
    ...details: Parameters<RuleEvents[Event]>
  ) => void;
};

interface RuleDeclaration<Code extends string, State, ExemptionName extends string> {
  readonly property: PropertyId;
  /** The rule's id. It must never change, because lists of known bugs refer to it. */
  readonly code: Code;
  /** The title of a failure report, in words that a user of the cluster knows. A `Breach` may override it. */
  readonly headline: string;
  /**
   * What kind of evidence shows a violation. A `Breach` may override it, as with `convention` if only a
   * status shows it.
   */
  readonly evidence: EvidenceKind;
  /** For an outcome: whether users may waive it all the same, as a stall that their design accepts. */
  readonly isWaivable?: true;
  /**
   * For a convention: the part of it that no correct Raft breaks, as a clause for the manual. The `Breach` then
   * has the evidence `act`.
   */
  readonly isActIf?: string;
  /**
   * For a convention: whether safety depends on it in the paper's design, although other designs do without.
   * It is then a bug in `lab`, whose course prescribes that design.
   */
  readonly paperReliesOnIt?: true;
  /** For a convention: whether lease reads depend on it. */
  readonly guardsLeases?: true;
  /**
   * The codes of conventions that detect the same bug earlier. This rule stays silent if the run has already
   * ended, or if one of them was accepted as a known bug.
   */
  readonly actFormOf?: readonly string[];
  /** One sentence that is true of every correct implementation. */
  readonly says: string;
  readonly source: string;
  /** Default: the level of the property. */
  readonly level?: Level;
  /** What the implementation must support, besides the needs of the property. Otherwise the rule is off. */
  readonly needs?: readonly RuleRequirement[];
  /** What an adapter must report, or else the rule is off. Default: everything. */
  readonly reports?: readonly AdapterReport[];
  /** The exemptions, by the name that is passed to `exempt`. Each needs its two cases in `test/checks/exemptions/`. */
  readonly exemptions?: Readonly<Record<ExemptionName, Exemption>>;
  /**
   * The optional parts of the checks that the rule belongs to, such as `final-reads`. Coverage counts runs
   * that skip them.
   */
  readonly parts?: readonly GapPart[];
  /**
   * Creates the rule's private state. Its arrays, maps and sets are copied with the world. Other objects in
   * it are shared between copies, so replace them instead of changing them.
   */
  readonly state?: () => State;
  readonly on: RuleHandlers<NoInfer<State>, NoInfer<ExemptionName>>;
}

export interface Rule<
  Code extends string = string,
  ExemptionName extends string = never,
> extends Omit<RuleDeclaration<Code, object, ExemptionName>, 'on' | 'exemptions'> {
  readonly exemptions: Readonly<Record<ExemptionName, Exemption>>;
  readonly on: { readonly [Event in keyof RuleEvents]?: (...details: never[]) => void };
  /**
   * The rule's position in `rules/index.ts`. It is stored because a module lists its exports by name, not in
   * that order.
   */
  readonly place: number;
}

let declaredRuleCount = 0;

/** Declares a rule. It takes effect once it is in the list of `rules/index.ts`. */
export function rule<
  const Code extends string,
  State extends object = object,
  const ExemptionName extends string = never,
>(declaration: RuleDeclaration<Code, State, ExemptionName>): Rule<Code, NoInfer<ExemptionName>> {
  const { exemptions = {} as Record<ExemptionName, Exemption> } = declaration;
  return { ...declaration, exemptions, place: declaredRuleCount++ };
}

/** The fields that a related rule inherits from this one, for use as `...like(firstRule)`. */
export function like(first: Rule) {
  const { property, evidence, paperReliesOnIt, guardsLeases, source, needs, reports, parts } =
    first;
  return {
    property,
    evidence,
    source,
    ...(paperReliesOnIt && { paperReliesOnIt }),
    ...(guardsLeases && { guardsLeases }),
    ...(needs && { needs }),
    ...(reports && { reports }),
    ...(parts && { parts }),
  };
}

/** Fails a rule on the event `stalled`. `missing` says what the cluster has not achieved. */
export function reportNotRecovered(check: Check, missing: string): void {
  check.fail(WORLD, { message: missing, expected: 'the cluster recovers', observed: missing });
}
