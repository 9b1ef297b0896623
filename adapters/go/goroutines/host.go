package goroutines

import (
	"io"
	"time"

	"whitewater/protocol"
)

// Host is the clock, the disk and the network of one node.
type Host struct {
	// ID is the node's number in the cluster.
	ID int
	// Tick is how far a tick moves the clock. Unless Start changes it, before it reads the time, the
	// minimum election timeout of the test is one second.
	Tick time.Duration
	// Out is the next answer. Add committed entries and confirmed reads to it at any time.
	Out protocol.Output
	// Log receives the library's log. It is io.Discard unless the run is traced.
	Log io.Writer
	// Intercept is for a transport such as the package sockets. It sees each call after `start` first,
	// and returns true if it has handled the call. It must not block.
	Intercept func(call *protocol.Call) bool
	// Raised is for such a transport too. It goes into the answer that ends a call, even if the node panics.
	Raised []protocol.Raised

	wantsStacks bool
	disk        chan struct{} // full during a write
	durable     chan struct{}
	network
}

// After Jitter, the clocks of nodes differ in every digit below skewMax.
const (
	skewStep = 13_717_421 * time.Nanosecond
	skewMax  = 100 * time.Millisecond
)

func (h *Host) open(call *protocol.Call) {
	ticks := time.Duration(max(call.Options.ElectionTimeoutTicksMin, 1))
	h.ID, h.Tick, h.Log = call.ID, time.Second/ticks, io.Discard
	h.disk, h.durable = make(chan struct{}, 1), make(chan struct{})
	h.network = network{self: caller{uint64(call.ID), call.Seed}, stages: map[caller][]stage{}}
	h.wantsStacks = call.Stacks
	if call.Clock != nil {
		// Start may change Tick, and then read the time. A node has the same skew after each restart.
		sim.setClock(*call.Clock, &h.Tick, time.Duration(call.ID)*skewStep%skewMax)
	}
	if call.Verbose {
		h.Log = &logWriter{out: &h.Out}
	}
}

// Jitter is for a library that relies on the imprecision of real machines. Call it first in Start.
// The node's clock then differs from the others, each sleep seems to end a nanosecond late, and every
// generator of math/rand draws from the node's seed, whatever its own seed is and whoever shares it.
func (h *Host) Jitter() { sim.jitter() }

// Store waits until the disk is free, asks begin what to write, and blocks until that is durable.
// The next write does not begin before the caller blocks again.
func (h *Host) Store(begin func() protocol.Write) {
	if h.isWriting() {
		h.noteStack("store") // as it begins to wait, and again with its write
	}
	h.disk <- struct{}{}
	h.noteStack("store")
	write := begin()
	h.Out.Write = &write
	h.endWrite()
}

// StoreSync is the other way to write, instead of Store. It returns at once, and the kit pauses the
// whole node until the write is durable. So Report never sees a goroutine in the middle of a write.
func (h *Host) StoreSync(write protocol.Write) {
	h.noteStack("store")
	h.Out.StoreSync(write)
}

// Folder returns a real folder for the library's own files, with what a crash has left of them. Each
// sync in it is a StoreSync, so use no other way to write. See ../folder/README.md.
func (h *Host) Folder() string { return protocol.Folder(&h.Out, func() { h.noteStack("store") }) }

// Apply hands a committed entry to the state machine. Without "writes" in About.Reports, only its
// Data counts.
func (h *Host) Apply(entry protocol.Entry) {
	h.noteStack("apply")
	h.Out.Committed = append(h.Out.Committed, entry)
}

// Restore says that the library has loaded a snapshot of its own, which holds these commands. It is
// for an adapter without "writes" in About.Reports.
func (h *Host) Restore(commands []string) { h.Out.Restore(commands) }

// StoreFirstEntry stores the bootstrap of a cluster during Start. It is durable at once.
func (h *Host) StoreFirstEntry(write protocol.Write) {
	h.disk <- struct{}{}
	h.Out.Write = &write
	go h.endWrite()
}

func (h *Host) endWrite() {
	<-h.durable
	<-h.disk
}

func (h *Host) isWriting() bool { return len(h.disk) > 0 }

func (h *Host) noteStack(at string) {
	if h.wantsStacks {
		h.Out.Stacks = append(h.Out.Stacks, protocol.StackAt(at)...)
	}
}
