//go:build simgo

package sockets

import (
	"reflect"
	"runtime"
	"sync"
	"testing"

	"whitewater/protocol"
)

var outer sync.Mutex

// lateServer answers a command once it has passed a go statement or a lock.
func lateServer(*Host) func(string) any {
	var mu sync.RWMutex
	return func(command string) any {
		switch command {
		case "held":
			outer.Lock()
			defer outer.Unlock()
		case "tried":
			outer.TryLock()
			defer outer.Unlock()
		case "start":
			<-started()
			return command
		}
		locked(&mu)
		return command
	}
}

// The next two have their places in their first lines.

func locked(mu *sync.RWMutex) { mu.Lock(); defer mu.Unlock() }

func started() chan int { done := make(chan int); go close(done); return done }

func newLateCluster(t *testing.T) *cluster {
	placeIn := func(name string, function any, isStart bool) pausePlace {
		entry := reflect.ValueOf(function).Pointer()
		_, line := runtime.FuncForPC(entry).FileLine(entry)
		return pausePlace{name, "pauses_test.go", line, isStart}
	}
	listPlaces([]pausePlace{placeIn("locked/1", locked, false), placeIn("started/1", started, true)})
	return newViewCluster(t, "Vote", lateServer)
}

func (c *cluster) pause(place, goroutines string) *cluster {
	c.call(0, protocol.Call{Call: "pause", Place: place, Goroutines: goroutines})
	return c
}

func TestGoroutinesWaitBeforeALockOnlyOnTheirNode(t *testing.T) {
	c := newLateCluster(t)
	c.pause("locked/1", "all").get(0, "a").get(0, "a").get(1, "b").tick(3).expect("b")
	c.pause("locked/1", "none").expect("a", "a")
}

func TestTheNextGoroutineIsOvertaken(t *testing.T) {
	c := newLateCluster(t)
	c.pause("locked/1", "next").get(0, "a").get(0, "b").expect("b")
	c.pause("locked/1", "none").expect("a")
}

func TestAGoroutineWithALockNeverPauses(t *testing.T) {
	c := newLateCluster(t)
	c.pause("locked/1", "all").get(0, "held").get(0, "tried").expect("held", "tried")
}

func TestAGoroutineWaitsAtItsStart(t *testing.T) {
	c := newLateCluster(t)
	for _, place := range []string{"started/1", anyStart} {
		c.pause(place, "all").get(0, "start").get(0, "a").expect("a")
		c.pause(place, "none").expect("start")
	}
}
