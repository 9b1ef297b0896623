// The planted bugs that a library behind an adapter could have too.

import { join } from 'node:path';
import { loadBug } from '../../tools/detection/planting/index.ts';
import { BUGS, bugIds } from './planted.ts';

/** By feature that the protocol does not have. */
const LEFT_OUT = {
  'read-only peers': [
    'contact-counts-as-fresh',
    'fetch-makes-entries-durable',
    'ro-peer-keeps-removed-source',
    'ro-peer-resumes-other-encoding',
    'ro-peer-transfer-restarts',
    'ro-source-compacts-during-fetch',
    'ro-peer-ignores-upstream-truncation',
    'ro-peer-stuck-on-dead-or-looping-upstream',
    'ro-peer-trusts-upstream-last-index-as-commit',
  ],
  'automatic promotion': [
    'promote-before-addition-committed',
    'promotion-needs-the-whole-log',
    'promotion-never-fires-after-snapshot-only-catchup',
  ],
  'the barrier for non-voters': ['learner-outruns-first-commit'],
  'client sessions': ['expired-session-treated-as-new', 'response-discarded-too-early'],
  'the check of a disk': [
    'corrupt-snapshot-falls-back-silently',
    'corruption-treated-as-torn-tail',
    'snapshot-header-unchecked',
    'stale-last-entry-accepted',
    'vote-not-covered-by-checksum',
    'zeroed-entry-ends-the-log',
    'zeroed-term-taken-for-new-disk',
  ],
  'node numbers that are used again': [
    'reused-number-campaigns-by-old-members',
    'reused-id-answers-for-predecessor',
  ],
  'a state machine that is stored apart from the log': [
    'applied-below-snapshot',
    'applied-over-stale-log',
  ],
  'a snapshot that is sent in chunks': ['compaction-during-transfer', 'heartbeat-repeats-chunk'],
  'a client': ['repeated-change-reported-done'],
};

/** These also edit the simulated host, which is no part of a library. */
const OF_THE_HOST = ['compacted-before-snapshot-durable', 'lost-write-not-detected'];

export const leftOut = [...Object.values(LEFT_OUT).flat(), ...OF_THE_HOST];
export const bugs = bugIds
  .map((id) => loadBug(join(BUGS, id)))
  .filter(
    ({ id, edits }) => edits.some(({ file }) => file.startsWith('core/')) && !leftOut.includes(id),
  );
