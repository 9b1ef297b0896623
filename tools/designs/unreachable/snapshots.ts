import type { Switches } from '../raft/switches.ts';
import type { Unreachable } from './unreachable.ts';

const hasPipeline = (on: Switches): boolean => !on.has('resends') && !on.has('rpc');
const AFTER_A_REJECTION =
  'With a pipeline, only a peer that has rejected an append of the same term gets a snapshot.';

export const SNAPSHOTS: readonly Unreachable[] = [
  { cases: 'snapshot-request/*/newer', in: hasPipeline, because: AFTER_A_REJECTION },
  { cases: 'snapshot-request/candidate/same', in: hasPipeline, because: AFTER_A_REJECTION },
  {
    cases: 'append-compacted/inside/log|beyond',
    in: (on) => on.has('batch-1'),
    because: 'An append with one entry ends where it begins.',
  },
  {
    cases: 'snapshot-suffix/stale',
    in: (on) => on.has('no-hints'),
    because: 'A leader that goes back entry by entry stops at the last one that matches.',
  },
  {
    cases: 'snapshot-log/matching/entries',
    in: (on) => on.has('no-hints') && on.has('batch-1'),
    because: 'The entry after the snapshot is sent later, with a commit index that covers it.',
  },
  {
    cases: 'own-snapshot-order/newer|continued',
    in: (on) => !on.has('blocking'),
    because: 'A node that never waits for its disk installs a snapshot as it arrives.',
  },
];
