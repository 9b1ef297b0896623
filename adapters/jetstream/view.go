//go:build simgo

package main

// The state of the stream's Raft group and the stream's messages, from private fields of the server.

import (
	"math"
	"reflect"
	"strings"

	"github.com/nats-io/nats-server/v2/server"

	"whitewater/sockets"
)

type viewer struct {
	// raft is the stream's last Raft node. It is nil until the group for metadata has assigned the stream.
	raft server.RaftNode
	// The log, and the Raft node's position when it was read.
	log    []sockets.Entry
	logKey logKey
	// The last copy of the store, and the stream's state at that time.
	copied   map[string]string
	storeKey storeKey
}

type logKey struct {
	folder                     string
	snapshotIndex              uint64
	lastIndex, lastTerm, bytes uint64
}

type storeKey struct {
	messages, bytes, lastSequence uint64
	lastTime                      int64
}

func (n *node) view() sockets.View {
	for name, raft := range sockets.Field[map[string]server.RaftNode](n.server, "raftNodes") {
		if strings.HasPrefix(name, groupPrefix) {
			n.raft = raft
		}
	}
	if n.raft == nil {
		return recoverLog(n.host)
	}
	number := func(field string) uint64 { return sockets.Field[uint64](n.raft, field) }
	view := sockets.View{
		Role: "follower", Term: number("term"), Vote: sockets.Field[string](n.raft, "vote"),
		Commit: number("commit"), Applied: number("applied"),
	}
	// An entry is in the file before the node counts it. But a node that has stopped may not have read its whole log.
	lastIndex := uint64(math.MaxUint64)
	if state := n.raft.State(); state != server.Closed {
		view.Role, lastIndex = state, number("pindex")
	}
	snapshot := positionOf(sockets.Field[string](n.raft, "snapfile"))
	view.SnapshotIndex, view.SnapshotTerm = snapshot.index, snapshot.term
	// The Raft node keeps its log only in files, to which it writes each entry at once.
	key := logKey{sockets.Field[string](n.raft, "sd"), snapshot.index, lastIndex, number("pterm"), number("bytes")}
	if key != n.logKey {
		n.log, n.logKey = readLog(key.folder, snapshot.index), key
		n.log = n.log[:min(uint64(len(n.log)), max(key.lastIndex, snapshot.index)-snapshot.index)]
	}
	view.Log = append(view.Log, n.log...)
	return view
}

// stream returns the server's private object for the stream, or nil.
func (n *node) stream() any {
	account := sockets.Field[any](sockets.Field[*server.Account](n.server, "gacc"), "js")
	if reflect.ValueOf(account).IsNil() {
		return nil
	}
	if found := reflect.ValueOf(sockets.Field[any](account, "streams")).MapIndex(reflect.ValueOf(streamName)); found.IsValid() {
		return found.Interface()
	}
	return nil
}

// store returns the last message of each subject.
func (n *node) store() map[string]string {
	stream := n.stream()
	if stream == nil || n.raft == nil || n.raft.State() == server.Closed {
		return nil
	}
	// A snapshot has no messages. The node fetches those from the leader before it counts the snapshot as applied.
	if sockets.Field[uint64](n.raft, "applied") < positionOf(sockets.Field[string](n.raft, "snapfile")).index {
		return nil
	}
	store := sockets.Field[server.StreamStore](stream, "store")
	if store == nil {
		return nil
	}
	var state server.StreamState
	store.FastState(&state)
	if key := (storeKey{state.Msgs, state.Bytes, state.LastSeq, state.LastTime.UnixNano()}); n.copied == nil || key != n.storeKey {
		copied := map[string]string{}
		for subject := range store.SubjectsTotals(subjectPrefix + "*") {
			message, err := store.LoadLastMsg(subject, nil)
			if err != nil {
				return nil
			}
			copied[strings.TrimPrefix(subject, subjectPrefix)] = string(sockets.Field[[]byte](message, "msg"))
		}
		n.copied, n.storeKey = copied, key
	}
	return n.copied
}
