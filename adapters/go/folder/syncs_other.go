//go:build !(simgo && linux && (amd64 || arm64))

package folder

import "os"

// SeesSyncs says whether Watch can work in this build.
const SeesSyncs = false

// Watch reports that this build cannot see syncs.
func Watch(func(os.FileInfo)) bool { return false }

// NameTemporaries has no effect in this build.
func NameTemporaries(func() string) {}

func unmapBelow([]string) {}
