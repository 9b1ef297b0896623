// The guided stories. Their captions and goals are comments in the scenarios; see narration.ts.

/** A shipped scenario that explains one idea of Raft. */
export interface Story {
  readonly id: string;
  readonly title: string;
  /** From the root of the package. */
  readonly path: string;
}

/** In reading order. */
export const STORIES: readonly Story[] = [
  { id: 'election', title: 'An election', path: 'scenarios/elections/first-election.raft' },
  { id: 'split-vote', title: 'A split vote', path: 'scenarios/elections/split-vote.raft' },
  { id: 'replication', title: 'Replication', path: 'scenarios/replication/lagging-follower.raft' },
  { id: 'partition', title: 'A partition', path: 'scenarios/network/leader-in-the-minority.raft' },
  {
    id: 'figure-7',
    title: 'Figure 7: repairing logs',
    path: 'scenarios/replication/figure-7-from-given-logs.raft',
  },
  {
    id: 'figure-8',
    title: 'Figure 8: a majority is not enough',
    path: 'scenarios/commit/figure-8-from-given-logs.raft',
  },
  { id: 'pre-vote', title: 'Pre-vote', path: 'scenarios/elections/pre-vote-keeps-the-term.raft' },
  {
    id: 'joint-consensus',
    title: 'Joint consensus',
    path: 'scenarios/reconfiguration/neither-half-commits-alone.raft',
  },
  { id: 'snapshot', title: 'A snapshot', path: 'scenarios/snapshots/new-peer-in-many-pieces.raft' },
  {
    id: 'stale-read',
    title: 'A stale read',
    path: 'scenarios/reads/stale-reads-are-labelled.raft',
  },
];
