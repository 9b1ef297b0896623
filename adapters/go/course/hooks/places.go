//go:build simgo

package hooks

import (
	"fmt"
	"regexp"
	"runtime"
	"strings"
)

// Where ../build puts the student's files, and those that the course gives, as stack traces say it.
const (
	copyFolder  = "course@v0.0.0/"
	givenFolder = copyFolder + "given/"
)

const nowhere = "an unknown line"

func callers() []uintptr {
	counters := make([]uintptr, 64)
	return counters[:runtime.Callers(2, counters)]
}

// places are the student's lines in a stack, innermost first, as in `raft.go:12 in Start`.
func places(counters []uintptr) (found []string) {
	for frames, hasMore := runtime.CallersFrames(counters), true; hasMore; {
		var frame runtime.Frame
		if frame, hasMore = frames.Next(); IsStudents(frame.File) {
			found = append(found, place(fmt.Sprint(frame.File, ":", frame.Line), frame.Function))
		}
	}
	return found
}

// IsStudents reports whether the student has written a file of a stack.
func IsStudents(file string) bool {
	return strings.HasPrefix(file, copyFolder) && !strings.HasPrefix(file, givenFolder) && !strings.HasPrefix(file, copyFolder+"persister.go")
}

var closure = regexp.MustCompile(`(\.(func|gowrap|deferwrap)?\d+|-range\d+|\[\.\.\.\])+$`)

func place(line, function string) string {
	function = closure.ReplaceAllString(function, "")
	return strings.TrimPrefix(line, copyFolder) + " in " + function[strings.LastIndex(function, ".")+1:]
}

func innermost(counters []uintptr) string { return append(places(counters), nowhere)[0] }

// trail adds the callers, because the innermost line is often in a helper that is not at fault.
func trail(counters []uintptr) string {
	all := places(counters)
	if len(all) == 0 {
		return nowhere
	}
	return strings.Join(all[:min(len(all), 3)], ", called from ")
}

// Blocked says where a goroutine of the node waits, and for what. It is false if that has ended.
func Blocked(goroutine uint64) (description string, exists bool) {
	all := make([]byte, 4<<20)
	_, stack, exists := strings.Cut("\n"+string(all[:runtime.Stack(all, true)]), fmt.Sprintf("\ngoroutine %d [", goroutine))
	stack, _, _ = strings.Cut(stack, "\n\n")
	lines, where := strings.Split(stack, "\n"), nowhere
	for i := 2; i < len(lines); i += 2 {
		if file, _, _ := strings.Cut(strings.TrimSpace(lines[i]), " "); IsStudents(file) {
			where = place(file, lines[i-1][:max(strings.LastIndex(lines[i-1], "("), 0)])
			break
		}
	}
	return waitOf(lines[0], stack) + " at " + where, exists
}

func waitOf(state, stack string) string {
	switch {
	case strings.Contains(stack, "(*ClientEnd).Call"):
		return "waits for the reply to an RPC"
	case strings.HasPrefix(state, "chan send"):
		return "waits to send on a channel"
	case strings.HasPrefix(state, "chan receive"):
		return "waits to receive from a channel"
	case strings.HasPrefix(state, "sleep"):
		return "sleeps"
	case strings.Contains(state, "Mutex"):
		return "waits for a lock"
	}
	return "waits"
}

// Site is a stack that is cheap to keep, and becomes text only if something fails.
type Site [12]uintptr

// Here returns the stack of its caller.
func Here() (site Site) {
	runtime.Callers(3, site[:])
	return site
}

func (s Site) String() string { return trail(s[:]) }
