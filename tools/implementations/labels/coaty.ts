// The package exports only `RaftController`, which uses a part of the port that the adapter drives.

import { ETCD } from './etcd.ts';
import type { Exempt, Labels } from './label.ts';

const NO_READS: Exempt = [
  'out of reach',
  'The package exports only `RaftController`, which makes no ReadIndex requests.',
];
const NO_SUCH_CLUSTER: Exempt = [
  'out of reach',
  'The package exports only `RaftController`, which turns PreVote and CheckQuorum on, and has no learners.',
];

function inherited(title: string, exempt: Exempt): Labels {
  const label = ETCD[title];
  return { [title]: label && { ...label, exempt } };
}

export const COATY: Labels = {
  'A sole voter commits an entry before it is durable': {
    found: 'not recorded',
    status: 'fixed',
    exempt: [
      'counted elsewhere',
      "It is inherited from etcd's raft, and counts as [A sole voter can lose an acknowledged write](../etcd/BUGS.md#a-sole-voter-can-lose-an-acknowledged-write).",
    ],
    shownBy: ['../../etcd/findings/sole-voter.raft'],
  },
  'The last voter can be removed': {
    found: 'not recorded',
    status: 'unreported',
    exempt: ['by design', 'The host asks for a cluster without voters.'],
  },
  'A leader throws if its snapshot is temporarily unavailable': {
    found: 'reading',
    status: 'unreported',
    exempt: [
      'out of reach',
      '`RaftController` always uses `MemoryStorage`, which never returns that error.',
    ],
  },
  ...inherited('A retried ReadIndex lets a deposed leader serve a stale read', NO_READS),
  ...inherited('A removed leader skips the ReadIndex quorum if one voter is left', NO_READS),
  ...inherited('A pending read is dropped when the leader becomes the sole voter', NO_READS),
  ...inherited(
    'A node with a higher term ignores a leader outside its configuration',
    NO_SUCH_CLUSTER,
  ),
  ...inherited("The leader's lease outlasts the followers' election timeout", NO_READS),
  ...inherited('The leader keeps its lease after sending TimeoutNow', NO_READS),
  ...inherited("A restarted follower votes during the leader's lease", NO_READS),
  ...inherited("`Campaign` makes a follower vote during the leader's lease", NO_READS),
  ...inherited("A follower that learns of a higher term votes during the leader's lease", NO_READS),
};
