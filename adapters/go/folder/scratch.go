package folder

// Where folders are, and how they go away.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
)

const (
	scratchName = "whitewater-go-%d-%d"
	// After so many crashes, the files that the library has left open are closed.
	sweepEvery = 50
	// A twin that has only read is gone in a moment, and leaves little.
	readersPerCrash = 20
)

var scratch struct {
	root    string
	made    int
	unswept int // crashes since the last sweep, times readersPerCrash
	// The folders that were removed since the last sweep, and before that one.
	recent, older []string
}

func makeScratch() (path string, err error) {
	if scratch.root == "" {
		// Prefer /dev/shm, because it is in memory.
		if scratch.root, err = makeRoot("/dev/shm"); err != nil {
			scratch.root, err = makeRoot(os.TempDir())
		}
		if err != nil {
			return "", err
		}
	}
	scratch.made++
	// No path may be the start of another.
	path = filepath.Join(scratch.root, strconv.Itoa(scratch.made)+".node")
	return path, os.Mkdir(path, 0o700)
}

// makeRoot does not use os.MkdirTemp, which would draw one of the node's random numbers.
func makeRoot(parent string) (string, error) {
	RemoveOrphans(parent)
	for attempt := 0; ; attempt++ {
		root := filepath.Join(parent, fmt.Sprintf(scratchName, syscall.Getpid(), attempt))
		if err := os.Mkdir(root, 0o700); err == nil {
			return filepath.EvalSymlinks(root)
		} else if !errors.Is(err, fs.ErrExist) {
			return "", err
		}
	}
}

// RemoveOrphans removes what adapters have left that were killed.
func RemoveOrphans(parent string) {
	entries, _ := os.ReadDir(parent)
	for _, entry := range entries {
		var pid, attempt int
		_, _ = fmt.Sscanf(entry.Name(), scratchName, &pid, &attempt)
		if pid > 0 && entry.Name() == fmt.Sprintf(scratchName, pid, attempt) && hasEnded(pid) {
			_ = os.RemoveAll(filepath.Join(parent, entry.Name()))
		}
	}
}

func hasEnded(pid int) bool {
	process, err := os.FindProcess(pid)
	return err != nil || errors.Is(process.Signal(syscall.Signal(0)), os.ErrProcessDone)
}

func removeScratch(path string, hasOnlyRead bool) {
	if syscall.Rmdir(path) != nil {
		_ = os.RemoveAll(path)
	}
	scratch.recent = append(scratch.recent, path)
	if scratch.unswept++; !hasOnlyRead {
		scratch.unswept += readersPerCrash - 1
	}
	if scratch.unswept >= sweepEvery*readersPerCrash {
		// Mappings wait for one more sweep, so that a finalizer of the library cannot unmap them twice.
		unmapBelow(scratch.older)
		scratch.older, scratch.recent, scratch.unswept = scratch.recent, nil, 0
		runtime.GC()
	}
}

// RemoveAll deletes the folders of all nodes.
func RemoveAll() {
	if scratch.root != "" {
		_ = os.RemoveAll(scratch.root)
		scratch.root = ""
	}
}
