//go:build simgo && (amd64 || arm64)

package sockets

import (
	"runtime"
	"strconv"
	"syscall"
)

// watchSystemCalls has its own numbers, because the package syscall lacks the newer ones.
func watchSystemCalls() {
	const none = -1
	watch := func(amd64, arm64 int, paths ...syscall.SimArgument) {
		if runtime.GOARCH == "amd64" {
			syscall.SimArguments[amd64] = paths
		} else if arm64 != none {
			syscall.SimArguments[arm64] = paths
		}
	}
	plain := func(index int, use syscall.SimUse) syscall.SimArgument {
		return syscall.SimArgument{Index: index, Use: use}
	}
	at := func(index int, use syscall.SimUse) syscall.SimArgument {
		return syscall.SimArgument{Index: index, Use: use, IsAt: true}
	}
	const examine, change, replace = syscall.SimExamine, syscall.SimChange, syscall.SimReplace

	watch(2, none, plain(0, syscall.SimOpen))        // open
	watch(257, 56, at(1, syscall.SimOpen))           // openat
	watch(437, 437, at(1, syscall.SimOpen))          // openat2
	watch(83, none, plain(0, syscall.SimMakeFolder)) // mkdir
	watch(258, 34, at(1, syscall.SimMakeFolder))     // mkdirat
	watch(80, 49, plain(0, syscall.SimEnter))        // chdir

	watch(4, none, plain(0, examine))  // stat
	watch(6, none, plain(0, examine))  // lstat
	watch(21, none, plain(0, examine)) // access
	watch(89, none, plain(0, examine)) // readlink
	watch(137, 43, plain(0, examine))  // statfs
	watch(254, 27, plain(1, examine))  // inotify_add_watch
	watch(262, 79, at(1, examine))     // fstatat
	watch(267, 78, at(1, examine))     // readlinkat
	watch(269, 48, at(1, examine))     // faccessat
	watch(332, 291, at(1, examine))    // statx
	watch(439, 439, at(1, examine))    // faccessat2

	watch(76, 45, plain(0, change))    // truncate
	watch(84, none, plain(0, change))  // rmdir
	watch(87, none, plain(0, change))  // unlink
	watch(90, none, plain(0, change))  // chmod
	watch(92, none, plain(0, change))  // chown
	watch(94, none, plain(0, change))  // lchown
	watch(132, none, plain(0, change)) // utime
	watch(235, none, plain(0, change)) // utimes
	watch(188, 5, plain(0, change))    // setxattr
	watch(189, 6, plain(0, change))    // lsetxattr
	watch(197, 14, plain(0, change))   // removexattr
	watch(198, 15, plain(0, change))   // lremovexattr
	watch(260, 54, at(1, change))      // fchownat
	watch(261, none, at(1, change))    // futimesat
	watch(263, 35, at(1, change))      // unlinkat
	watch(268, 53, at(1, change))      // fchmodat
	watch(280, 88, at(1, change))      // utimensat
	watch(452, 452, at(1, change))     // fchmodat2

	watch(85, none, plain(0, replace))                   // creat
	watch(133, none, plain(0, replace))                  // mknod
	watch(259, 33, at(1, replace))                       // mknodat
	watch(82, none, plain(0, change), plain(1, replace)) // rename
	watch(264, 38, at(1, change), at(3, replace))        // renameat
	watch(316, 276, at(1, change), at(3, replace))       // renameat2

	// A link to a real file counts as a change, because a write could follow it.
	watch(86, none, plain(0, change), plain(1, replace)) // link
	watch(265, 37, at(1, change), at(3, replace))        // linkat
	watch(88, none, plain(0, change), plain(1, replace)) // symlink
	watch(266, 36, plain(0, change), at(2, replace))     // symlinkat

	// These have no path, and only refuseCall looks at them.
	for _, trap := range []int{syscall.SYS_SOCKET, syscall.SYS_KILL, syscall.SYS_NANOSLEEP, syscall.SYS_CLOCK_NANOSLEEP} {
		syscall.SimArguments[trap] = []syscall.SimArgument{}
	}
	syscall.SimBefore = refuseCall
}

// refuseCall also sees the calls of golang.org/x/sys/unix.
func refuseCall(trap uintptr, arguments [6]uintptr) {
	switch {
	case trap == syscall.SYS_SOCKET:
		refuseSocket(int(arguments[0]))
	case !runtime.SimIsServer():
	case trap == syscall.SYS_KILL && arguments[1] != 0:
		refuse("a signal", "all nodes run in one process")
	case trap == syscall.SYS_NANOSLEEP || trap == syscall.SYS_CLOCK_NANOSLEEP:
		refuse("a sleep by a direct system call", "a node has only the clock of the package time")
	}
}

func pathOfDescriptor(descriptor int) string {
	link := unguarded + "/proc/self/fd/" + strconv.Itoa(descriptor)
	// Most paths are short, and a large buffer would make the stack of each goroutine grow.
	var short [256]byte
	name := short[:]
	length, err := syscall.Readlink(link, name)
	if length == len(name) {
		name = make([]byte, len(name)+syscall.PathMax)
		length, err = syscall.Readlink(link, name)
	}
	if err != nil {
		return ""
	}
	return string(name[:length])
}
