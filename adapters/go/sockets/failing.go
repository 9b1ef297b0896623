//go:build simgo

package sockets

// The errors that a test injects into a server's system calls. Each strikes once.

import (
	"os"
	"syscall"

	"whitewater/protocol"
)

// failingCalls are those besides a write.
var failingCalls = []string{"accept", "file sync", "folder sync", "rename"}

// failing has the calls whose next one fails, and those that have failed since the last answer.
type failing struct {
	due    map[string]bool
	raised *[]protocol.Raised
}

func (f *failing) take(call string, err syscall.Errno) error {
	if !f.due[call] {
		return nil
	}
	delete(f.due, call)
	*f.raised = append(*f.raised, protocol.Raised{Access: "write"})
	return err
}

func (system) WriteError(file *os.File) error {
	n := current
	if !n.failing.due["write"] || !n.watches(file) {
		return nil
	}
	delete(n.failing.due, "write")
	n.files.disk.NoteInjectedError()
	return syscall.ENOSPC
}

func (system) SyncError(file *os.File) error {
	n := current
	if len(n.failing.due) == 0 || !n.watches(file) {
		return nil
	}
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return n.failing.take("folder sync", syscall.EIO)
	}
	return n.failing.take("file sync", syscall.EIO)
}

func (system) RenameError() error {
	if !current.watchesFiles() {
		return nil
	}
	return current.failing.take("rename", syscall.EIO)
}

// acceptError is temporary: the process has run out of descriptors for a moment.
func (n *node) acceptError() error {
	err := n.failing.take("accept", syscall.EMFILE)
	if err != nil && n.files.root != "" {
		n.files.disk.NoteInjectedError()
	}
	return err
}
