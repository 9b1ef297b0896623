//go:build simgo

package sockets

import (
	"strings"
	"syscall"
	"unsafe"
)

// watchSystemCalls has nothing to do, because simgo has edited each function of the package syscall.
func watchSystemCalls() {}

func pathOfDescriptor(descriptor int) string {
	var buffer [1024]byte // MAXPATHLEN
	_, _, _ = syscall.Syscall(syscall.SYS_FCNTL, uintptr(descriptor), syscall.F_GETPATH, uintptr(unsafe.Pointer(&buffer)))
	name, _, _ := strings.Cut(string(buffer[:]), "\x00")
	return name
}
