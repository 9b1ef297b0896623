//go:build simgo

package sockets

import (
	"os"
	"path"
	"strings"
)

// files make the node's folder both its root and its working directory.
type files struct {
	open      func() string
	root      string // empty until the server uses a file
	isOpening bool
}

func (f *files) realPath(name string) string {
	if f.isOpening {
		return name
	}
	if f.root == "" {
		f.isOpening = true
		f.root = f.open()
		f.isOpening = false
	}
	name = path.Join("/", name)
	switch {
	case isBelow(name, f.root) || name == "/proc/self/maps" || path.Dir(name) == "/proc/self/fd":
		return name // The package folder reads these during a sync.
	case name == "/":
		return f.root + "/." // The dot protects the folder from removal.
	case isBelow(name, "/tmp"):
		_ = os.Mkdir(f.root+"/tmp", 0o700) // Servers expect that it exists.
	}
	return f.root + name
}

func isBelow(name, folder string) bool { return strings.HasPrefix(name+"/", folder+"/") }
