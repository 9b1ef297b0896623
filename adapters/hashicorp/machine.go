package main

// The library's FSM. The state itself is in Whitewater.

import (
	"errors"
	"io"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

type machine struct {
	host    *goroutines.Host
	store   *store
	applied uint64
	offered *protocol.Snapshot // the present state, if Whitewater has offered it
}

func (m *machine) Apply(log *raft.Log) any {
	m.applyNoOps(log.Index - 1)
	m.handOut(log)
	return nil
}

// ApplyBatch also gets the entries that change the members.
func (m *machine) ApplyBatch(logs []*raft.Log) []any {
	for _, log := range logs {
		m.Apply(log)
	}
	return make([]any, len(logs))
}

// applyNoOps hands out the entries that the library applies without its FSM.
func (m *machine) applyNoOps(upTo uint64) {
	for m.applied < upTo {
		log := m.store.log.at(m.applied + 1)
		if log == nil || log.Type != raft.LogNoop {
			return
		}
		m.handOut(log)
	}
}

func (m *machine) handOut(log *raft.Log) {
	m.applied, m.offered = log.Index, nil
	m.host.Out.Committed = append(m.host.Out.Committed, entryOf(log))
}

func (m *machine) Restore(reader io.ReadCloser) error {
	m.applied, m.offered = reader.(raft.ReadCloserWrapper).WrappedReadCloser().(source).index, nil
	return nil
}

// offer takes a state for Snapshot. The library would give one that ends with a no-op the index of
// an earlier entry, which Whitewater has not offered.
func (m *machine) offer(snapshot *protocol.Snapshot) {
	if last := m.store.log.at(m.applied); snapshot.Index == m.applied && last != nil && last.Type != raft.LogNoop {
		m.offered = snapshot
	}
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	if m.offered == nil {
		return nil, errors.New("the simulator has not offered the state at this index")
	}
	return state(m.offered.Data), nil
}

type state string

func (state) Release() {}

func (s state) Persist(sink raft.SnapshotSink) error {
	sink.(*snapshot).isTaken = true
	_, err := io.WriteString(sink, string(s))
	return err
}
