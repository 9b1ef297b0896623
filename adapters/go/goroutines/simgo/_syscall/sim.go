// simgo adds this file to the package syscall, and ../paths.go makes the package call it.

package syscall

import _ "unsafe"

// SimUse is what a system call does with a path.
type SimUse int

const (
	SimExamine SimUse = iota
	SimOpen
	SimMakeFolder
	SimReplace // creates the file, or takes its place
	SimChange  // changes, moves or removes the file, if there is one
	SimEnter
	SimExecute
)

var (
	// SimLocate returns the path that a system call gets instead. A relative one starts at the folder
	// with this descriptor, or at the working directory if that is negative. Only SimOpen has flags.
	SimLocate func(folder int, path string, use SimUse, flags int) string
	// SimDatabase returns the data source that the driver of this package gets instead.
	SimDatabase func(driver, source string) string
	// SimWorkingFolder is what os.Getwd returns outside a node, unless it is empty.
	SimWorkingFolder string
)

// The linker gives simBegin its value if the program has the package whitewater/sockets. A func init
// of that package would come too late, after those of the server's packages.
//
//go:linkname simBegin
var simBegin func()

func init() {
	if simBegin != nil {
		simBegin()
	}
}

// SimPath calls SimLocate, if that is set.
func SimPath(folder int, path string, use SimUse, flags int) string {
	if SimLocate == nil || path == "" {
		return path
	}
	return SimLocate(folder, path, use, flags)
}
