import type { Labels } from './label.ts';

export const OPENRAFT: Labels = {
  'A crash during snapshot installation can restore an old configuration': {
    found: 'not recorded',
    status: 'unreported',
    testShows: 'lost write or divergence',
  },
  'A follower purges its log before the snapshot is durable': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A follower campaigns during a slow snapshot transfer': {
    found: 'not recorded',
    status: 'fixed',
    shownBy: ['slow-snapshot-under-one-leader.raft', 'stall'],
  },
  'A leader that removes itself can block elections in a joint configuration': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A leader shuts down if it sends a snapshot to a follower with a higher term': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A removed leader accepts a membership change, and fails an assertion': {
    found: 'suite or fuzz',
    status: 'unreported',
    shownBy: ['change-at-a-removed-leader.raft'],
  },
  'A deposed leader keeps replicating, from its overwritten log': {
    found: 'fuzz',
    status: 'unreported',
    shownBy: ['deposed-leader-replicates.raft'],
  },
  'A node draws its election timeout only once, so it can lose every election': {
    found: 'fuzz',
    status: 'fixed',
  },
  'A node ignores the term of a candidate that it rejects, and stays behind it': {
    found: 'fuzz',
    status: 'reported',
  },
  'The purge policy undoes a requested purge, and fails an assertion': {
    found: 'suite or fuzz',
    status: 'unreported',
    shownBy: ['purge-goes-back.raft'],
  },
  'A restarted leader can give two commands the same index and term': {
    found: 'not recorded',
    status: 'fixed',
  },
  "A restarted follower votes during the leader's lease": { found: 'fuzz', status: 'unreported' },
  "A triggered election makes a follower vote during the leader's lease": {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The node campaigns, as the documentation of the call says.'],
  },
  'After a failed transfer, a sole voter rejects every write': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A pending read times out when the leader becomes the sole voter': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The read fails within its timeout, as any read may.'],
  },
  'A lost promotion can block a running majority': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The membership changes of the thesis have this stall too.'],
  },
  'A node never catches up if the leader purges during each transfer': {
    found: 'fuzz',
    status: 'reported',
    exempt: ['by design', 'The host must choose `max_in_snapshot_log_to_keep` to fit its load.'],
  },
};
