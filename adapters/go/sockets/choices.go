//go:build simgo

package sockets

// What a real machine leaves to chance, and the seed decides.

import (
	"runtime"
	"slices"
	"strings"

	"whitewater/protocol"
)

type choices struct {
	protocol.Choices
	state uint64
}

func choicesOf(call *protocol.Call) *choices {
	c := &choices{state: call.Seed<<32 | 1}
	if call.Choices != nil {
		c.Choices = *call.Choices
	}
	return c
}

func (c *choices) below(bound int) int {
	c.state += mixStep
	return int(mix(c.state) % uint64(bound))
}

const mixStep = 0x9e3779b97f4a7c15

// mix is SplitMix64. A generator of math/rand would draw from the server's numbers.
func mix(z uint64) uint64 {
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// piece is what one read gets of the bytes that have arrived.
func (c *choices) piece(unread []byte) []byte {
	if !c.SplitsStreams || len(unread) < 2 || c.below(2) == 0 {
		return unread
	}
	return unread[:1+c.below(len(unread)-1)]
}

// deliver may keep a segment until the node's next call, which is the tick at the latest. So two
// segments can arrive together: one read gets both, or their handlers overlap.
func (n *network) deliver(s segment) {
	c := n.choices
	if (c.SplitsStreams || c.InterleavesIo) && len(s.data) > 0 && s.flags != isRPC && !s.isPrompt && c.below(4) == 0 {
		s.data = slices.Clone(s.data)
		n.kept = &s
		return
	}
	n.receive(s)
}

func (n *network) deliverKept() {
	if s := n.kept; s != nil {
		n.kept = nil
		n.receive(*s)
	}
}

// fileWaits lets other goroutines and timers run while one goroutine changes a file. All waits end
// within the call, because a goroutine may hold a lock in a package variable that nodes share.
type fileWaits struct {
	areAllowed bool
	ended      chan struct{} // nil unless a goroutine waits
}

func (w *fileWaits) maybeWait(c *choices) {
	if !w.areAllowed || !c.InterleavesIo || c.below(2) == 0 {
		return
	}
	if w.ended == nil {
		w.ended = make(chan struct{})
	}
	<-w.ended
}

func (w *fileWaits) finish() {
	for w.ended != nil {
		close(w.ended)
		w.ended = nil
		runtime.SimWait()
	}
	w.areAllowed = false
}

// isCalledBy reports whether the calling goroutine is in a function whose name begins like this.
func isCalledBy(prefix string) bool { return isCalledWithin(33, prefix) }

// isCalledWithin looks only at the nearest callers, which is faster.
func isCalledWithin(depth int, prefix string) bool {
	counters := make([]uintptr, depth)
	return slices.ContainsFunc(counters[:runtime.Callers(2, counters)], func(counter uintptr) bool {
		return strings.HasPrefix(functionAt(counter), prefix)
	})
}

// Only a node may use this map, because no two of their goroutines run at once.
var functions = map[uintptr]string{}

func functionAt(counter uintptr) string {
	if !runtime.SimIsServer() {
		return runtime.FuncForPC(counter - 1).Name()
	}
	if functions[counter] == "" {
		functions[counter] = runtime.FuncForPC(counter - 1).Name()
	}
	return functions[counter]
}
