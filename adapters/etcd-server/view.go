//go:build simgo

package main

// A node's Raft state and its store, from its memory or from its files.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"whitewater/sockets"
)

type viewer struct {
	// The log of the last view, and the index of its first entry.
	log      []sockets.Entry
	logStart uint64
	// The last copy of the store, and its revision.
	copied   map[string]string
	revision int64
}

func (n *node) view() sockets.View {
	if n.server == nil {
		return sockets.View{Role: "follower", Term: 0, Commit: 0, Members: []uint64{}}
	}
	raft := sockets.Field[any](n.server, "r.raftNodeConfig.Node.rn.raft")
	log := sockets.Field[any](raft, "raftLog")
	view := sockets.View{
		Role: sockets.Field[any](raft, "state"), Term: sockets.Field[uint64](raft, "Term"), Vote: sockets.Field[uint64](raft, "Vote"),
		Commit: sockets.Field[uint64](log, "committed"), Applied: n.server.AppliedIndex(),
		// etcd changes one voter at a time, so the second half of its joint configuration stays empty.
		Members: slices.Sorted(maps.Keys(sockets.Field[voters](raft, votersField)[0])),
	}
	if n.isStopping() { // A removed member stops itself, and its Raft keeps its last role.
		view.Role = "follower"
	}
	// The library holds new entries, and a snapshot that has just arrived, apart from the stored ones.
	entries := sockets.Field[[]entry](log, "unstable.entries")
	snapshot := sockets.Field[*snapshot](log, "unstable.snapshot")
	if snapshot == nil {
		stored := sockets.Field[[]entry](log, "storage.ents") // The first is a sentinel.
		start := value(stored[0].Index)
		entries = slices.Concat(stored[1:sockets.Field[uint64](log, "unstable.offset")-start], entries)
		snapshot, view.LogStart = storedSnapshot(log), start+1
	}
	view.SnapshotIndex, view.SnapshotTerm = positionOf(snapshot)
	view.Log = n.logOf(entries)
	return view
}

// logOf decodes only the entries that the last view lacks. It never changes the log of an earlier view.
func (v *viewer) logOf(entries []entry) []sockets.Entry {
	if len(entries) == 0 {
		return nil
	}
	start := value(entries[0].Index)
	known := v.log[min(start-v.logStart, uint64(len(v.log))):] // none if the log now begins earlier
	count := 0
	for count < min(len(known), len(entries)) && known[count].Term == int(value(entries[count].Term)) {
		count++
	}
	if count < len(known) {
		known = slices.Clip(known[:count])
	}
	for _, e := range entries[count:] {
		known = append(known, entryOf(e))
	}
	v.log, v.logStart = known, start
	return known
}

// entryOf shows etcd's own requests, such as a member's name or the cluster's version, as no-ops.
func entryOf(e entry) sockets.Entry {
	shown := sockets.Entry{Term: int(value(e.Term))}
	var request pb.InternalRaftRequest
	var change confChange
	switch kind := value(e.Type).String(); {
	case kind == "EntryNormal" && unmarshal(e.Data, &request) == nil:
		shown.Value = string(cmp.Or(request.Put, &pb.PutRequest{}).Value)
		shown.Deletes = string(cmp.Or(request.DeleteRange, &pb.DeleteRangeRequest{}).Key)
	case kind != "EntryConfChange" || unmarshal(e.Data, &change) != nil:
	case value(change.Type).String() == "ConfChangeAddNode":
		shown.Adds = fmt.Sprint(changedNode(&change))
	case value(change.Type).String() == "ConfChangeRemoveNode":
		shown.Removes = fmt.Sprint(changedNode(&change))
	}
	return shown
}

func (n *node) store() map[string]string {
	if n.server == nil || n.isStopping() {
		return nil
	}
	// After a restart, or from a restarted leader's snapshot, the store is ahead. etcd then skips entries up to here.
	if sockets.Field[interface{ ConsistentIndex() uint64 }](n.server, "consistIndex").ConsistentIndex() > n.server.AppliedIndex() {
		return nil
	}
	if kv := n.server.KV(); n.copied == nil || kv.Rev() != n.revision {
		found, err := kv.Range(context.Background(), []byte{0}, []byte{}, rangeOptions{}) // all keys
		if err != nil {
			return nil
		}
		n.copied, n.revision = map[string]string{}, found.Rev
		for i := range found.KVs {
			n.copied[string(found.KVs[i].Key)] = string(found.KVs[i].Value)
		}
	}
	return n.copied
}

const walFolder = dataFolder + "/member/wal"

// recoverLog reads the WAL as a start of etcd does, with etcd's own reader.
func recoverLog(*sockets.Host) sockets.View {
	if !hasWAL() {
		return sockets.View{Term: 0}
	}
	start := newestSnapshot()
	log := must(openWAL(start))
	defer log.Close()
	_, state, entries, err := log.ReadAll()
	state = must(state, err)
	return sockets.View{
		Term: value(state.Term), Vote: value(state.Vote), Commit: value(state.Commit),
		SnapshotIndex: value(start.Index), SnapshotTerm: value(start.Term), Log: new(viewer).logOf(entries),
	}
}
