// simgo adds this file to the package os, and ../sockets.go makes the package call it.

package os

import "runtime"

// Sim is the process of a node for which runtime.SimIsServer is true.
var Sim interface {
	// Path returns the real path of one of the node's files.
	Path(name string) string
	// UseAsStore comes before a read, or a write at an offset. No logger does either.
	UseAsStore(file *File)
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
