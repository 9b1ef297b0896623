//go:build simgo

// Package hooks is what the copy of a student's code calls in place of locks, printing and exits, and
// in each turn of a loop. So a failure can name the student's file and line.
package hooks

import (
	"fmt"
	"io"
	"regexp"
	"runtime"
	"strings"

	"whitewater/protocol"
)

// Node is what the goroutines of one node share.
type Node struct {
	// Log takes what the student prints. It is nil unless the run is traced.
	Log io.Writer
	// Calls counts the calls of Whitewater. A loop that sees it change has blocked.
	Calls int
	// Failure is the first one, as `kind: sentence`. Mistake is a panic of the adapter's own code.
	Failure, Mistake string
	// The parts of Failure, and the stack if it is a panic.
	Diagnosis protocol.Diagnosis
	Stacks    []protocol.Stack

	prints int
	// How many locks are held: in all, by goroutines that are in an RPC, and by each goroutine.
	held, heldInRPCs int
	holders          map[uint64]int
	waiters          []*waiter
	pauses
}

// Enter makes this the node of the calling goroutine, and of all that it starts.
func (n *Node) Enter() { runtime.SimAdopt(n, n.panicked) }

// current is a throwaway outside of a node, as in a func init.
func current() *Node {
	if n, ok := runtime.SimLocal().(*Node); ok {
		return n
	}
	return &Node{}
}

// Fail ends the node with its next answer. Only the first cause counts, because later ones may follow from it.
func (n *Node) Fail(kind, format string, values ...any) {
	if n.HasEnded() {
		return
	}
	message := address.ReplaceAllLiteralString(fmt.Sprintf(format, values...), "0x…")
	n.Failure = kind + ": " + message
	n.Diagnosis = protocol.Diagnosis{Kind: kind, Message: message, Place: line.FindString(message)}
	if kind == "panic" {
		n.Stacks = protocol.StackAt("panic")
	}
}

var (
	// An address differs from process to process.
	address = regexp.MustCompile(`0x[0-9a-f]{9,12}\b`)
	// Each sentence names the line to look at first. The ids of saved failures have it.
	line = regexp.MustCompile(`[\w./-]+\.go:\d+`)
)

// HasEnded reports whether there is a Failure or a Mistake.
func (n *Node) HasEnded() bool { return n.Failure != "" || n.Mistake != "" }

func (n *Node) panicked(cause any) {
	counters := callers()
	for frames, hasMore := runtime.CallersFrames(counters), true; hasMore; {
		var frame runtime.Frame
		if frame, hasMore = frames.Next(); strings.HasPrefix(frame.File, copyFolder) {
			break
		}
		if strings.HasPrefix(frame.Function, "whitewater/") && !strings.HasPrefix(frame.Function, "whitewater/course/hooks.") && !n.HasEnded() {
			n.Mistake = fmt.Sprintf("%v at %s:%d", cause, frame.File, frame.Line)
		}
	}
	n.Fail("panic", "%s, at %s", strings.TrimSpace(fmt.Sprint(cause)), trail(counters))
}

// halt fails the node, and never returns. Unlike a panic, the student's code cannot recover from it.
func halt(kind, format string, values ...any) {
	if runtime.SimLocal() == nil {
		panic(fmt.Sprintf(format, values...))
	}
	current().Fail(kind, format, values...)
	select {}
}

// Saver is a field of the course's Persister, whose methods call Saved after each save.
type Saver func()

// Saved does nothing in a persister that the student has made.
func (s Saver) Saved() {
	if s != nil {
		s()
	}
}

// Caller is a field of the course's ClientEnd, and takes the place of Call.
type Caller func(method string, args, reply any) bool

// Call makes the RPC.
func (c Caller) Call(method string, args, reply any) bool {
	n := current()
	held := n.holders[runtime.SimGoroutine()]
	n.heldInRPCs += held
	hasReply := c(method, args, reply)
	n.heldInRPCs -= held
	return hasReply
}
