package main

// The library's StableStore and LogStore. As in raft-boltdb, each call is a write of its own,
// readers see it once it is durable, and the log may have gaps, unless it is monotonic like raft-wal.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

type store struct {
	contents
	host         *goroutines.Host
	hasStarted   bool
	isMonotonic  bool
	failsNext    map[string]bool // by kind of access
	failsWhen    string          // as in the call failStorage
	failsRestore bool
	readDelay    int    // how many reads succeed before one that is to fail
	readsLeft    int    // how many of those are still to come
	unknownFrom  uint64 // the first entry that was stored in spite of an error; 0 for none
	staged       uint64 // the commit index for the next entries
	voteWrites   voteWrites
	// onReceived is called before a received snapshot is stored.
	onReceived func(index uint64) error
	// snapshots are in the order of FileSnapshotStore, with the highest index first.
	snapshots []*snapshot
}

var errStored = fmt.Errorf("%w, after the write", protocol.ErrStorage)

// contents are what is on the disk. The exported fields are `write.state`.
type contents struct {
	term   uint64
	log    entries
	Vote   vote
	Commit uint64
	// Whitewater's log has no gaps and agrees with its snapshot. Where the library's does not,
	// Whitewater's begins after Gap, and BeforeGap has the rest.
	Gap       uint64
	BeforeGap entries
	// Whitewater keeps the newest snapshot, and this is the one before it.
	Older *olderSnapshot
}

func openStore(host *goroutines.Host, call *protocol.Call) *store {
	s := &store{host: host, contents: contents{term: call.Term}, failsNext: map[string]bool{}}
	s.isMonotonic = call.Setting("monotonicLogs") == 1
	s.readDelay = call.Setting("readsBeforeError")
	if call.State != "" {
		decode(bytesOf(call.State), &s.contents)
	} else if call.Vote >= 0 {
		s.Vote.Term = call.Term
		_, s.Vote.Candidate = namesOf(call.Vote)
	}
	s.voteWrites.complete, s.log, s.staged = s.Vote, s.BeforeGap, s.Commit
	for _, entry := range call.Entries {
		s.log = s.log.replace(entry.Index, entry.Index, logOf(entry))
	}
	if call.Snapshot != nil {
		s.snapshots = []*snapshot{snapshotOf(call.Snapshot)}
		if s.Older != nil && s.Older.Index < call.Snapshot.Index {
			s.snapshots = append(s.snapshots, snapshotOf(&protocol.Snapshot{Data: s.Older.Data, Extra: s.Older.Extra}))
		}
	}
	for _, each := range call.Failing {
		s.failNext(each.Access, each.When)
	}
	return s
}

func (s *store) failNext(access, when string) {
	s.failsNext[access] = true
	switch access {
	case "write":
		s.failsWhen = when
	case "read":
		s.readsLeft = s.readDelay
	}
}

// fails says whether the test wants an error from this access.
func (s *store) fails(access string) bool {
	if !s.failsNext[access] {
		return false
	}
	if access == "read" && s.readsLeft > 0 {
		s.readsLeft--
		return false
	}
	delete(s.failsNext, access)
	s.host.Out.Raised = append(s.host.Out.Raised, protocol.Raised{Access: access})
	return true
}

// write blocks until a change is durable.
func (s *store) write(change func(next *contents, write *protocol.Write)) error {
	var err error
	if s.fails("write") {
		switch err = protocol.ErrStorage; s.failsWhen {
		case "late":
			change = func(*contents, *protocol.Write) {}
		case "stored":
			err = errStored
		default:
			return err
		}
	}
	var next contents
	begin := func() (write protocol.Write) {
		next = s.contents
		change(&next, &write)
		// After an error, the library does not count the entries, or load a received snapshot.
		write.DiskOnly = write.DiskOnly || err != nil && (write.Snapshot != nil || len(write.Entries) > 0)
		next.BeforeGap = next.log[:next.log.offsetOf(next.Gap+1)]
		vote := next.Vote.in(next.term)
		write.Term, write.Vote, write.State = &next.term, &vote, textOf(encode(&next))
		return write
	}
	if s.hasStarted {
		s.host.Store(begin)
	} else if write := begin(); write.Entries != nil {
		// The bootstrap is durable at once. Besides that, NewRaft only writes back the term.
		s.host.StoreFirstEntry(write)
	}
	s.contents = next
	return err
}

func (s *store) SetUint64(key []byte, term uint64) error {
	write := func() error {
		return s.write(func(next *contents, _ *protocol.Write) { *next.termNamed(key) = term })
	}
	if string(key) == "LastVoteTerm" {
		return s.voteWrites.do(write)
	}
	return write()
}

func (s *store) GetUint64(key []byte) (uint64, error) { return *s.termNamed(key), nil }

func (c *contents) termNamed(key []byte) *uint64 {
	switch string(key) {
	case "CurrentTerm":
		return &c.term
	case "LastVoteTerm":
		return &c.Vote.Term
	}
	panic(unknownKey(key))
}

func (c *contents) addressNamed(key []byte) *raft.ServerAddress {
	if string(key) != "LastVoteCand" {
		panic(unknownKey(key))
	}
	return &c.Vote.Candidate
}

func unknownKey(key []byte) string {
	return "the adapter does not know the StableStore key " + string(key) + "; add it to store.go"
}

func (s *store) Set(key, value []byte) error {
	return s.voteWrites.do(func() error {
		return s.write(func(next *contents, _ *protocol.Write) { *next.addressNamed(key) = raft.ServerAddress(value) })
	})
}

func (s *store) Get(key []byte) ([]byte, error) {
	if value := *s.addressNamed(key); value != "" {
		return []byte(value), nil
	}
	return nil, nil
}

func (s *store) FirstIndex() (uint64, error) {
	if len(s.log) == 0 {
		return 0, nil
	}
	return s.log[0].Index, nil
}

func (s *store) LastIndex() (uint64, error) {
	if len(s.log) == 0 {
		return 0, nil
	}
	return s.log[len(s.log)-1].Index, nil
}

func (s *store) GetLog(index uint64, log *raft.Log) error {
	if s.fails("read") {
		return protocol.ErrStorage
	}
	found := s.log.at(index)
	if found == nil {
		return raft.ErrLogNotFound
	}
	// The library takes what it finds for a part of its log.
	for ; s.unknownFrom > 0 && s.unknownFrom <= index; s.unknownFrom++ {
		if entry := s.log.at(s.unknownFrom); entry != nil {
			s.host.Out.Memory = append(s.host.Out.Memory, protocol.MemoryChange{Entries: []protocol.Entry{entryOf(entry)}})
		}
	}
	*log = *found
	return nil
}

func (s *store) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

func (s *store) IsMonotonic() bool { return s.isMonotonic }

func (s *store) StageCommitIndex(index uint64) error {
	s.staged = index
	return nil
}

func (s *store) GetCommitIndex() (uint64, error) {
	last, _ := s.LastIndex()
	return min(s.Commit, last), nil
}

func (s *store) StoreLogs(logs []*raft.Log) error {
	if last, _ := s.LastIndex(); s.isMonotonic && last > 0 && logs[0].Index != last+1 {
		return errors.New("these entries do not follow the last one of a monotonic log")
	}
	err := s.write(func(next *contents, write *protocol.Write) {
		next.Commit = s.staged
		next.log = next.log.replace(logs[0].Index, s.withUnknown(logs[len(logs)-1].Index), logs...)
		for _, log := range logs {
			write.Entries = append(write.Entries, entryOf(log))
		}
	})
	if err == nil {
		s.unknownFrom = 0
	} else if errors.Is(err, errStored) {
		s.unknownFrom = min(logs[0].Index, cmp.Or(s.unknownFrom, logs[0].Index))
	}
	return err
}

// withUnknown extends a range that ends the library's log over the entries that it does not know.
func (s *store) withUnknown(last uint64) uint64 {
	if end, _ := s.LastIndex(); s.unknownFrom > 0 {
		return max(last, end)
	}
	return last
}

func (s *store) DeleteRange(first, last uint64) error {
	return s.write(func(next *contents, write *protocol.Write) {
		covered := s.newestSnapshot().Index
		if last <= covered && next.log.offsetOf(first) == 0 {
			write.Compact = last
		} else if end := len(next.log) - 1; end >= 0 && s.withUnknown(last) < next.log[end].Index {
			// To report this as a truncation would remove the rest for the library.
			panic("the library deletes entries that no snapshot covers, but keeps later ones")
		} else if write.Truncate, last = first, s.withUnknown(last); first <= covered {
			next.Gap = covered
		}
		next.log = next.log.replace(first, last)
	})
}

// termAt is 0 if neither the snapshot nor the log has this index.
func (s *store) termAt(index uint64) uint64 {
	if meta := s.newestSnapshot(); meta.Index == index {
		return meta.Term
	}
	if log := s.log.at(index); log != nil {
		return log.Term
	}
	return 0
}

// configurationIndex is what GetConfiguration().Index() should be, which is always 0.
func (s *store) configurationIndex() uint64 {
	meta := s.newestSnapshot()
	for _, log := range slices.Backward(s.log) {
		if log.Type == raft.LogConfiguration && log.Index > meta.Index {
			return log.Index
		}
	}
	return meta.ConfigurationIndex
}

// entries are sorted by index.
type entries []*raft.Log

func (e entries) offsetOf(index uint64) int {
	return sort.Search(len(e), func(offset int) bool { return e[offset].Index >= index })
}

func (e entries) at(index uint64) *raft.Log {
	if offset := e.offsetOf(index); offset < len(e) && e[offset].Index == index {
		return e[offset]
	}
	return nil
}

// replace leaves e as it is, because it is read until the result is durable.
func (e entries) replace(first, last uint64, with ...*raft.Log) entries {
	if offset := e.offsetOf(first); offset < len(e) {
		return slices.Concat(e[:offset], with, e[e.offsetOf(last+1):])
	}
	return append(e, with...)
}
