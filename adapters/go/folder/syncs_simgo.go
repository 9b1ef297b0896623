//go:build simgo && linux && (amd64 || arm64)

package folder

// Decides which system calls are syncs. simgo, which builds with a patched standard library, makes
// the package syscall report each system call that has succeeded.

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

// The package syscall lacks these.
var (
	sysSyncfs        = map[string]uintptr{"amd64": 306, "arm64": 267}[runtime.GOARCH]
	sysCopyFileRange = map[string]uintptr{"amd64": 326, "arm64": 285}[runtime.GOARCH]
	sysPwritev2      = map[string]uintptr{"amd64": 328, "arm64": 287}[runtime.GOARCH]
)

const syncFlagsOfPwritev2 = 0x2 | 0x4 // RWF_DSYNC, RWF_SYNC

// SeesSyncs says whether Watch can work in this build.
const SeesSyncs = true

// Watch calls synced after each sync, with its file or folder. A sync of everything has nil.
func Watch(synced func(os.FileInfo)) bool {
	report := func(info os.FileInfo, err error) {
		if err == nil {
			synced(info)
		}
	}
	reportIf := func(isSync bool, descriptor uintptr) {
		if isSync {
			report(infoOf(descriptor))
		}
	}
	syscall.SimCalled = func(trap, first, third, fourth, fifth, sixth, result uintptr) {
		if entered != nil {
			entered.note(call{trap, first, third, fourth, fifth, sixth, result})
		}
		switch trap {
		case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
			reportIf(true, first)
		case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV, syscall.SYS_SENDFILE:
			reportIf(syncsEachWrite(first), first)
		case sysPwritev2:
			reportIf(sixth&syncFlagsOfPwritev2 != 0 || syncsEachWrite(first), first)
		case sysCopyFileRange, syscall.SYS_SPLICE:
			reportIf(syncsEachWrite(third), third)
		case syscall.SYS_SYNC, sysSyncfs:
			synced(nil)
		case syscall.SYS_MSYNC:
			for _, m := range mappings() {
				if third&syscall.MS_SYNC != 0 && m.start <= first && first < m.end {
					report(os.Stat(m.path))
				}
			}
		}
	}
	_, err := os.Stat("/proc/self/fd")
	return err == nil
}

// NameTemporaries gives os.CreateTemp and os.MkdirTemp their random parts, unless next returns none.
func NameTemporaries(next func() string) { os.SimName = next }

// O_SYNC includes O_DSYNC.
func syncsEachWrite(descriptor uintptr) bool { return flagsOf(descriptor)&syscall.O_DSYNC != 0 }

type mapping struct {
	start, end uintptr
	path       string
}

// mappings are those of the nodes' files.
func mappings() (all []mapping) {
	text, _ := os.ReadFile("/proc/self/maps")
	for _, line := range strings.Split(string(text), "\n") {
		if at := strings.Index(line, scratch.root+"/"); at >= 0 && scratch.root != "" {
			m := mapping{path: line[at:]}
			if _, err := fmt.Sscanf(line, "%x-%x", &m.start, &m.end); err == nil {
				all = append(all, m)
			}
		}
	}
	return all
}

// unmapBelow frees what crashed nodes had mapped. A process can have only so many mappings.
func unmapBelow(folders []string) {
	for _, m := range mappings() {
		if slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(m.path, folder) }) {
			_, _, _ = syscall.RawSyscall(syscall.SYS_MUNMAP, m.start, m.end-m.start, 0)
		}
	}
}
