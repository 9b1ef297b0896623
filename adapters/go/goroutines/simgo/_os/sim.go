// simgo adds this file to the package os, and ../sockets.go makes the package call it.

package os

import (
	"runtime"
	"syscall"
	"time"
)

// Sim is the process of a node for which runtime.SimIsServer is true.
var Sim interface {
	// Path returns the real path of one of the node's files.
	Path(name string) string
	// UseAsStore comes before a read, or a write at an offset. No logger does either.
	UseAsStore(file *File)
	// Change comes before a write, a truncation or a sync of an open file, and Changed after it.
	Change(file *File, isSync bool)
	Changed(file *File, isSync bool)
	// These return the error that a test has injected into the call, if any.
	WriteError(file *File) error
	SyncError(file *File) error
	RenameError() error
	// ModTime returns the time of a file by the node's clock.
	ModTime(real FileInfo) time.Time
	// Hostname returns "" for the real name.
	Hostname() string
	Getpid() int
	// Exit and Refuse do not return.
	Exit(code int)
	Refuse(what string)
}

// simPath is for a file that is opened or examined.
func simPath(name string) string {
	if name == DevNull || name == "/dev/stdout" || name == "/dev/stderr" {
		return name
	}
	return simChanged(name)
}

// simChanged is for a file whose name, size or attributes change.
func simChanged(name string) string {
	if name == "" || !runtime.SimIsServer() {
		return name
	}
	return Sim.Path(name)
}

func simRename(oldname, newname string) error {
	if runtime.SimIsServer() {
		if err := Sim.RenameError(); err != nil {
			return err
		}
	}
	return syscall.Rename(simChanged(oldname), simChanged(newname))
}

func simRefuse(what string) {
	if runtime.SimIsServer() {
		Sim.Refuse(what)
	}
}

func simUseAsStore(f *File) {
	if runtime.SimIsServer() {
		Sim.UseAsStore(f)
	}
}

func simSetTime(modified *time.Time, info FileInfo) {
	if runtime.SimIsServer() {
		*modified = Sim.ModTime(info)
	}
}
