// simgo adds this file to Go's runtime, so that a server's goroutines can be paused. See ../pauses.go.

package runtime

import "unsafe"

// SimGo gets the function and the program counter of a server's go statement, and returns the
// function that the new goroutine runs.
var SimGo func(body func(), counter uintptr) func()

func simGo(fn *funcval, counter uintptr) *funcval {
	// A timer starts its goroutine on the system's stack, where no hook may run.
	if gp := getg(); SimGo == nil || fn == nil || gp != gp.m.curg || !SimIsServer() {
		return fn
	}
	body := SimGo(*(*func())(unsafe.Pointer(&fn)), counter)
	return *(**funcval)(unsafe.Pointer(&body))
}

// SimCountLocks adds to the number of locks that this goroutine holds. A goroutine may release
// another's lock, which then counts as held for ever.
func SimCountLocks(change int) {
	gp := getg()
	gp.simLocks = max(gp.simLocks+change, 0)
}

// SimHoldsLock reports whether that number is positive.
func SimHoldsLock() bool { return getg().simLocks > 0 }
