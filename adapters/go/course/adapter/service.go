//go:build simgo

package adapter

// The service above a Raft. As in the course's tester, one goroutine reads applyCh and calls Snapshot.

import (
	"encoding/json"
	"errors"
	"slices"
	"time"

	"whitewater/course/student"
	"whitewater/protocol"
)

// The course's tester takes one every 10 commands, but its tests are longer.
const snapshotInterval = 5

type service struct {
	jobs     chan func()
	applied  uint64            // the last index on applyCh
	handed   uint64            // the last index that Whitewater has
	waiting  map[uint64]string // commands between these two
	started  map[string][]ballot
	starting []string // the commands for which Start has not returned
	commands []string // all of them, without "writes"
	// Where Raft installs a snapshot only when the service asks, it may still send commands that this covers.
	skipsUpTo uint64
}

func (n *node) openService() {
	n.service = service{jobs: make(chan func(), 1), waiting: map[uint64]string{}, started: map[string][]ballot{}, handed: n.snapshot.Index}
	if n.snapshot.Index > 0 {
		n.restore(n.snapshot)
	}
	go func() {
		for m, isOpen := n.raft.Receive(n.jobs); isOpen; m, isOpen = n.raft.Receive(n.jobs) {
			if m.IsSnapshot && (m.Index > 0 || student.ReadSnapshot(m.Snapshot).Index > 0) {
				n.install(m)
			} else if m.IsCommand && (m.Index > int(n.skipsUpTo) || n.skipsUpTo == 0) {
				n.apply(m)
			}
		}
	}()
}

func (n *node) propose(command string) error {
	var index, term int
	var isLeader bool
	n.starting = append(n.starting, command)
	n.watch("Start()", false, func() { index, term, isLeader = n.raft.Start(command) })
	at := slices.Index(n.starting, command)
	n.starting = slices.Delete(n.starting, at, at+1)
	if !isLeader {
		return errors.New("Start() says that it is not the leader")
	}
	n.started[command] = append(n.started[command], ballot{uint64(term), index})
	return nil
}

func (n *node) apply(m student.Applied) {
	index := uint64(max(m.Index, 0))
	for n.applied+1 < index && n.isNoOp(n.applied+1) {
		n.applied++
	}
	if index != n.applied+1 {
		n.Fail("applyCh", "it sends the command at index %d, but the service has everything up to index %d, so %d must be next", m.Index, n.applied, n.applied+1)
		return
	}
	if n.applied = index; n.hasWrites {
		n.waiting[index] = m.Command
		n.storeMemory()
		n.handOut(0, false)
	} else if m.Command != "" {
		n.commands = append(n.commands, m.Command)
		n.host.Apply(protocol.Entry{Data: m.Command})
	}
	if n.Part == "D" && (index+1)%snapshotInterval == 0 && n.isMade() {
		n.snapshotAtOnce()
	}
}

// snapshotAtOnce finds the Raft that sends on applyCh while it holds the lock that Snapshot needs.
func (n *node) snapshotAtOnce() {
	if !n.hasWrites {
		n.takeSnapshot(protocol.Snapshot{Index: n.applied, Data: string(must(json.Marshal(n.commands)))})
	} else if n.HoldsLock() && n.handed == n.applied && n.applied > n.snapshot.Index {
		n.host.Out.WantsSnapshot = true
		select {
		case job := <-n.jobs:
			job()
		case <-time.After(n.host.Tick):
		}
	}
}

func (n *node) offer(snapshot protocol.Snapshot) error {
	if snapshot.Index <= n.snapshot.Index || snapshot.Index > n.applied || len(n.jobs) > 0 {
		return errors.New("the service has nothing new for Snapshot()")
	}
	n.jobs <- func() { n.takeSnapshot(snapshot) }
	return nil
}

func (n *node) takeSnapshot(snapshot protocol.Snapshot) {
	n.watch("Snapshot()", false, func() { n.raft.Snapshot(int(snapshot.Index), student.WriteSnapshot(snapshot)) })
}

func (n *node) install(m student.Applied) {
	isInstalled, before := true, n.snapshot.Index
	n.watch("CondInstallSnapshot()", false, func() { isInstalled = n.raft.Installs(m) })
	switch snapshot := student.ReadSnapshot(m.Snapshot); {
	case !isInstalled:
	case snapshot.Index == 0:
		n.Fail("applyCh", "it sends a snapshot with SnapshotIndex %d, but without the bytes that Snapshot() was given", m.Index)
	case int(snapshot.Index) != m.Index:
		n.Fail("applyCh", "it sends a snapshot with SnapshotIndex %d, but with the bytes of the one up to index %d", m.Index, snapshot.Index)
	case snapshot.Index < n.applied:
		n.Fail("applyCh", "it sends a snapshot up to index %d, but the service has everything up to index %d, and must not go backwards", m.Index, n.applied)
	default:
		if n.restore(snapshot); n.snapshot.Index > before {
			n.skipsUpTo = snapshot.Index
		}
	}
}

func (n *node) restore(snapshot protocol.Snapshot) {
	if n.applied = snapshot.Index; !n.hasWrites {
		n.commands = nil
		must(0, json.Unmarshal([]byte(snapshot.Data), &n.commands))
		n.host.Restore(n.commands)
	}
}

// handOut passes on what came on applyCh, and the empty entries that did not. Within a call, an entry
// waits until it is saved, because a deferred persist() may be about to do that.
func (n *node) handOut(commit uint64, isEndOfCall bool) {
	for n.handed < n.applied || n.handed < commit && n.isNoOp(n.handed+1) {
		entry, isSaved := entryAt(n.stored.log, n.handed+1)
		command, wasSent := n.waiting[n.handed+1]
		if !isSaved && (!isEndOfCall || !wasSent) {
			return
		}
		if !isSaved {
			entry, _ = entryAt(n.read(n.snapshot.Index).log, n.handed+1)
		}
		if n.handed++; wasSent {
			delete(n.waiting, n.handed)
			n.checkStart(command, entry)
			if entry.Index, entry.Data = n.handed, command; command != "" {
				entry.Kind = ""
			}
		}
		n.host.Apply(entry)
	}
}

func (n *node) checkStart(command string, entry protocol.Entry) {
	// A client has retried, and the entry may be that of the call that is still open.
	if slices.Contains(n.starting, command) {
		return
	}
	starts := n.started[command]
	at := slices.IndexFunc(starts, func(start ballot) bool { return start.term == entry.Term })
	if at >= 0 && entry.Data == command && !slices.Contains(starts, ballot{entry.Term, int(entry.Index)}) {
		n.Fail("Start", "it returned the index %d for a command that is applied at index %d", starts[at].id, entry.Index)
	}
}

func (n *node) isNoOp(index uint64) bool {
	entry, _ := entryAt(n.stored.log, index)
	return n.HasNoOp && (entry.Kind == "no-op" || index <= n.snapshot.Index)
}

func entryAt(log []protocol.Entry, index uint64) (protocol.Entry, bool) {
	if len(log) == 0 || index < log[0].Index || index > lastOf(log).Index {
		return protocol.Entry{}, false
	}
	return log[index-log[0].Index], true
}
