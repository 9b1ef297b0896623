//go:build go1.21

package main

// pauseEdits let the package whitewater/sockets pause a goroutine at its start or before a lock.
// They count its locks in simLocks, which edits.go adds. The write lock of an RWMutex contains a Mutex.
var pauseEdits = []edit{
	{"sync/mutex.go", "func (m *Mutex) Lock() {", "var SimLock func(); var SimCount func(int); $ if SimLock != nil { SimLock() }"},
	{"sync/mutex.go", "func (m *Mutex) TryLock() bool {", "func (m *Mutex) TryLock() (ok bool) { defer simTried(&ok)"},
	{"sync/mutex.go", "func (m *Mutex) Unlock() {", "func simTried(ok *bool) { if *ok && SimCount != nil { SimCount(1) } }; $ if SimCount != nil { SimCount(-1) }"},
	{"sync/rwmutex.go", "func (rw *RWMutex) RLock() {", "$ if SimLock != nil { SimLock() }"},
	{"sync/rwmutex.go", "func (rw *RWMutex) TryRLock() bool {", "func (rw *RWMutex) TryRLock() (ok bool) { defer simTried(&ok)"},
	{"sync/rwmutex.go", "func (rw *RWMutex) RUnlock() {", "$ if SimCount != nil { SimCount(-1) }"},
	{"runtime/proc.go", "newg.gopc = callerpc", "$; newg.simLocks = 0"},
	{"runtime/proc.go", "func newproc(fn *funcval) {", "$ fn = simGo(fn, sys.GetCallerPC())"},
}
