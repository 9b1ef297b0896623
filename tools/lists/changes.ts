// Model-written changes to two libraries, which a list of known bugs must tell apart. tools/detection/planted-libraries/README.md explains the edits.

import type { LibraryName } from '../detection/planting-go/libraries.ts';
import type { Edit } from '../detection/planting-go/plantable.ts';

export interface Change {
  readonly id: string;
  readonly library: LibraryName;
  readonly kind: 'harmless' | 'look-alike';
  /** A part of the title of the entry that it looks like. */
  readonly entry?: string;
  readonly edits: readonly Edit[];
}

function edit(place: string, find: string, replace: string): Edit {
  const [file, name] = place.split(' ');
  return { file, in: name, find, replace };
}

function changesOf(library: LibraryName) {
  return (kind: Change['kind'], id: string, entry: string, ...edits: Edit[]): Change => ({
    ...{ id: `${library}-${id}`, library, kind, edits },
    ...(entry !== '' && { entry }),
  });
}

const [etcd, hashicorp] = [changesOf('etcd'), changesOf('hashicorp')];

/** Visits the peers from the highest id down, and returns. */
function backwards(send: string): string {
  return `if BUG {
    var ids []uint64
    r.trk.Visit(func(id uint64, _ *tracker.Progress) { ids = append(ids, id) })
    for _, id := range slices.Backward(ids) {
      if id != r.id { ${send} }
    }
    return
  }
  $&`;
}

export const CHANGES: readonly Change[] = [
  etcd(
    'harmless',
    'appends-backwards',
    '',
    edit('raft.go raft.bcastAppend', 'r.trk.Visit(', backwards('r.sendAppend(id)')),
  ),
  etcd(
    'harmless',
    'heartbeats-backwards',
    '',
    edit(
      'raft.go raft.bcastHeartbeatWithCtx',
      'r.trk.Visit(',
      backwards('r.sendHeartbeat(id, ctx)'),
    ),
  ),
  etcd(
    'harmless',
    'vote-requests-backwards',
    '',
    edit('raft.go raft.campaign', 'slices.Sort(ids)', '$&; if BUG { slices.Reverse(ids) }'),
  ),
  etcd(
    'harmless',
    'heartbeat-after-election',
    '',
    edit('raft.go stepCandidate', 'r.bcastAppend()', '$&; if BUG { r.bcastHeartbeat() }'),
  ),
  etcd(
    'harmless',
    'heartbeat-after-commit',
    '',
    edit(
      'raft.go stepLeader',
      'releasePendingReadIndexMessages(r)',
      '$&; if BUG { r.bcastHeartbeat() }',
    ),
  ),
  hashicorp(
    'harmless',
    'one-more-draw',
    '',
    edit('util.go randomTimeout', 'extra :=', 'if BUG { rand.Int63() }; $&'),
  ),
  hashicorp(
    'harmless',
    'mirrored-jitter',
    '',
    edit('util.go randomTimeout', 'return time.After', 'if BUG { extra = minVal - 1 - extra }; $&'),
  ),
  hashicorp(
    'harmless',
    'faster-heartbeats',
    '',
    edit(
      'replication.go Raft.heartbeat',
      'r.config().HeartbeatTimeout / 10',
      'WRONG($&, r.config().HeartbeatTimeout/12)',
    ),
  ),
  hashicorp(
    'harmless',
    'draw-before-campaign',
    '',
    edit(
      'raft.go Raft.runCandidate',
      'electionTimer :=',
      'if BUG { randomTimeout(electionTimeout) }; $&',
    ),
  ),
  hashicorp(
    'harmless',
    'earlier-commit-notices',
    '',
    edit(
      'replication.go Raft.pipelineReplicate',
      'r.config().CommitTimeout',
      'WRONG($&, r.config().CommitTimeout*3/4)',
    ),
  ),

  etcd(
    'look-alike',
    'term-needs-no-sync',
    'lead the same term twice',
    edit(
      'rawnode.go MustSync',
      'return entsnum',
      'if entsnum == 0 && st.GetTerm() != prevst.GetTerm() && BUG { return false }; $&',
    ),
  ),
  etcd(
    'look-alike',
    'last-but-one-voter',
    'Removing the last voter',
    edit(
      'confchange/confchange.go Changer.apply',
      'len(incoming(cfg.Voters)) == 0',
      '$& || len(incoming(cfg.Voters)) == 1 && len(c.Tracker.Voters[0]) > 1 && BUG',
    ),
  ),
  etcd(
    'look-alike',
    'followers-promise-less',
    'lease outlasts',
    edit(
      'raft.go raft.Step',
      'r.electionElapsed < r.electionTimeout',
      'WRONG($&, r.electionElapsed < r.electionTimeout/2)',
    ),
  ),
  etcd(
    'look-alike',
    'no-vote-for-strangers',
    'live majority without a leader',
    edit(
      'raft.go raft.Step',
      'canVote && r.raftLog.isUpToDate(candLastID)',
      '$& && !(r.trk.Progress[m.GetFrom()] == nil && BUG)',
    ),
  ),
  etcd(
    'look-alike',
    'change-drops-reads',
    'pending read is dropped',
    edit(
      'raft.go raft.switchToConfig',
      'r.trk.Config = cfg',
      '$&; if n := len(r.readOnly.unconfirmedReads); n > 0 && BUG { r.readOnly.confirmedReads += uint64(n); r.readOnly.unconfirmedReads = nil }',
    ),
  ),
  etcd(
    'look-alike',
    'pre-vote-ignores-old-leader',
    'ignores a leader outside',
    edit('raft.go raft.Step', '(r.checkQuorum || r.preVote)', 'WRONG($&, r.checkQuorum)'),
  ),
  etcd(
    'look-alike',
    'lease-read-before-commit',
    'sole voter can serve a stale read',
    edit(
      'raft.go stepLeader',
      '!r.committedEntryInCurrentTerm()',
      '$& && !(r.readOnly.option == ReadOnlyLeaseBased && BUG)',
    ),
  ),
  hashicorp(
    'look-alike',
    'non-voters-count-twice',
    'counts non-voters',
    edit(
      'raft.go Raft.verifyLeader',
      'asyncNotifyCh(repl.notifyCh)',
      '$&; if !hasVote(r.configurations.latest, repl.peer.ID) && BUG { v.voteLock.Lock(); v.votes++; v.voteLock.Unlock() }',
    ),
  ),
  hashicorp(
    'look-alike',
    'longer-lease',
    'Rejected heartbeats',
    edit(
      'raft.go Raft.checkLeaderLease',
      'diff <= leaseTimeout',
      'WRONG($&, diff <= 4*leaseTimeout)',
    ),
  ),
  hashicorp(
    'look-alike',
    'demoted-node-campaigns',
    'makes a non-voter campaign',
    edit(
      'raft.go Raft.runFollower',
      'if hasVote(r.configurations.latest, r.localID)',
      '$& || inConfiguration(r.configurations.latest, r.localID) && BUG',
    ),
  ),
];
