// Bugs that show if a goroutine is late. One build has all, and the variable BUG turns one on.

import type { Edit, Variant } from './variants.ts';

export interface PauseBug {
  readonly name: string;
  /** The places of which a shrunk failure names one. */
  readonly places: RegExp;
  /** Whether some runs show the bug without any pause, so that a shrunk failure may have none. */
  readonly mayNeedNoPause?: boolean;
  /** Statements after `elect 0` that fail with the bug, and pass without it. */
  readonly scenario: string;
  readonly edits: readonly Edit[];
}

/** Gives up the lock for a moment, between a check and the code at `before` that relies on it. */
function gap(name: string, place: string, before: string, scenario: string): PauseBug {
  const edit: Edit = ['raft.go', before, `if bug == "${name}" { r.mu.Unlock(); r.mu.Lock() }; $&`];
  return {
    name,
    places: new RegExp(`"${place}"`),
    scenario: scenario.replace('PAUSE', `pause goroutines at "${place}"`),
    edits: [edit],
  };
}

export const PAUSE_BUGS: readonly PauseBug[] = [
  gap(
    'gap-before-vote',
    'RequestVote/2',
    'r.Vote = request.CandidateID',
    'PAUSE on 0 for 3; tick 1 20 times; tick 2 20 times',
  ),
  gap(
    'gap-before-append',
    'AppendEntries/2',
    'r.Log = append(r.Log[:index-r.SnapshotIndex]',
    'pause next goroutine at "AppendEntries/2" on 1 for 9; client 1 sends a to 0; tick 2; client 2 sends b to 0',
  ),
  gap(
    'gap-before-proposal',
    'propose/2',
    'term, index := ',
    'PAUSE on 0 for 6; client 1 sends a to 0; tick 2; tick 1 20 times',
  ),
  gap(
    'gap-before-heartbeat',
    'timeOut/2',
    'r.replicate()\n\t} else',
    'PAUSE on 0 for 7; tick 3; tick 1 20 times',
  ),
  gap(
    'gap-before-reply',
    'send/3',
    'handle(reply)',
    'PAUSE on 1 for 6; tick 1 20 times; tick 3; isolate 1; tick 1 20 times',
  ),
  {
    name: 'snapshot-restored-later',
    places: /"(InstallSnapshot\/\d|go)"/,
    scenario:
      'crash 2; client 1 writes x = 1; tick 9; compact 0; client 1 writes x = 2; tick 9; pause goroutines at "InstallSnapshot/3" on 2 for 30; restart 2; tick 50',
    edits: [
      [
        'raft.go',
        'r.restoreSnapshot()\n\tr.save(r.file)',
        `if bug == "snapshot-restored-later" {
          r.commit = r.SnapshotIndex
          go func() {
            r.mu.Lock()
            defer r.mu.Unlock()
            r.store = map[string]string{}
            maps.Copy(r.store, request.Data)
          }()
        } else { r.restoreSnapshot() }
        r.save(r.file)`,
      ],
    ],
  },
  {
    name: 'applied-is-only-queued',
    places: /"applier\/1"/,
    // A read that waits for a new leader's first commit can wake before the applier.
    mayNeedNoPause: true,
    scenario:
      'pause goroutines at "applier/1" on 0 for 20; client 1 writes x = 1; tick 6; client 1 reads x',
    edits: [
      [
        'raft.go',
        'entry.Value != "" {',
        `bug == "applied-is-only-queued" {
          r.queued = append(r.queued, entry)
          wake(r.toApply)
        } else if $&`,
      ],
      ['raft.go', 'takeSnapshot() {', '$& r.applyQueued()'],
      ['raft.go', 'restoreSnapshot() {', '$& r.queued = nil'],
    ],
  },
  {
    name: 'leader-counts-unsynced',
    places: /"storer\/1"/,
    scenario: 'isolate 2; pause goroutines at "storer/1" on 0 for 9; client 1 sends a to 0',
    edits: [
      [
        'raft.go',
        'r.save(r.file)\n\tr.acknowledge(',
        `if bug == "leader-counts-unsynced" && len(r.peers) > 1 { wake(r.toStore) } else { r.save(r.file) }
        r.acknowledge(`,
      ],
    ],
  },
];

export const WITH_PAUSE_BUGS: Variant = {
  files: { 'server/workers.go': 'workers.go' },
  edits: [
    ['raft.go', '\tState\n', '$&\tworkers\n'],
    ['raft.go', 'r.timer = time.AfterFunc(', 'r.startWorkers(); $&'],
    ...PAUSE_BUGS.flatMap(({ edits }) => edits),
  ],
};
