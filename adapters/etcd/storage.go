package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/protocol"
)

// storage has entries as soon as their write begins. Whitewater decides when they are durable.
type storage struct {
	*raft.MemoryStorage
	hard    hardState // what the disk held at the start
	members confState // as applied

	failsNextRead bool
	raised        []protocol.Raised // for the next answer
	// With slow snapshots, each one is ready only when the library asks for the second time.
	hasSlowSnapshots bool
	prepared         uint64
}

func openStorage(call *protocol.Call) *storage {
	s := &storage{
		MemoryStorage:    raft.NewMemoryStorage(),
		members:          field(confStateOf(&call.Members)),
		failsNextRead:    len(call.Failing) > 0,
		hasSlowSnapshots: call.Setting("slowSnapshots") == 1,
		hard: field(&pb.HardState{
			Term: field(new(call.Term)),
			Vote: field(new(idOf(call.Vote))),
			// A new commit index alone is not synced, but what was applied is committed.
			Commit: field(new(max(call.Commit, appliedOf(call)))),
		}),
	}
	if stored := call.Snapshot; stored != nil {
		must(s.ApplySnapshot(field(&pb.Snapshot{
			Data: []byte(stored.Data),
			Metadata: field(&pb.SnapshotMetadata{
				Index: field(&stored.Index), Term: field(&stored.Term), ConfState: s.members,
			}),
		})))
	}
	for _, e := range call.Entries {
		must(s.Append([]entry{entryOf(&e)}))
	}
	if call.Applied != nil {
		s.members = field(confStateOf(&call.Applied.Members))
	}
	return s
}

// appliedOf is how far the state machine has come when a node starts.
func appliedOf(call *protocol.Call) uint64 {
	switch {
	case call.Applied != nil:
		return call.Applied.Index
	case call.Snapshot != nil:
		return call.Snapshot.Index
	}
	return 0
}

// InitialState is what the disk held at the start. The one of a MemoryStorage has no members unless
// there is a snapshot.
func (s *storage) InitialState() (hardState, confState, error) {
	return s.hard, s.members, nil
}

func (s *storage) Entries(low, high, maxSize uint64) ([]entry, error) {
	if err := s.read(); err != nil {
		return nil, err
	}
	return s.MemoryStorage.Entries(low, high, maxSize)
}

func (s *storage) Snapshot() (snapshot, error) {
	newest, err := s.MemoryStorage.Snapshot()
	must(err)
	if index := value(newest.Metadata.Index); s.hasSlowSnapshots && s.prepared != index {
		s.prepared = index
		return field(&pb.Snapshot{}), raft.ErrSnapshotTemporarilyUnavailable
	}
	return newest, s.read()
}

// read is an access to entries or to a snapshot. A host has the other answers in its memory.
func (s *storage) read() error {
	if s.failsNextRead {
		s.failsNextRead = false
		s.raised = append(s.raised, protocol.Raised{Access: "read"})
		return protocol.ErrStorage
	}
	return nil
}
