//go:build simgo

package hooks

// A test can pause goroutines at the places that ../build has marked. Their node answers later calls meanwhile.

import (
	"runtime"
	"slices"

	"whitewater/protocol"
)

// Places are all that the student's code has.
var Places []protocol.Place

// Declare adds a place. It has a result so that a variable's declaration can call it.
func Declare(name, where string) bool {
	Places = append(Places, protocol.Place{Name: name, Where: where})
	return true
}

// pauses is the part of a Node that pauses goroutines.
type pauses struct {
	// MayPause is false while the adapter itself waits for the student's code. Without it, nothing pauses.
	MayPause func() bool
	// NotePause is called when a goroutine begins to wait, and when it goes on.
	NotePause func(protocol.Paused)

	wanted map[string]string // by place: "next" or "all"
	paused []pausedGoroutine
	// By goroutine: the place of the Cond.Wait that it is in.
	condWaits map[uint64]string
}

type pausedGoroutine struct {
	place string
	gate  chan struct{}
}

// SetPause says which goroutines wait at a place from now on. With "none", those that wait there go on.
func (n *Node) SetPause(pause protocol.Pause) {
	if pause.Goroutines == "none" {
		delete(n.wanted, pause.Place)
		n.resume(func(g pausedGoroutine) bool { return g.place == pause.Place })
		return
	}
	if n.wanted == nil {
		n.wanted = map[string]string{}
	}
	n.wanted[pause.Place] = pause.Goroutines
}

// Pause marks a place.
func Pause(place string) {
	n := current()
	goroutines, isWanted := n.wanted[place]
	if !isWanted || n.isLockInUse() || !n.MayPause() {
		return
	}
	if goroutines == "next" {
		delete(n.wanted, place)
	}
	own := pausedGoroutine{place, make(chan struct{})}
	n.paused = append(n.paused, own)
	where := trail(callers())
	n.NotePause(protocol.Paused{Place: place, Where: where, Waits: true})
	<-own.gate
	n.NotePause(protocol.Paused{Place: place, Where: where})
}

// PauseAfterWait comes before a Cond.Wait. The place is where that takes its lock again.
func PauseAfterWait(place string) {
	n, goroutine := current(), runtime.SimGoroutine()
	if n.holders[goroutine] == 0 { // a WaitGroup
		return
	}
	if n.condWaits == nil {
		n.condWaits = map[uint64]string{}
	}
	n.condWaits[goroutine] = place
}

func pauseIfWoken() {
	n, goroutine := current(), runtime.SimGoroutine()
	if place, isWoken := n.condWaits[goroutine]; isWoken {
		delete(n.condWaits, goroutine)
		Pause(place)
	}
}

// IsPaused reports whether any goroutine waits at a place.
func (n *Node) IsPaused() bool { return len(n.paused) > 0 }

// EndPausesUnderLocks must be called when all goroutines are blocked. One that blocks with a lock may be
// waiting for a paused one. That would look like a deadlock, and leave its fields half updated.
func (n *Node) EndPausesUnderLocks() {
	for n.IsPaused() && n.isLockInUse() {
		n.resume(func(pausedGoroutine) bool { return true })
		runtime.SimWait()
	}
}

// isLockInUse leaves out a lock that nobody wants and that is held during an RPC, as one for each peer often is.
func (n *Node) isLockInUse() bool { return n.held > n.heldInRPCs || len(n.waiters) > 0 }

// resume leaves the order of the goroutines to the node's seed.
func (n *Node) resume(isChosen func(pausedGoroutine) bool) {
	for _, g := range n.paused {
		if isChosen(g) {
			close(g.gate)
		}
	}
	n.paused = slices.DeleteFunc(n.paused, isChosen)
}
