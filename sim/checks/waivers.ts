// Why a violation may not count: a rule declares an exemption, or a user or an adapter waives the rule.

import { GAP_REASONS } from '../common/findings/gaps.ts';

/** A case in which a rule would fail on a correct implementation, and checks a weaker condition instead. */
export interface Exemption {
  /** The design or state in which the exemption applies, as a clause: "the disk already has a newer term". */
  readonly when: string;
  /** The weaker condition that is still checked, as a clause. */
  readonly still: string;
}

/**
 * The texts for why a rule was not enforced, other than its exemptions: a check was skipped, or the rule has
 * a waiver.
 */
export const WAIVERS = {
  ...GAP_REASONS,
  'by-adapter': 'the adapter waives it',
  'by-user': '`--waive` or a `waive` line names it',
} as const;
