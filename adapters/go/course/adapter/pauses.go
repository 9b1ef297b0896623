//go:build simgo

package adapter

import (
	"time"

	"whitewater/protocol"
)

// openPauses comes before Make, so that the goroutines which that starts can pause too.
func (n *node) openPauses(start *protocol.Call) {
	n.MayPause = func() bool { return n.isMade() && !n.isAsking }
	n.NotePause = func(paused protocol.Paused) { n.host.Out.Paused = append(n.host.Out.Paused, paused) }
	for _, pause := range start.Pauses {
		n.SetPause(pause)
	}
}

// allowForPauses keeps a pause from looking like a deadlock: each call gets its full time after the pause.
func (n *node) allowForPauses() {
	if n.IsPaused() {
		for _, call := range n.pending {
			call.since = time.Now()
		}
	}
	n.EndPausesUnderLocks()
}
