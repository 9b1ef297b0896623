// The Go example server with other transports, with more features, and with bugs.

import { FIELD_LOCKS } from './field-locks.ts';

export type Edit = readonly [file: string, old: string, replacement: string];

export interface Variant {
  /** Files of fixtures/go-servers, by their path in the project. */
  readonly files: Readonly<Record<string, string>>;
  readonly edits: readonly Edit[];
  /** The bugs that its own files have, besides `BUGS`. */
  readonly bugs?: readonly PlantedBug[];
}

interface PlantedBug {
  readonly name: string;
  readonly test: string;
  readonly finds: RegExp;
}

function grpc(version: string): Variant {
  const fields = (after: string, prefix: string): Edit => [
    'adapter.go',
    `"${after}"`,
    `$&, "${prefix}Index": "index", "${prefix}Term": "log_term"`,
  ];
  return {
    files: { 'server/peer.go': 'grpc.go', 'go.mod': `${version}.mod`, 'go.sum': `${version}.sum` },
    edits: [
      fields('RequestVote', 'lastLog'),
      fields('AppendEntries', 'prevLog'),
      fields('InstallSnapshot', 'lastIncluded'),
    ],
  };
}

/** With the code that protoc generates for protobuf's edition 2024: see generated/generate.sh. */
function opaqueGrpc(): Variant {
  const { files, edits } = grpc('current');
  const generated = {
    'server/peer.go': 'opaque-grpc.go',
    'server/raft.pb.go': 'generated/raft.pb.go',
    'server/raft_grpc.pb.go': 'generated/raft_grpc.pb.go',
  };
  return { files: { ...files, ...generated }, edits };
}

const MEMBERS: readonly Edit[] = [
  ['disk.go', 'Key, Value string', '$&; Voters []int; Adds bool'],
  ['transfer.go', '"time"', '$&; "slices"'],
  ['transfer.go', 'to >= len(r.peers)', '!slices.Contains(r.voters(), to)'],
  ['raft.go', 'addresses []string', '$&, voters ...int'],
  ['raft.go', 'sync.NewCond(&r.mu)', '$&; if r.SnapshotIndex == 0 { r.Log[0].Voters = voters }'],
  ['raft.go', 'campaign() {', '$& if r.isRemoved() { r.timer.Reset(randomTimeout()); return }'],
  ['raft.go', 'for id := range r.peers', 'for _, id := range r.voters()'],
  ['raft.go', 'len(r.peers)/2', 'len(r.voters())/2'],
  ['raft.go', 'if to == r.id', '$& || !slices.Contains(r.voters(), to)'],
  ['raft.go', 'term, index := ', 'if err := r.complete(&entry); err != nil { return err }; $&'],
  ['raft.go', 'handle(reply)', 'if r.role != "follower" { $& }'],
  ['raft.go', 'if r.commit >= ', 'if r.isRemoved() { r.role = "follower" }; $&'],
  [
    'raft.go',
    'r.Log, r.SnapshotIndex, r.Snapshot = r.Log[',
    'r.Log[r.commit-r.SnapshotIndex].Voters, _ = r.configurationAt(r.commit); $&',
  ],
  ['raft.go', 'LastIncludedTerm int', '$&; Voters []int'],
  ['raft.go', 'r.Log[0].Term,', '$& r.Log[0].Voters,'],
  ['raft.go', '{Term: request.LastIncludedTerm', '$&, Voters: request.Voters'],
  ['raft.go', 'transferEnd time.Time', '$&; heardAt time.Time'],
  ['raft.go', 'r.role = "follower"\n\tr.timer', 'r.heardAt = time.Now(); $&'],
  [
    'raft.go',
    'r.seeTerm(request.Term)',
    'if r.isDisruptive(request) { reply.Term = r.Term; return nil }; $&',
  ],
  ['adapter.go', '"save",', '$& "change",'],
  ['adapter.go', 'peer := range r.peers {', 'id := range r.voters() { peer := r.peers[id]'],
  [
    'adapter.go',
    'r := NewRaft(host.ID, host.Addresses)',
    `host.Addresses = nil
    for id := range 32 { host.Addresses = append(host.Addresses, fmt.Sprint("localhost:", 8000+id)) }
    r := NewRaft(host.ID, host.Addresses, host.Voters...)`,
  ],
  [
    'adapter.go',
    'Snapshot: func',
    `Change: func(c sockets.Change) error { return r.propose(Entry{Voters: []int{c.ID}, Adds: c.Adds}) },
    $&`,
  ],
  [
    'adapter.go',
    'if entry.Value == ""',
    'for _, id := range entry.Voters { log[i].Members = append(log[i].Members, fmt.Sprint(id)) }; $&',
  ],
];

export const VARIANTS: Readonly<Record<string, Variant | undefined>> = {
  example: { files: {}, edits: [] },
  kill: { files: {}, edits: [['adapter.go', 'PerNode:', 'PowerCuts: false, $&']] },
  dial: { files: { 'server/peer.go': 'dial.go' }, edits: [] },
  http: { files: { 'server/peer.go': 'http.go' }, edits: [] },
  grpc: grpc('current'),
  'old-grpc': grpc('old'),
  'opaque-grpc': opaqueGrpc(),
  members: {
    files: { 'server/members.go': 'members.go' },
    edits: MEMBERS,
    bugs: [
      {
        name: 'removed-node-deposes',
        test: 'reconfiguration/removed-node-keeps-running.raft',
        finds: /not-leader/,
      },
    ],
  },
  'field-locks': FIELD_LOCKS,
};

/** One build has all bugs, and the variable BUG turns one on. */
export const BUGS: readonly (PlantedBug & { edit: Edit })[] = [
  {
    name: 'unsaved-vote',
    test: 'persistence/restart-with-a-stored-commit.raft',
    finds: /vote-not-durable/,
    edit: [
      'raft.go',
      'request.CandidateID\n\t\tr.save(r.file)',
      'request.CandidateID; if bug != "unsaved-vote" { r.save(r.file) }',
    ],
  },
  {
    name: 'stale-log-wins',
    test: 'elections/answers-of-an-earlier-campaign.raft',
    finds: /vote-for-shorter-log/,
    edit: ['raft.go', 'isUpToDate :=', '$& bug == "stale-log-wins" ||'],
  },
  {
    name: 'wrong-value',
    test: 'reads/waits-for-the-first-commit.raft',
    finds: /garbage/,
    edit: [
      'main.go',
      'r.read(key)',
      '$&; if bug == "wrong-value" && value != "" { value = "garbage" }',
    ],
  },
];
