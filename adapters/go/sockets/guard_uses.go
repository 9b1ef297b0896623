//go:build simgo && (linux || darwin) && (amd64 || arm64)

package sockets

// The files outside the nodes' folders that the program has opened. None may hold a node's state.

import (
	"fmt"
	"io"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
)

// An opened file has its name as the program gave it, its absolute path, and the line that opened it.
type opened struct{ name, whole, line string }

// openedList has a lock, because goroutines of a func init run in parallel.
type openedList struct {
	sync.Mutex
	files []opened
}

var (
	realReads   openedList
	sharedFiles openedList // opened for writing outside a node
	listed      []string   // the absolute paths of Server.Files
)

func (l *openedList) add(name, whole string) {
	l.Lock()
	defer l.Unlock()
	if !slices.ContainsFunc(l.files, func(file opened) bool { return file.name == name }) {
		l.files = append(l.files, opened{name, whole, ownLine()})
	}
}

func (l *openedList) all() []opened {
	l.Lock()
	defer l.Unlock()
	return l.files
}

func noteRead(name, whole string) {
	if kindOf(whole) != syscall.S_IFREG {
		return
	}
	realReads.add(name, whole)
	if runtime.SimIsServer() {
		fmt.Fprintf(current.base.Log, "(reads %s from the real disk)\n", shown(whole))
	}
}

// remarks are about what the program has opened before its first node.
var remarks []string

// allowListed exempts Server.Files, and puts them where C code finds them. It follows every func init.
func allowListed(copies []fileCopy) {
	for _, file := range copies {
		listed = append(listed, absolute(file.name))
		copyToScratch(absolute(file.name))
	}
	program, _ := os.Executable() // The package protobuf reads it.
	for _, file := range realReads.all() {
		if !slices.Contains(listed, file.whole) && file.whole != program {
			remarks = append(remarks, fmt.Sprintf("(%s has read %s from the real disk)", file.line, shown(file.whole)))
		}
	}
	for _, file := range sharedFiles.all() {
		remarks = append(remarks, fmt.Sprintf("(%s has opened %s outside a node, so it is a scratch file that all nodes share)", file.line, shown(file.whole)))
	}
}

func logRealFiles(log io.Writer) {
	for _, remark := range remarks {
		fmt.Fprintln(log, remark)
	}
}

// refuseIfRead takes the path of a file that a node changes, from the root of the node's folder.
func refuseIfRead(changed string) {
	for _, file := range realReads.all() {
		isSame := changed == path.Join("/", file.name) || changed == path.Join("/", shown(file.whole))
		if isSame && !slices.Contains(listed, file.whole) {
			stop(ownLine() + " changes " + shown(file.whole) + ", which " + file.line + " has read from the real disk: " +
				"move that file away, because a node must not start with the state of an earlier run, or list a configuration in Files")
		}
	}
}

func (system) UseAsStore(used *os.File) {
	for _, file := range sharedFiles.all() {
		if file.name != used.Name() || !strings.HasSuffix(pathOfDescriptor(int(used.Fd())), path.Base(scratch)+file.whole) {
			continue
		}
		stop("a store that is opened outside a node is not simulated, at " + file.line + ": all nodes would share " +
			shown(file.whole) + ", so open it in the adapter's Start (see docs/connecting.md)")
	}
}

// mentionRealFile logs once that the node lacks a file of the project. That is right for the data
// of an earlier run, and wrong for a configuration.
func (n *node) mentionRealFile(name, own string) {
	if !n.network.isVerbose || name == own || slices.Contains(n.files.mentioned, name) {
		return
	}
	if whole := absolute(name); kindOf(whole) == syscall.S_IFREG && !exists(own) && !slices.Contains(listed, whole) {
		n.files.mentioned = append(n.files.mentioned, name)
		fmt.Fprintf(n.base.Log, "(%s does not see the real %s: if that is a configuration, list it in Files)\n", ownLine(), shown(whole))
	}
}
