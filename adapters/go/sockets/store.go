//go:build simgo

package sockets

// Node.Store, which reads the state machine through its locks, and so may have to wait.

import (
	"maps"
	"runtime"
)

type storeReader struct {
	store *map[string]string // a copy of the last one
	// The goroutine that is in Node.Store, or 0. It is never paused.
	goroutine uint64
	isCurrent bool
}

// readStore follows each call. A result that comes only in a later call is out of date, and is dropped.
func (n *node) readStore() {
	n.stores.isCurrent = false
	if n.adapter.Store == nil || n.stores.goroutine != 0 {
		return
	}
	go func(call int) {
		n.stores.goroutine = runtime.SimGoroutine()
		if store := n.adapter.Store(); store != nil && call == n.calls {
			n.stores.keep(store)
			n.stores.isCurrent = true
		}
		n.stores.goroutine = 0
	}(n.calls)
	runtime.SimWait()
}

func (r *storeReader) keep(store map[string]string) {
	if r.store == nil && store != nil || r.store != nil && !maps.Equal(*r.store, store) {
		r.store = &map[string]string{}
		maps.Copy(*r.store, store)
	}
}
