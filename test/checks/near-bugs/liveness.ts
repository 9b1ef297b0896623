// Mistakes that hold a cluster up.

import { WRITE } from '../exemptions/logs/common.ts';
import { TRY } from '../exemptions/members/parts.ts';
import {
  appliesUnless,
  before,
  LED,
  paper,
  READS_THROUGH_LOG,
} from '../exemptions/progress/edits.ts';
import { EACH_MESSAGE, type NearBugs } from './near-bug.ts';

export const LIVENESS: NearBugs = {
  'quorum-is-ready/unseen-wait': {
    mistake: 'does not count acknowledgements of entries that it had to send again',
    // The second write commits the first one too, so the bug must be found before that write.
    legal: paper(
      `${LED}; set client.retry to 1000; drop next 2 append-request with entries; ${WRITE}; tick 150; client 2 sends b to 0; tick 9`,
      before('replication.ts', 'peer.next = Math.min(', 'node.resentUpTo = node.log.last.index;'),
    ),
    at: ['leader.ts', 'if (isCommitQuorum(node, leader, (other)'],
    when: 'index <= node.resentUpTo',
    does: 'continue;',
  },
  'idle-member-behind/only-commands': {
    mistake: 'holds back a batch that ends in a no-op, although it has a command',
    legal: paper(
      `${LED}; isolate 2; ${WRITE}; tick 6; transfer leadership to 1; tick 12; heal`,
      appliesUnless("log.after(applied, upTo).every(({ kind }) => kind === 'no-op')"),
      READS_THROUGH_LOG,
    ),
    at: ['apply.ts', '(outbox.open.committed ??= [])'],
    when: "log.after(applied, upTo).at(-1).kind === 'no-op'",
    does: 'return;',
  },
  'no-leader/open-change': {
    mistake: 'does not vote as a learner, although the others have its promotion and need its vote',
    legal: paper(
      `cluster of 3 with 1 learners; elect 0; tick 10; cut 0 -> 3; drop all append-response; ${TRY} promote 3; tick 4; wipe 0`,
    ),
    at: EACH_MESSAGE,
    when: "'forced' in message && node.members.learners?.includes(node.id)",
    does: 'return;',
  },
};
