//go:build simgo

package goroutines

import (
	"runtime"
	"time"
)

func init() {
	sim.start = runtime.SimStart
	sim.run = func(seed uint64, panicked func(any), f func()) {
		runtime.SimRun(func() {
			runtime.SimSeed(seed, panicked)
			f()
			runtime.SimCrash()
		})
	}
	sim.setClock = func(ticks int64, tick *time.Duration, skew time.Duration) {
		runtime.SimClock(ticks, (*int64)(tick), int64(skew))
	}
	sim.begin, sim.wait, sim.end = runtime.SimBegin, runtime.SimWait, runtime.SimEnd
	sim.isStuck, sim.heap, sim.jitter = runtime.SimIsStuck, runtime.SimHeap, runtime.SimJitter
	sim.whyStuck = runtime.SimWhyStuck
}
