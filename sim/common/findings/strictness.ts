// How strong the evidence of a finding is, and which findings fail a run.

import type { PropertyId } from './properties.ts';
import type { Stage } from '../declared/stage.ts';

/**
 * The kinds of evidence for a violation, strongest first.
 * - `outcome`: an application or an operator sees the failure.
 * - `act`: a node sent, stored or applied something that the paper's safety argument rules out.
 * - `convention`: the violation shows only in a node's status, exceeds a timing bound, or merely departs from
 *   the paper's way of doing things.
 */
export const EVIDENCE_KINDS = ['outcome', 'act', 'convention'] as const;

export type EvidenceKind = (typeof EVIDENCE_KINDS)[number];

/** Whether a finding fails a run. Otherwise it is a warning. */
export function isFailingEvidence(evidence: EvidenceKind, failOn: EvidenceKind): boolean {
  return EVIDENCE_KINDS.indexOf(evidence) <= EVIDENCE_KINDS.indexOf(failOn);
}

/** The first violation of a rule in a run, where the evidence is too weak to fail the run. */
export interface RuleWarning {
  /** `statement` if an assertion in a test of the suite failed. `rule` is then `status-claim` or `log-claim`. */
  readonly property: PropertyId | 'statement';
  readonly rule: string;
  readonly evidence: EvidenceKind;
  /** Whether data can be lost or a read be stale if the rule is really broken. */
  readonly guardsSafety: boolean;
  readonly tick: number;
  readonly message: string;
  /** Set if this stays a warning with every value of `failOn`. */
  readonly onlyWarns?: true;
}

/** A rule that does not apply to a library, and why that is safe. */
export interface RuleWaiver {
  readonly rule: string;
  readonly reason: string;
  /** If set, the waiver of a timing rule lasts only this many minimum election timeouts. */
  readonly timeouts?: number | undefined;
}

/** Which findings fail a run. */
export interface Strictness {
  /** The weakest evidence that fails. Weaker findings are warnings. Default: what the adapter asks for, or `convention`. */
  readonly failOn?: EvidenceKind | undefined;
  /** The codes of the rules to turn off. User-visible failures cannot be waived. */
  readonly waive?: readonly string[] | undefined;
  /** How much of the Raft is written. Later stages are not tested. Default: everything is tested. */
  readonly stage?: Stage | undefined;
}
