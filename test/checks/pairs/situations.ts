// Scenarios in which an exemption ends or skips a step of the final check, or almost does.

import type { AppliedExemption } from '../../../sim/common/findings/gaps.ts';
import type { Edit } from '../../designs/planted.ts';
import { LED } from '../bugs.ts';
import { OUTPACED, SAVES_ALWAYS } from '../exemptions/progress/slow-disk.ts';
import {
  DAMAGED,
  HASTY,
  OPEN_ADDITION,
  WIPED_VOTER_NEEDED,
} from '../exemptions/progress/stalls.ts';

export interface Situation {
  readonly code: AppliedExemption['code'];
  readonly lines: string;
  /** Default: the built-in Raft. `term` is the last one in which `lines` need a leader. */
  readonly on?: { readonly design: string; readonly term: number; readonly edits?: Edit[] };
}

const paper = (term: number) => ({ design: 'paper', term });

/** n3 does not learn of its removal, and deposes each leader. */
export const DEPOSED =
  'no host help; cluster of 4 with preVote off, checkQuorum off; elect 0; isolate 3; remove 3; tick 20; elect 1; tick 20; heal';
/** So n2 depends on others to catch up. */
const NEVER_LEADS = 'set 2.electionTimeout to 30..40';
const SLOW = 'cluster of 3; set network.latency to 30';
const TIES = 'cluster of 3 with electionTimeout 10..10';

/** The exemption applies to a correct Raft. A library's timing is improved in another way. */
export const WITH_TRIAL: readonly Situation[] = [
  { code: 'removed-disturber', lines: `${DEPOSED}; ${NEVER_LEADS}; set 3.electionTimeout to 7..9` },
  { code: 'damaged-leader', lines: DAMAGED },
  { code: 'slow-messages', lines: SLOW },
  { code: 'slow-messages', lines: SLOW, on: paper(0) },
  // The copy with a better timing is still disturbed, and needs a second trial.
  { code: 'slow-messages', lines: `${DEPOSED}; ${NEVER_LEADS}; set 3.electionTimeout to 3..5` },
  { code: 'equal-timeouts', lines: TIES },
  { code: 'equal-timeouts', lines: TIES, on: paper(0) },
  { code: 'short-terms', lines: HASTY },
  {
    code: 'slow-disk',
    lines: `${OUTPACED}; crash 0`,
    on: { design: 'hobby', term: 1, edits: [SAVES_ALWAYS] },
  },
  { code: 'withheld-ticks', lines: WIPED_VOTER_NEEDED, on: paper(2) },
];

/**
 * These exemptions have no trial, because the state proves that no Raft could recover. So each step
 * must still be checked in the nearest state from which a Raft can.
 */
export const NEAREST_RECOVERABLE: readonly Situation[] = [
  // A bare majority is left.
  { code: 'no-majority', lines: `${LED}; wipe 0` },
  // One node knows that the removal is committed.
  {
    code: 'no-known-majority',
    lines: 'cluster of 3; elect 0; tick 10; remove 0; tick until 1.commitIndex is 2; wipe 0',
    on: { design: 'members-on-apply+steps-down-later', term: 1 },
  },
  // The new voter has not got its addition, but runs.
  { code: 'open-change', lines: `${OPEN_ADDITION}; crash 0` },
];
