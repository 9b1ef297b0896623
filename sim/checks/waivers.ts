// Why a rule may let something pass that looks like a breach.

import { GAP_REASONS } from '../common/gaps.ts';

/** A case in which a rule would fail on a correct implementation, and checks a weaker condition instead. */
export interface Exemption {
  /** The design or state that permits it, as a clause: "the disk already has a newer term". */
  readonly when: string;
  /** The weaker condition that is still checked, as a clause. */
  readonly still: string;
}

/** Names that several rules share, each with what their exemptions have in common. */
export const WAIVERS = {
  ...GAP_REASONS,
  'by-adapter': 'the adapter waives it',
  'by-user': '`--waive` or a `waive` line names it',
  'during-write': 'a blocking write was in progress, which can hide what the library did',
  'storage-error': 'the test injected a storage error, which the library may hit at any time',
  hurried:
    'the test or a TimeoutNow told the node to campaign, or the test changed its timer or paused a goroutine',
  removed: 'the node was removed, and a library may stop it then',
  'leader-hint':
    'the library does not claim `exact-leader`, so it may name an earlier leader or a candidate as a hint',
  'unknown-configuration':
    'a node that joined with an empty disk may never learn the first configuration',
} as const;

export type WaiverName = keyof typeof WAIVERS;
