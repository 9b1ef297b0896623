//go:build simgo

package goroutines

import "runtime"

func init() {
	sim.start = runtime.SimStart
	sim.run = func(seed uint64, panicked func(any), f func()) {
		runtime.SimRun(func() {
			runtime.SimSeed(seed, panicked)
			f()
			runtime.SimCrash()
		})
	}
	sim.begin, sim.wait, sim.end = runtime.SimBegin, runtime.SimWait, runtime.SimEnd
	sim.isStuck, sim.heap, sim.jitter = runtime.SimIsStuck, runtime.SimHeap, runtime.SimJitter
}
