//go:build simgo && !((linux || darwin) && (amd64 || arm64))

package sockets

// On these systems, the kit sees only what a node does through the package os.

import (
	"io"
	"os"
)

func allowListed([]fileCopy)       {}
func logRealFiles(io.Writer)       {}
func removeScratch()               {}
func (system) UseAsStore(*os.File) {}

func pathOfDescriptor(int) string { return "" }
func scratchFolder() string       { return os.TempDir() }

func (*node) mentionRealFile(string, string) {}
