// simgo adds this file to Go's runtime, and ../edits.go makes the runtime call it. A node is a
// bubble of testing/synctest, which has its own clock and knows when all its goroutines are blocked.

package runtime

import (
	"internal/runtime/atomic"
	"unsafe"
)

var sim struct {
	isOn atomic.Bool
	// The goroutines of the node that can run. They have a queue of their own, so that those of the
	// runtime cannot change their order. There is one P, so it needs no lock.
	ready gQueue
	// How many channels all nodes have made. A channel's number takes the place of its address.
	channels atomic.Uintptr

	call      atomic.Uint64 // odd during a call
	watched   uint64        // the call that simWatch saw last, and when
	seenAt    int64
	spent     int64
	memory    uint64
	spentMax  int64
	memoryMax uint64
	isStuck   atomic.Bool
	isTooBig  bool   // the call is stuck for its memory, and not for its time
	last      uint64 // the goroutine of a node that has run last
}

type simState struct {
	// Streams of random numbers: for math/rand, for each call, for choices within a call, and for the system's source.
	user, calls, choices, entropy uint64
	// Maps use this number, which changes only between calls. They must not draw from a stream,
	// because caches of the whole program make their maps in whichever node needs them first.
	salt       uint64
	panicked   func(any)
	hasCrashed bool
	ahead      int64 // by how many nanoseconds time.Now is ahead of the timers
	local      any
	server     *simServer
	// See SimClock. Without that call, tick is nil.
	ticksBefore, skew int64
	tick              *int64
	// See SimWatchSources.
	noteSource func(source string)
}

// SimStart takes over the scheduler. A call may take so many nanoseconds, and allocate so many bytes.
func SimStart(spentMax int64, memoryMax uint64) {
	GOMAXPROCS(1)
	// Most goroutines of a node are short-lived, and would spend much of their time on growing their stacks.
	debug.adaptivestackstart, startingStackSize = 0, 16<<10
	sim.spentMax, sim.memoryMax = spentMax, memoryMax
	sim.isOn.Store(true)
}

// SimRun runs f as a node. It must begin with SimSeed, and end with SimCrash.
func SimRun(f func()) { synctestRun(f) }

// SimSeed gives the node its random numbers, and a function that takes its panics.
func SimSeed(seed uint64, panicked func(any)) {
	getg().bubble.sim = simState{user: simNext(&seed), calls: simNext(&seed), entropy: simNext(&seed), panicked: panicked}
}

// SimClock lets the node's clock begin after some ticks of *tick nanoseconds each. Timers do not notice.
func SimClock(ticks int64, tick *int64, skew int64) {
	s := &getg().bubble.sim
	s.ticksBefore, s.tick, s.skew = ticks, tick, skew
}

// simNow is what time.Now shows.
func simNow(b *synctestBubble) int64 {
	simUse("clock")
	if b.sim.tick == nil {
		return b.now + b.sim.ahead
	}
	return b.now + b.sim.ahead + b.sim.ticksBefore**b.sim.tick
}

// SimJitter sets the node's clock ahead by its skew, and by another nanosecond with each timer.
// Without SimClock, it draws a skew of up to a second.
func SimJitter() {
	s := &getg().bubble.sim
	if s.tick != nil {
		s.ahead = 1 + s.skew
		return
	}
	seed := s.calls ^ s.user // a copy, so that the streams stay as they are
	s.ahead = 1 + int64(simNext(&seed)%1e9)
}

// SimHasJitter reports whether this is a node that has called SimJitter.
func SimHasJitter() bool {
	b := getg().bubble
	return b != nil && b.sim.ahead > 0
}

// SimAdopt gives the node a value for SimLocal, and another function that takes its panics.
func SimAdopt(local any, panicked func(any)) {
	s := &getg().bubble.sim
	s.local, s.panicked = local, panicked
}

// SimLocal returns the value of this node, or nil.
func SimLocal() any {
	if b := getg().bubble; b != nil {
		return b.sim.local
	}
	return nil
}

// SimGoroutine returns the number by which stack traces name this goroutine.
func SimGoroutine() uint64 { return getg().goid }

// SimCrash ends the other goroutines of the node where they are.
func SimCrash() {
	synctestWait()
	b := getg().bubble
	b.sim.hasCrashed = true
	forEachGRace(func(gp *g) {
		if gp.bubble == b && gp != b.main && gp != b.root && gp.waitreason != waitReasonCoroutine {
			goready(gp, 0)
		}
	})
	synctestWait()
}

// SimBegin begins a call. Its choices do not depend on how many were made before.
func SimBegin() {
	s := &getg().bubble.sim
	// Without the top bit, code that rejects small numbers could draw for ever.
	s.choices, s.salt = simNext(&s.calls), simNext(&s.calls)|1<<63
	sim.call.Add(1)
}

// SimEnd ends a call.
func SimEnd() { sim.call.Add(1) }

// SimWait waits until all other goroutines of the node are blocked, and returns how many it has.
func SimWait() int {
	synctestWait()
	return getg().bubble.total
}

// SimIsStuck reports whether a call has passed a limit.
func SimIsStuck() bool { return sim.isStuck.Load() }

// SimWhyStuck returns the goroutine that ran when a call passed a limit, and whether that is the
// limit on memory.
func SimWhyStuck() (goroutine uint64, isTooBig bool) { return sim.last, sim.isTooBig }

// SimHeap returns the bytes in use, with garbage.
func SimHeap() uint64 { return gcController.heapLive.Load() }

// simClear reports whether it has cleared a new object. Only Linux has one.
var simClear func(start unsafe.Pointer, size uintptr) bool

// simNext is SplitMix64.
//
//go:nosplit
func simNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := (*state ^ *state>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

//go:nosplit
func simChoice(b *synctestBubble) uint32 {
	if b == nil {
		return cheaprand()
	}
	return uint32(simNext(&b.sim.choices))
}

//go:linkname simRand
func simRand() uint64 {
	if b := getg().bubble; b != nil {
		simUse("random")
		return simNext(&b.sim.user)
	}
	if SimEarlyRandom != nil {
		return SimEarlyRandom()
	}
	return rand()
}

// SimEarlyRandom gives the random numbers outside of nodes, unless it is nil.
var SimEarlyRandom func() uint64

// SimEntropy takes the place of the system's source of random bytes, and reports whether it has.
func SimEntropy(bytes []byte) bool {
	b := getg().bubble
	if b == nil && SimEarlyRandom == nil {
		return false
	}
	simUse("random")
	for i := range bytes {
		if b == nil {
			bytes[i] = byte(SimEarlyRandom())
		} else {
			bytes[i] = byte(simNext(&b.sim.entropy))
		}
	}
	return true
}

func simPut(gp *g) bool {
	if gp.bubble == nil || !sim.isOn.Load() {
		return false
	}
	if sim.ready.empty() || simChoice(gp.bubble)&1 == 0 {
		sim.ready.pushBack(gp)
	} else {
		sim.ready.push(gp)
	}
	return true
}

func simGet() *g {
	if sim.isStuck.Load() {
		return nil
	}
	gp := sim.ready.pop()
	if gp != nil {
		sim.last = gp.goid
	}
	return gp
}

// simWatch runs in the runtime's monitor, and reports whether goroutines must not be interrupted.
func simWatch(now int64) bool {
	if call := sim.call.Load(); call != sim.watched || call%2 == 0 {
		sim.watched, sim.spent, sim.memory = call, 0, gcController.mappedReady.Load()
	} else {
		// A longer gap means that the whole program stood still, as it does in a debugger.
		sim.spent += min(now-sim.seenAt, 50e6)
		isTooBig := gcController.mappedReady.Load() > sim.memory+sim.memoryMax
		if (isTooBig || sim.spent > sim.spentMax) && !sim.isStuck.Load() {
			sim.isTooBig = isTooBig
			sim.isStuck.Store(true)
		}
	}
	sim.seenAt = now
	return sim.isOn.Load() && !sim.isStuck.Load()
}

func simPanic(cause any) {
	if b := getg().bubble; b != nil && b.sim.panicked != nil {
		b.sim.panicked(cause)
		runningPanicDefers.Add(-1)
		goexit1()
	}
}

// simWoken ends a goroutine of a crashed node. As in a real crash, deferred calls do not run.
func simWoken(gp *g) {
	b, sema := gp.bubble, gp.simSema
	gp.simSema = nil
	if b == nil || !b.sim.hasCrashed || gp == b.main || gp == b.root {
		return
	}
	if sema != nil {
		// The runtime's table would keep the node in memory. All that wait here end, so each
		// removes any one of them.
		root := semtable.rootFor(sema)
		lock(&root.lock)
		root.dequeue(sema)
		root.nwait.Add(-1)
		unlock(&root.lock)
	}
	for s := gp.waiting; s != nil; s = s.waitlink {
		s.elem = maybeTraceablePtr{} // it points into the stack
	}
	gp.waiting, gp.activeStackChans = nil, false
	goexit1()
}
