package main

// The library's SnapshotStore. Two snapshots outlast a restart.

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"sort"

	"github.com/hashicorp/raft"

	"whitewater/protocol"
)

type snapshot struct {
	bytes.Buffer
	meta    raft.SnapshotMeta
	store   *store
	isTaken bool // and not received
}

type olderSnapshot struct {
	Index       uint64
	Data, Extra string
}

// secondNewest is the snapshot to keep beside the newest, once s is stored. It is nil if there is none.
func (s *snapshot) secondNewest() *olderSnapshot {
	newest := max(s.meta.Index, s.store.newestSnapshot().Index)
	var older *olderSnapshot
	for _, each := range append([]*snapshot{s}, s.store.snapshots...) {
		if index := each.meta.Index; index < newest && (older == nil || index > older.Index) {
			older = &olderSnapshot{index, each.String(), textOf(encode(&each.meta))}
		}
	}
	return older
}

func snapshotOf(stored *protocol.Snapshot) *snapshot {
	s := &snapshot{}
	decode(bytesOf(stored.Extra), &s.meta)
	s.WriteString(stored.Data)
	return s
}

func (s *store) Create(
	version raft.SnapshotVersion, index, term uint64, members raft.Configuration, membersIndex uint64, _ raft.Transport,
) (raft.SnapshotSink, error) {
	return &snapshot{store: s, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprintf("%d-%d", term, index), Index: index, Term: term,
		Configuration: members, ConfigurationIndex: membersIndex,
	}}, nil
}

func (s *store) List() (all []*raft.SnapshotMeta, _ error) {
	for _, each := range s.snapshots {
		all = append(all, &each.meta)
	}
	return all, nil
}

func (s *store) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	found := s.snapshots[slices.IndexFunc(s.snapshots, func(each *snapshot) bool { return each.ID() == id })]
	return &found.meta, source{bytes.NewReader(found.Bytes()), found.meta.Index}, nil
}

// source is an open snapshot.
type source struct {
	io.Reader
	index uint64
}

func (source) Close() error { return nil }

func (s *store) newestSnapshot() raft.SnapshotMeta {
	if len(s.snapshots) == 0 {
		return raft.SnapshotMeta{}
	}
	return s.snapshots[0].meta
}

func (s *snapshot) ID() string    { return s.meta.ID }
func (s *snapshot) Cancel() error { return nil }

func (s *snapshot) Close() error {
	s.meta.Size = int64(s.Len())
	store, meta := s.store, s.meta
	stored := &protocol.Snapshot{
		Index: meta.Index, Term: meta.Term, Members: *membersOf(meta.Configuration),
		Data: s.String(), Extra: textOf(encode(&meta)),
	}
	if !s.isTaken {
		if err := store.onReceived(meta.Index); err != nil {
			return err
		}
	}
	// The write must say whether it replaces the state, so the fate of Restore is settled here.
	failsToLoad := !s.isTaken && store.fails("load")
	err := store.write(func(next *contents, write *protocol.Write) {
		next.Older = s.secondNewest()
		if s.isTaken {
			write.Taken = stored
			return
		}
		write.Snapshot, write.KeepsLog, write.DiskOnly = stored, true, failsToLoad
		if store.termAt(meta.Index) != meta.Term {
			next.Gap = max(next.Gap, meta.Index)
		}
	})
	if err != nil && !errors.Is(err, errStored) {
		return err
	}
	if failsToLoad && err == nil {
		store.failsRestore = true
	}
	offset := sort.Search(len(store.snapshots), func(i int) bool { return store.snapshots[i].meta.Index <= meta.Index })
	store.snapshots = slices.Insert(store.snapshots, offset, s)
	return err
}
