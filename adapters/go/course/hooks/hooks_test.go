//go:build simgo

package hooks_test

import (
	"math"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/course/hooks"
	"whitewater/course/student"
)

// failureOf runs some code for three seconds, in which a lock may be held for two.
func failureOf(code func()) (failure string) {
	runtime.SimStart(math.MaxInt64, 1<<40)
	student.Alone(1, func(node *hooks.Node) {
		go code()
		for range 30 {
			time.Sleep(100 * time.Millisecond)
			node.FindDeadlock(200*time.Millisecond, 2*time.Second)
		}
		failure = node.Failure + node.Mistake
	})
	return failure
}

func TestEachWayToHangIsToldApart(t *testing.T) {
	later := func(work func()) { time.AfterFunc(time.Millisecond, work) }
	for want, code := range map[string]func(a, b *hooks.RWMutex){
		"that the same goroutine took": func(a, _ *hooks.RWMutex) { a.RLock(); a.Lock() },
		"was never unlocked":           func(a, _ *hooks.RWMutex) { later(a.RLock); a.Lock() },
		"that itself waits for a lock": func(a, b *hooks.RWMutex) {
			later(func() { b.Lock(); a.Lock() })
			a.Lock()
			time.Sleep(time.Second)
			b.Lock()
		},
		"waits to send on a channel": func(a, _ *hooks.RWMutex) { later(a.Lock); a.Lock(); make(chan int) <- 1 },
		"that is not locked":         func(a, _ *hooks.RWMutex) { a.RLock(); a.Unlock() },
		"endless loop": func(_, _ *hooks.RWMutex) {
			for loop := (hooks.Loop{}); ; hooks.Sleep(0) {
				loop.Turn()
			}
		},
	} {
		if got := failureOf(func() { code(&hooks.RWMutex{}, &hooks.RWMutex{}) }); !strings.Contains(got, want) {
			t.Errorf("want %q, got %q", want, got)
		}
	}
}

func TestWaitingIsNoHang(t *testing.T) {
	failure := failureOf(func() {
		var mutex hooks.Mutex
		go func() {
			mutex.Lock()
			sync.NewCond(&mutex).Wait()
		}()
		for loop := (hooks.Loop{}); ; {
			for range 100 {
				loop.Turn()
			}
			mutex.Lock()
			hooks.Sleep(10)
			mutex.Unlock()
		}
	})
	if failure != "" {
		t.Error(failure)
	}
}
