// Why a rule may let something pass that looks like a breach.

import { GAP_REASONS } from '../common/findings/gaps.ts';

/** A case in which a rule would fail on a correct implementation, and checks a weaker condition instead. */
export interface Exemption {
  /** The design or state that permits it, as a clause: "the disk already has a newer term". */
  readonly when: string;
  /** The weaker condition that is still checked, as a clause. */
  readonly still: string;
}

/** What can waive a rule besides its exemptions: a check that did not run, the adapter, and the user. */
export const WAIVERS = {
  ...GAP_REASONS,
  'by-adapter': 'the adapter waives it',
  'by-user': '`--waive` or a `waive` line names it',
} as const;
