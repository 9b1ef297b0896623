//go:build simgo

package hooks

import (
	"runtime"
	"slices"
	"sync"
	"time"
)

// Mutex is a sync.Mutex that knows where it was locked.
type Mutex struct {
	inner sync.Mutex
	holds holds
}

func (m *Mutex) Lock() {
	pauseIfWoken()
	m.holds.take(m.inner.TryLock(), m.inner.Lock)
}

func (m *Mutex) TryLock() bool { return m.inner.TryLock() && m.holds.take(true, nil) }

func (m *Mutex) Unlock() {
	m.holds.release(len(m.holds) > 0)
	m.inner.Unlock()
}

// RWMutex is a sync.RWMutex that knows where it was locked.
type RWMutex struct {
	inner    sync.RWMutex
	holds    holds
	isWriter bool
}

func (m *RWMutex) Lock() {
	pauseIfWoken()
	m.isWriter = m.holds.take(m.inner.TryLock(), m.inner.Lock)
}

func (m *RWMutex) RLock() {
	pauseIfWoken()
	m.holds.take(m.inner.TryRLock(), m.inner.RLock)
}

func (m *RWMutex) TryRLock() bool { return m.inner.TryRLock() && m.holds.take(true, nil) }

func (m *RWMutex) TryLock() bool {
	if !m.inner.TryLock() {
		return false
	}
	m.isWriter = m.holds.take(true, nil)
	return true
}

func (m *RWMutex) Unlock() {
	m.holds.release(m.isWriter)
	m.isWriter = false
	m.inner.Unlock()
}

func (m *RWMutex) RUnlock() {
	m.holds.release(len(m.holds) > 0 && !m.isWriter)
	m.inner.RUnlock()
}

func (m *RWMutex) RLocker() sync.Locker { return reader{m} }

type reader struct{ *RWMutex }

func (r reader) Lock()   { r.RLock() }
func (r reader) Unlock() { r.RUnlock() }

// holds are those of one lock. Only readers can have several.
type holds []hold

type hold struct {
	goroutine uint64
	counters  [2]uintptr // the first may be in sync.Cond
}

func (h hold) place() string { return innermost(h.counters[:]) }

type waiter struct {
	hold
	lock       *holds
	since      time.Time
	isExamined bool
}

func (h *holds) take(isFree bool, wait func()) bool {
	n, own := current(), hold{goroutine: runtime.SimGoroutine()}
	runtime.Callers(3, own.counters[:])
	if !isFree {
		w := &waiter{hold: own, lock: h, since: time.Now()}
		n.waiters = append(n.waiters, w)
		wait()
		n.waiters = slices.DeleteFunc(n.waiters, func(other *waiter) bool { return other == w })
	}
	*h = append(*h, own)
	n.countHold(own.goroutine, 1)
	return true
}

func (h *holds) release(isLocked bool) {
	if !isLocked {
		halt("panic", "unlock of a mutex that is not locked, at %s", trail(callers()))
	}
	own := runtime.SimGoroutine()
	at := max(slices.IndexFunc(*h, func(other hold) bool { return other.goroutine == own }), 0)
	current().countHold((*h)[at].goroutine, -1)
	*h = slices.Delete(*h, at, at+1)
}

func (n *Node) countHold(goroutine uint64, change int) {
	if n.holders == nil {
		n.holders = map[uint64]int{}
	}
	n.held += change
	if n.holders[goroutine] += change; n.holders[goroutine] == 0 {
		delete(n.holders, goroutine)
	}
}

// HoldsLock reports whether any goroutine of the node holds a lock.
func (n *Node) HoldsLock() bool { return n.held > 0 }

// FindDeadlock looks at the goroutine that has waited longest for a lock. After the time soon, it
// fails the node if nothing can free that lock, and after the time late in any case.
func (n *Node) FindDeadlock(soon, late time.Duration) {
	if len(n.waiters) == 0 {
		return
	}
	first := n.waiters[0]
	waited := time.Since(first.since)
	if waited < soon || first.isExamined && waited < late {
		return
	}
	first.isExamined = true
	for w, seen := first, []*waiter{}; len(*w.lock) > 0; {
		holder := (*w.lock)[0]
		at := slices.IndexFunc(n.waiters, func(other *waiter) bool { return other.goroutine == holder.goroutine })
		if seen = append(seen, w); at < 0 {
			n.blame(holder, w, waited >= late)
			return
		}
		next := n.waiters[at]
		if next == w {
			n.Fail("deadlock", "%s waits for a lock that the same goroutine took at %s", w.place(), holder.place())
			return
		}
		if slices.Contains(seen, next) {
			n.Fail("deadlock", "%s waits for a lock that was taken at %s, by a goroutine that itself waits for a lock at %s",
				w.place(), holder.place(), next.place())
			return
		}
		w = next
	}
}

func (n *Node) blame(holder hold, w *waiter, isLate bool) {
	if blocked, exists := Blocked(holder.goroutine); !exists {
		n.Fail("deadlock", "the lock taken at %s was never unlocked, so %s waits for ever", holder.place(), w.place())
	} else if isLate {
		n.Fail("deadlock", "a goroutine %s, and still holds the lock that it took at %s, so %s cannot go on", blocked, holder.place(), w.place())
	}
}
