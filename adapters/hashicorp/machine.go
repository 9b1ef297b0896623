package main

// The library's FSM. The state itself is in Whitewater.

import (
	"errors"
	"io"
	"math"
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

type machine struct {
	host     *goroutines.Host
	store    *store
	applied  uint64
	restored uint64             // the index of the last snapshot that was loaded
	offered  *protocol.Snapshot // the present state, if Whitewater has offered it
	// Applied entries up to this index are not reported. Whitewater's copy of the state begins at
	// the newest snapshot, even if the library has loaded an older one.
	skipped uint64
	// Entries wait unless they are within the limit, or a received snapshot is queued behind them.
	limit, hurried uint64
	raised         chan struct{}
}

func newMachine(host *goroutines.Host, store *store) *machine {
	return &machine{host: host, store: store, limit: math.MaxUint64, raised: make(chan struct{})}
}

func (m *machine) allow(limit uint64) {
	m.limit = limit
	close(m.raised)
	m.raised = make(chan struct{})
}

// makeWay releases the entries up to queued, which the FSM gets before a received snapshot.
func (m *machine) makeWay(snapshot, queued uint64) error {
	m.hurried = queued
	m.allow(m.limit)
	if isReported := m.applied >= queued && len(m.host.Out.Committed) == 0; isReported || queued <= snapshot {
		return nil
	}
	// Within one answer, entries beyond a snapshot count as applied after it. An empty write ends this answer.
	return m.store.write(func(*contents, *protocol.Write) {})
}

func (m *machine) mayApply(index uint64) bool { return index <= max(m.limit, m.hurried) }

func (m *machine) Apply(log *raft.Log) any {
	for !m.mayApply(log.Index) {
		<-m.raised
	}
	m.applyNoOps(log.Index - 1)
	m.handOut(log)
	return response{log.Index, string(log.Data)}
}

// response is the result of an entry.
type response struct {
	index   uint64
	command string
}

// StoreConfiguration is called only without ApplyBatch.
func (m *machine) StoreConfiguration(index uint64, _ raft.Configuration) {
	m.Apply(m.store.log.at(index))
}

type batchingMachine struct{ *machine }

// ApplyBatch also gets the entries that change the members.
func (m batchingMachine) ApplyBatch(logs []*raft.Log) []any {
	responses := make([]any, len(logs))
	for i, log := range logs {
		responses[i] = m.Apply(log)
	}
	return responses
}

// applyNoOps hands out the entries that the library applies without its FSM.
func (m *machine) applyNoOps(upTo uint64) {
	for _, log := range m.nextNoOps(upTo) {
		if m.mayApply(log.Index) {
			m.handOut(log)
		}
	}
}

// nextNoOps are the entries after the applied ones that change no state.
func (m *machine) nextNoOps(upTo uint64) (logs []*raft.Log) {
	for index := m.applied + 1; index <= upTo; index++ {
		log := m.store.log.at(index)
		if log == nil || log.Type != raft.LogNoop && log.Type != raft.LogBarrier {
			break
		}
		logs = append(logs, log)
	}
	return logs
}

func (m *machine) handOut(log *raft.Log) {
	m.applied, m.offered = log.Index, nil
	if log.Index > m.skipped {
		m.host.Out.Committed = append(m.host.Out.Committed, entryOf(log))
	}
}

func (m *machine) Restore(reader io.ReadCloser) error {
	if m.store.failsRestore || !m.store.hasStarted && m.store.fails("load") {
		m.store.failsRestore = false
		return protocol.ErrStorage
	}
	m.restored = reader.(raft.ReadCloserWrapper).WrappedReadCloser().(source).index
	m.applied, m.offered, m.skipped = m.restored, nil, 0
	if !m.store.hasStarted {
		m.skipped = m.store.newestSnapshot().Index
	}
	return nil
}

// offer takes a state for Snapshot. The library would give one that ends with a no-op the index of
// an earlier entry, which Whitewater has not offered.
func (m *machine) offer(snapshot *protocol.Snapshot) {
	last := m.store.log.at(m.applied)
	if snapshot.Index == m.applied && (m.applied == m.restored || last != nil && last.Type != raft.LogNoop) {
		m.offered = snapshot
	}
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	// The library may already have passed a barrier, and would name its index.
	isBarrier := func(log *raft.Log) bool { return log.Type == raft.LogBarrier }
	if m.offered == nil || slices.ContainsFunc(m.nextNoOps(math.MaxUint64), isBarrier) {
		return nil, errors.New("the simulator has provided no snapshot data for this index")
	}
	return state(m.offered.Data), nil
}

type state string

func (state) Release() {}

func (s state) Persist(sink raft.SnapshotSink) error {
	if sink.(*snapshot).store.fails("save") {
		return protocol.ErrStorage
	}
	sink.(*snapshot).isTaken = true
	_, err := io.WriteString(sink, string(s))
	return err
}
