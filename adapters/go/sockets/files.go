//go:build simgo

package sockets

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"whitewater/protocol"
)

// files make the node's folder both its root and its working directory.
type files struct {
	open      func() string
	root      string // empty until the server uses a file
	disk      protocol.Disk
	isOpening bool
	mentioned []string // see mentionRealFile
}

func (f *files) realPath(name string) string {
	if f.isOpening || f.isKits(name) {
		return name
	}
	if f.root == "" {
		f.isOpening = true
		f.root, f.disk = f.open(), protocol.ActiveDisk()
		f.isOpening = false
	}
	if !path.IsAbs(name) {
		name = "/" + name
	}
	name = path.Clean(name)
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

// isKits reports whether the package folder uses this path, which then needs no check.
func (f *files) isKits(name string) bool {
	return f.root != "" && f.disk.IsBusy() && isBelow(name, f.root)
}

// A fileCopy is one of Server.Files.
type fileCopy struct {
	name    string
	content []byte
}

func readFiles(patterns []string) (copies []fileCopy, err error) {
	for _, pattern := range patterns {
		names, _ := filepath.Glob(pattern) // A malformed pattern matches nothing.
		if len(names) == 0 {
			return nil, fmt.Errorf("no file matches %q", pattern)
		}
		for _, name := range names {
			content, err := os.ReadFile(name)
			if err != nil {
				return nil, err
			}
			copies = append(copies, fileCopy{name, content})
		}
	}
	return copies, nil
}

// write must run in a node, where the name leads into the node's folder.
func (c fileCopy) write() error {
	return cmp.Or(os.MkdirAll(path.Dir(c.name), 0o700), os.WriteFile(c.name, c.content, 0o600))
}

func isBelow(name, folder string) bool {
	rest, ok := strings.CutPrefix(name, folder)
	return ok && (rest == "" || rest[0] == '/')
}
