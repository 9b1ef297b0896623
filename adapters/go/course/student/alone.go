//go:build simgo

package student

import (
	"runtime"
	"runtime/debug"

	"whitewater/course/hooks"
)

// Alone runs a script outside of any test, with a clock of its own, and then ends all its goroutines.
func Alone(seed uint64, script func(*hooks.Node)) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // the collector would interrupt goroutines
	defer func() { _ = recover() }()                 // the runtime's panic about goroutines that survive
	runtime.SimRun(func() {
		runtime.SimSeed(seed, nil)
		runtime.SimJitter()
		node := &hooks.Node{}
		node.Enter()
		script(node)
		runtime.SimCrash()
	})
}

// AtOnce runs what may block, and reports whether that has ended before any time has passed.
func AtOnce(work func()) (hasEnded bool) {
	go func() {
		work()
		hasEnded = true
	}()
	runtime.SimWait()
	return hasEnded
}
