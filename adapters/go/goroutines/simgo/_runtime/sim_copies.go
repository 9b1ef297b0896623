// simgo adds this file to Go's runtime, for bubbles that each hold one copy of a state machine.

package runtime

// SimLeap moves the bubble's clock as a suspension of the process would, so each overdue timer fires once.
// The clock can go back only while the bubble has no timers.
func SimLeap(now int64) {
	gp := getg()
	b := gp.bubble
	if now < b.now && b.timers.wakeTime() != 0 {
		return
	}
	b.now = now
	systemstack(func() {
		gp.m.curg = nil // as in synctestRun
		b.timers.check(now, b)
		gp.m.curg = gp
	})
}

// SimMapOrder follows SimBegin. In this call, each range over a map begins at this slot.
func SimMapOrder(slot uint64) { getg().bubble.sim.salt = slot | 1<<63 }

// SimWatchSources tells note of each use of a "clock", of a "random" number or of the order of a "map".
// nil ends that.
func SimWatchSources(note func(source string)) { getg().bubble.sim.noteSource = note }

func simUse(source string) {
	gp := getg()
	if b := gp.bubble; b != nil && b.sim.noteSource != nil && gp == gp.m.curg {
		note := b.sim.noteSource
		b.sim.noteSource = nil // It may use a source itself.
		note(source)
		b.sim.noteSource = note
	}
}
