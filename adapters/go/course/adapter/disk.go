//go:build simgo

package adapter

// Only the student's code can read its saved bytes. So a write is what the fields hold when the
// persister is called, and each restart checks that the bytes bring all of that back.

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"whitewater/course/hooks"
	"whitewater/course/student"
	"whitewater/protocol"
)

type disk struct {
	saved    student.Saved
	savedAt  hooks.Site
	snapshot protocol.Snapshot
	stored   stored // what Whitewater was told
	// The index with which the saved log begins, if the saved snapshot does not reach it.
	gap uint64
	// What Make saves has to wait, because its Raft cannot be read until it returns.
	savedInMake *student.Saved
}

type stored struct {
	Term     uint64
	Vote     int
	VotedFor int // see node.vote
	log      []protocol.Entry
	first    uint64
}

// file is the State of a write.
type file struct {
	student.Saved
	Stored stored
	Last   protocol.Entry
}

func (n *node) load(call *protocol.Call) error {
	f := file{Stored: stored{Vote: -1, VotedFor: -1}}
	if call.State != "" {
		must(0, json.Unmarshal(must(base64.StdEncoding.DecodeString(call.State)), &f))
	}
	n.saved, n.snapshot, n.stored, n.asked = f.Saved, student.ReadSnapshot(f.Snapshot), f.Stored, map[int]uint64{}
	n.stored.log = after(call.Entries, n.snapshot.Index)
	// Otherwise the test begins with a state that the student's code has not saved.
	isOwnState := f.Stored.Term == call.Term && f.Stored.Vote == call.Vote && f.Last == lastOf(n.stored.log) &&
		(call.Snapshot != nil) == (n.snapshot.Index > 0)
	if n.hasWrites && !isOwnState {
		if n.Part < "C" {
			return errors.New("a server starts with a saved state only from part C on")
		}
		made, err := n.makeUp(call)
		if err != nil {
			return err
		}
		n.saved, n.stored = made.Saved, made.Stored
	}
	n.last = protocol.Status{Role: "follower", Term: n.stored.Term, Vote: n.stored.Vote, Leader: -1, Commit: n.snapshot.Index}
	if n.stored.VotedFor != n.stored.Vote {
		n.adopted = ballot{n.stored.Term, n.stored.VotedFor}
	}
	return nil
}

// checkRestart runs as Make returns.
func (n *node) checkRestart() {
	if n.hasWrites && len(n.saved.State) > 0 {
		if lost := n.lostInRestart(); lost != "" {
			n.Fail("persist", "after a restart, %s: persist() does not save it, or Make() does not restore it", lost)
		}
	}
	if n.savedInMake != nil {
		n.save(*n.savedInMake)
	} else if n.hasWrites && n.FirstTerm > 0 && n.stored.Term == 0 { // as good as saved
		n.write(n.snapshot)
	}
}

func (n *node) lostInRestart() string {
	now, old := n.read(n.snapshot.Index), n.stored
	switch same := commonLength(now.log, old.log); {
	case now.Term < old.Term:
		return fmt.Sprintf("%s is %d, but it was %d at the last save", n.Term.Path, now.Term, old.Term)
	case now.Term == old.Term && old.Vote >= 0 && now.VotedFor != old.VotedFor:
		return fmt.Sprintf("%s is %d, but it was %d at the last save", n.Vote.Path, n.Vote.Of(n.memory()), old.VotedFor)
	case now.first > n.snapshot.Index+1:
		n.failGap(now.first)
	case same < len(old.log):
		return fmt.Sprintf("%s lacks the entry at index %d that it had at the last save", n.Model.Log.Path, old.log[same].Index)
	}
	return ""
}

// save follows each save of the persister.
func (n *node) save(saved student.Saved) {
	if n.Part < "C" {
		return
	}
	if !n.isMade() {
		n.savedInMake = &saved
		return
	}
	// Many save with each heartbeat. A write would hold the node up for nothing.
	isSameSnapshot := bytes.Equal(saved.Snapshot, n.saved.Snapshot)
	isSameVote := !n.hasWrites || n.vote(n.stored.Term) == n.stored.Vote
	if bytes.Equal(saved.State, n.saved.State) && isSameSnapshot && isSameVote {
		return
	}
	snapshot := n.snapshot
	if !isSameSnapshot {
		snapshot = student.ReadSnapshot(saved.Snapshot)
	}
	n.saved, n.savedAt = saved, hooks.Here()
	switch {
	case snapshot.Index == 0 && n.snapshot.Index > 0:
		n.Fail("lost snapshot", "the save at %s replaces the snapshot up to index %d with none", n.savedAt, n.snapshot.Index)
	case snapshot.Index < n.snapshot.Index:
		n.Fail("lost snapshot", "the save at %s replaces the snapshot up to index %d with an older one, up to index %d", n.savedAt, n.snapshot.Index, snapshot.Index)
	case n.hasWrites:
		n.write(snapshot)
	default:
		n.snapshot = snapshot
		n.host.StoreSync(protocol.Write{State: n.file()})
	}
}

// storeMemory lets the checks see the log in parts A and B, where no server crashes.
func (n *node) storeMemory() {
	if n.Part >= "C" || !n.hasWrites || !n.isMade() {
		return
	}
	if now := n.read(0); now.Term != n.stored.Term || now.Vote != n.stored.Vote || !slices.Equal(now.log, n.stored.log) {
		n.write(n.snapshot)
	}
}

func (n *node) read(snapshot uint64) stored {
	term := n.Term.Unsigned(n.memory())
	now := stored{Term: term, Vote: n.vote(term), VotedFor: n.votedFor(term), first: 1}
	if n.Part > "A" {
		now.log, now.first = n.Model.Log.Read(n.raft.Value, snapshot)
	}
	now.log = after(now.log, snapshot)
	return now
}

// write tells Whitewater how the fields differ from the last write.
func (n *node) write(snapshot protocol.Snapshot) {
	n.host.StoreSync(n.nextWrite(snapshot))
}

// nextWrite also notes that this write is stored.
func (n *node) nextWrite(snapshot protocol.Snapshot) protocol.Write {
	now, old := n.read(snapshot.Index), after(n.stored.log, snapshot.Index)
	w := protocol.Write{Term: &now.Term, Vote: &now.Vote}
	n.gap = 0
	if now.first > snapshot.Index+1 { // the next save may bring the snapshot
		n.gap, now.log = now.first, old
	}
	same := commonLength(now.log, old)
	if snapshot.Index > n.snapshot.Index {
		w.Compact = min(snapshot.Index, now.first-1)
		if snapshot.Index <= n.handed { // the service has made it
			w.Taken = &snapshot
		} else { // a leader has sent it
			w.Snapshot, w.KeepsLog, n.handed = &snapshot, same > 0, snapshot.Index
			if !w.KeepsLog {
				old, w.Compact = nil, 0
			}
		}
	}
	w.Entries = now.log[same:]
	if len(w.Entries) == 0 && same < len(old) {
		w.Truncate = old[same].Index
	}
	n.stored, n.snapshot = now, snapshot
	if n.Part >= "C" {
		w.State = n.file()
	}
	return w
}

func (n *node) file() string {
	return base64.StdEncoding.EncodeToString(must(json.Marshal(file{n.saved, n.stored, lastOf(n.stored.log)})))
}

func (n *node) checkGap() {
	if n.gap > 0 && !n.HoldsLock() {
		n.failGap(n.gap)
	}
}

func (n *node) failGap(first uint64) {
	saved, where := "no snapshot", "after a restart"
	if n.snapshot.Index > 0 {
		saved = fmt.Sprint("only a snapshot up to index ", n.snapshot.Index)
	}
	if n.gap > 0 {
		where = fmt.Sprint("after the save at ", n.savedAt)
	}
	n.Fail("lost snapshot", "%s, the log begins at index %d, but the persister has %s", where, first, saved)
}

func after(log []protocol.Entry, index uint64) []protocol.Entry {
	for len(log) > 0 && log[0].Index <= index {
		log = log[1:]
	}
	return log
}

func lastOf(log []protocol.Entry) (last protocol.Entry) {
	if len(log) > 0 {
		last = log[len(log)-1]
	}
	return last
}

func commonLength(a, b []protocol.Entry) (length int) {
	for length < min(len(a), len(b)) && a[length] == b[length] {
		length++
	}
	return length
}
