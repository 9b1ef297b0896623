//go:build simgo

package sockets

// A server's changes of its files. A crash can come between any two of them.

import (
	"os"
	"time"
)

// changes counts them. A write that a test can crash in is slow, so the seed picks at most one
// change in a call for that. For example, os.WriteFile makes two changes, and a kill between them leaves an empty file.
type changes struct {
	inCall, inCallMax int
	storeAfter        int
	// In half of a node's lives, a power cut loses all that was not synced.
	writesBack  bool
	writeBackAt int // the earliest tick
}

func (system) Change(file *os.File, isSync bool) {
	n := current
	switch path, ok := n.watchedPath(file); {
	case !ok:
	case isSync:
		n.fileWaits.maybeWait(n.choices)
	default:
		n.beforeChange(file, change{verbOfOpenFile(), path})
	}
}

// Changed lets other goroutines see what is written and not yet synced.
func (s system) Changed(file *os.File, isSync bool) {
	if !isSync && current.choices.InterleavesIo {
		s.Change(file, true)
	}
}

func (system) ModTime(real os.FileInfo) time.Time {
	if !current.watchesFiles() {
		return real.ModTime()
	}
	return current.files.disk.TimeOf(real)
}

func (n *node) watchesFiles() bool {
	return n.files.root != "" && !n.files.disk.IsBusy()
}

func (n *node) watches(file *os.File) bool {
	_, ok := n.watchedPath(file)
	return ok
}

func (n *node) watchedPath(file *os.File) (path string, ok bool) {
	if !n.watchesFiles() {
		return "", false
	}
	path = pathOfDescriptor(int(file.Fd()))
	return path, isBelow(path, n.files.root)
}

// beforeChange takes nil for a change by name.
func (n *node) beforeChange(file *os.File, next change) {
	n.fileWaits.maybeWait(n.choices)
	n.noteKillState(next)
	c := &n.changes
	if c.inCall == 0 {
		c.storeAfter = 1 + n.choices.below(2*max(c.inCallMax-1, 2))
	} else if c.inCall == c.storeAfter && !n.server.cutsPower() && n.calls > 0 {
		n.files.disk.Store()
	}
	c.inCall++
	var info os.FileInfo
	if file != nil && n.server.cutsPower() {
		info, _ = file.Stat() // If this fails, so does the change.
	}
	n.files.disk.Change(info)
}

// finishChanges ends a call. The node waits for a write-back as for a sync, so there is at most one
// in an election timeout.
func (n *node) finishChanges() {
	n.fileWaits.finish()
	if n.server.cutsPower() {
		n.reportKillState()
	} else if n.kills != nil {
		n.kills.untried = change{} // The call ends with a write of all files.
	}
	c := &n.changes
	if c.inCall > 0 && n.calls > 0 {
		c.inCallMax = max(c.inCallMax, c.inCall)
		if c.writesBack && n.network.ticks >= c.writeBackAt && n.files.disk.Store() {
			c.writeBackAt = n.network.ticks + n.network.timeoutTicks
		}
	}
	c.inCall = 0
}
