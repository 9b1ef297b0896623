// After a snapshot, the WAL returns entries that a later leader has overwritten. See README.md.
package report

import (
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
)

func TestOverwrittenEntriesStayGone(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "wal")
	log, err := wal.Create(zap.NewNop(), folder, nil)
	check(t, err)
	// The leader of term 2 appends up to index 6, and commits only index 1.
	check(t, log.Save(stateOf(2, 1), entries(2, 1, 6)))
	// The leader of term 3 replaces those with two entries, and commits them.
	check(t, log.Save(stateOf(3, 3), entries(3, 2, 3)))
	snapshot := &walpb.Snapshot{Index: new(uint64(3)), Term: new(uint64(3)), ConfState: &raftpb.ConfState{Voters: []uint64{1, 2, 3}}}
	check(t, log.SaveSnapshot(snapshot))
	check(t, log.Close())

	log, err = wal.Open(zap.NewNop(), folder, snapshot)
	check(t, err)
	defer log.Close()
	_, _, found, err := log.ReadAll()
	check(t, err)
	for _, entry := range found {
		t.Errorf("entry %d of term %d follows the snapshot at entry 3 of term 3", entry.GetIndex(), entry.GetTerm())
	}
}

func stateOf(term, commit uint64) *raftpb.HardState {
	return &raftpb.HardState{Term: &term, Commit: &commit}
}

func entries(term, first, last uint64) (all []*raftpb.Entry) {
	for index := first; index <= last; index++ {
		all = append(all, &raftpb.Entry{Term: &term, Index: new(index)})
	}
	return all
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
