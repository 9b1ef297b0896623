// How strong the evidence of a finding is, and which findings fail a run.

import type { PropertyId } from './properties.ts';
import type { Stage } from '../declared/stage.ts';

/**
 * The strongest first. `outcome`: an application or operator sees it. `act`: a node sent, stored or applied
 * something that the paper's safety argument rules out. `convention`: it is read from the status, is a timing
 * bound, or is only the paper's way.
 */
export const EVIDENCE_KINDS = ['outcome', 'act', 'convention'] as const;

export type EvidenceKind = (typeof EVIDENCE_KINDS)[number];

/** Whether a finding fails a run. Otherwise it is a warning. */
export function fails(evidence: EvidenceKind, failOn: EvidenceKind): boolean {
  return EVIDENCE_KINDS.indexOf(evidence) <= EVIDENCE_KINDS.indexOf(failOn);
}

/** The first time in a run that a rule broke with evidence too weak to fail it. The run went on. */
export interface RuleWarning {
  /** `statement` for a claim of the suite, whose rule is `status-claim` or `log-claim`. */
  readonly property: PropertyId | 'statement';
  readonly rule: string;
  readonly evidence: EvidenceKind;
  /** Whether data can be lost or a read be stale if the rule is really broken. */
  readonly guardsSafety: boolean;
  readonly tick: number;
  readonly message: string;
  /** Set if no `failOn` makes it fail. */
  readonly onlyWarns?: true;
}

/** A rule that does not apply to a library, and why that is safe. */
export interface RuleWaiver {
  readonly rule: string;
  readonly reason: string;
  /** If set, a timing rule is waived only for so many minimum election timeouts. */
  readonly timeouts?: number | undefined;
}

/** Which findings fail a run. */
export interface Strictness {
  /** The weakest evidence that fails. Weaker findings are warnings. Default: what the adapter asks for, or `convention`. */
  readonly failOn?: EvidenceKind | undefined;
  /** Codes of rules that do not apply. Outcomes cannot be waived. */
  readonly waive?: readonly string[] | undefined;
  /** How far the Raft is written. What comes later is not tested. Default: everything is. */
  readonly stage?: Stage | undefined;
}
