//go:build simgo

package sockets

// A test can pause a goroutine at its start or before a lock, while its node takes later events.
// One that holds a lock never pauses, because other nodes may share that lock.

import (
	"cmp"
	"runtime"
	"slices"
	"strings"
	"sync"

	"whitewater/protocol"
)

// pauses are those of one node.
type pauses struct {
	wanted map[string]string // by place: "next" or "all"
	paused []pausedGoroutine
}

type pausedGoroutine struct {
	place string
	gate  chan struct{}
}

func watchGoroutines() {
	sync.SimLock, sync.SimCount, runtime.SimGo = beforeLock, runtime.SimCountLocks, beforeGo
}

// set says which goroutines wait at a place from now on. With "none", those that wait there go on,
// in an order that the node's seed decides.
func (p *pauses) set(pause protocol.Pause) {
	if pause.Goroutines != "none" {
		if p.wanted == nil {
			p.wanted = map[string]string{}
		}
		p.wanted[pause.Place] = pause.Goroutines
		return
	}
	delete(p.wanted, pause.Place)
	p.paused = slices.DeleteFunc(p.paused, func(g pausedGoroutine) bool {
		if g.place == pause.Place {
			close(g.gate)
		}
		return g.place == pause.Place
	})
}

// mayPause is false during Start, after which the server must have loaded its files.
func mayPause() bool {
	return runtime.SimIsServer() && len(current.pauses.wanted) > 0 && current.calls > 0 && !current.isViewing &&
		current.stores.goroutine != runtime.SimGoroutine()
}

func beforeLock() {
	if !runtime.SimHoldsLock() && mayPause() {
		// The server's line can be a few calls away, as with an RWMutex, a Cond or a wrapper.
		var callers [4]uintptr
		for _, counter := range callers[:runtime.Callers(3, callers[:])] {
			if p := placeAt(counter, false); p != nil && current.pauses.wanted[p.name] != "" {
				current.pause(p.name, cmp.Or(trail(), p.where()))
				break
			}
		}
	}
	runtime.SimCountLocks(1)
}

// The goroutine that serves a new connection pauses only at its own place. With it, anyStart would hold
// up the request itself, and so never reach the goroutines that its handler starts.
func beforeGo(body func(), counter uintptr) func() {
	if !runtime.SimIsServer() {
		return body
	}
	servesConnection := current.network.hasJustAccepted
	current.network.hasJustAccepted = false
	if !mayPause() {
		return body
	}
	n, p := current, placeAt(counter, true)
	if p == nil {
		return body
	}
	for _, name := range []string{p.name, anyStart} {
		if n.pauses.wanted[name] != "" && (name != anyStart || !servesConnection) {
			function, _, _ := strings.Cut(p.name, "/")
			return func() {
				n.pause(name, "its start, "+p.where()+" in "+function)
				body()
			}
		}
	}
	return body
}

// pause returns at once if another goroutine was the "next" one.
func (n *node) pause(place, where string) {
	switch n.pauses.wanted[place] {
	case "":
		return
	case "next":
		delete(n.pauses.wanted, place)
	}
	own, out := pausedGoroutine{place, make(chan struct{})}, &n.base.Out
	n.pauses.paused = append(n.pauses.paused, own)
	out.Paused = append(out.Paused, protocol.Paused{Place: place, Where: where, Waits: true})
	<-own.gate
	out.Paused = append(out.Paused, protocol.Paused{Place: place, Where: where})
}
