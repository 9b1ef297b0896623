//go:build simgo

package sockets

// The files between two calls, as kill -9 leaves them. Whitewater starts a copy of the node from each.

import (
	"math"
	"path"
	"strings"
	"syscall"
	"unicode"

	"whitewater/folder"
)

// A copy is slow to start. So after this many writes to one file, ever fewer are tried.
const writesTried = 16

const livesPerWholeTwin = 8

// A verb is a kind of change, as a report names it.
type verb string

const (
	creating   verb = "creating"
	truncating verb = "truncating"
	writing    verb = "writing to"
	removing   verb = "removing"
	renaming   verb = "renaming"
)

// verbOfOpenFile tells a write from a truncation.
func verbOfOpenFile() verb {
	if isCalledWithin(4, "os.(*File).Truncate") {
		return truncating
	}
	return writing
}

// verbOf is empty for a use that changes nothing.
func verbOf(use syscall.SimUse, flags int, name string) verb {
	switch {
	case use == syscall.SimChange:
		return removing
	case use == syscall.SimReplace:
		return renaming
	case use == syscall.SimMakeFolder, flags&syscall.O_CREAT != 0 && !exists(name):
		return creating
	case flags&syscall.O_TRUNC != 0:
		return truncating
	}
	return ""
}

// A change is a verb and the real path of its file.
type change struct {
	verb verb
	path string
}

// killStates sees each change before it is made. So its result is reported before the next change,
// or at the end of the call.
type killStates struct {
	untried change         // the last one, if its result is still to be reported
	writes  map[string]int // by path, since a truncation
	renames map[string]int // by path, how often a file was renamed from it

	recoveryFiles []string
	// With Server.Recover, a sample of the twins starts the whole server: one after so many more changes.
	changesToWhole int
}

func newKillStates(recoveryFiles []string, c *choices) *killStates {
	k := &killStates{writes: map[string]int{}, renames: map[string]int{}, recoveryFiles: recoveryFiles, changesToWhole: math.MaxInt}
	if recoveryFiles != nil && c.below(livesPerWholeTwin) == 0 {
		k.changesToWhole = 1 + c.below(2<<c.below(10)) // Early changes, which make the files, get the most.
	}
	return k
}

func (n *node) noteKillState(next change) {
	k := n.kills
	if k == nil {
		return
	}
	// A rename comes as the removal of its source, and then its target, with no call between them.
	if next.verb == renaming && k.untried.verb == removing {
		k.untried.verb = renaming
		k.renames[withoutRandomPart(k.untried.path)]++
		return
	}
	n.reportKillState()
	if next.verb == "" {
		return
	}
	if k.changesToWhole--; k.changesToWhole <= 0 || k.isDue(next, n.files.root) {
		k.untried = next
	}
}

func (n *node) reportKillState() {
	if n.kills == nil || n.kills.untried.verb == "" {
		return
	}
	last := n.kills.untried
	n.kills.untried = change{}
	// The system calls for modes, times and links look the same, but leave the file in place.
	if (last.verb == removing || last.verb == renaming) && exists(last.path) {
		last.verb = "changing"
	}
	after, isWhole := string(last.verb)+" "+strings.TrimPrefix(last.path, n.files.root+"/"), n.kills.changesToWhole <= 0
	if n.files.disk.ReportKillState(after, isWhole) && isWhole {
		n.kills.changesToWhole = math.MaxInt
	}
}

// isDue says whether to try the files after a change. A temporary file is tried until its second rename.
func (k *killStates) isDue(c change, root string) bool {
	switch {
	case c.verb == removing || c.verb == renaming:
		return true
	case k.recoveryFiles != nil && !folder.Matches(k.recoveryFiles, strings.TrimPrefix(c.path, root+"/")):
		return false
	case k.renames[withoutRandomPart(c.path)] >= 2:
		return false
	case c.verb != writing:
		delete(k.writes, c.path)
		return true
	}
	k.writes[c.path]++
	count := k.writes[c.path]
	return count <= writesTried || count&(count-1) == 0
}

// withoutRandomPart replaces the number that os.CreateTemp draws, which nearly always has 7 to 10 digits.
func withoutRandomPart(whole string) string {
	above, name := path.Split(whole)
	for _, number := range strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsDigit(r) }) {
		if len(number) >= 7 && len(number) <= 10 && number[0] != '0' {
			name = strings.Replace(name, number, "*", 1)
		}
	}
	return above + name
}
