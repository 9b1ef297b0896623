//go:build !(simgo && linux && (amd64 || arm64))

package folder

import (
	"os"
	"time"
)

// SeesSyncs says whether Watch can work in this build.
const SeesSyncs = false

// Watch reports that this build cannot see syncs.
func Watch(func(os.FileInfo)) bool { return false }

// NameTemporaries has no effect in this build.
func NameTemporaries(func() string) {}

func unmapBelow([]string) {}

func hasUnseenWrites() bool { return true }

func (*inode) setTime(path string, now time.Time) error { return os.Chtimes(path, now, now) }

func (folder *inode) readNames() (names []listed, err error) {
	texts, err := folder.handle.Readdirnames(-1)
	for _, name := range texts {
		names = append(names, listed{name: name})
	}
	return names, err
}

func (*inode) hasNumber(uint64) bool { return false }
