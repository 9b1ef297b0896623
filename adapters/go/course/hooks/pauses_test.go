//go:build simgo

package hooks_test

import (
	"math"
	"runtime"
	"sync"
	"testing"

	"whitewater/course/hooks"
	"whitewater/course/student"
	"whitewater/protocol"
)

// waitingIn runs some code twice with a pause at "f/1", and counts the goroutines that wait there, and then after the pause.
func waitingIn(goroutines string, code func(mutex *hooks.Mutex)) (counts [2]int) {
	runtime.SimStart(math.MaxInt64, 1<<40)
	student.Alone(1, func(node *hooks.Node) {
		waiting := 0
		node.MayPause = func() bool { return true }
		node.NotePause = func(paused protocol.Paused) { waiting += map[bool]int{true: 1, false: -1}[paused.Waits] }
		node.SetPause(protocol.Pause{Place: "f/1", Goroutines: goroutines})
		for range 2 {
			student.AtOnce(func() { code(&hooks.Mutex{}) })
		}
		node.EndPausesUnderLocks()
		counts[0] = waiting
		student.AtOnce(func() { node.SetPause(protocol.Pause{Place: "f/1", Goroutines: "none"}) })
		counts[1] = waiting
	})
	return counts
}

func TestWhichGoroutinesArePaused(t *testing.T) {
	rpc := hooks.Caller(func(string, any, any) bool { select {} })
	for name, c := range map[string]struct {
		goroutines string
		code       func(mutex *hooks.Mutex)
		want       int
	}{
		"all":              {"all", func(*hooks.Mutex) { hooks.Pause("f/1") }, 2},
		"the next":         {"next", func(*hooks.Mutex) { hooks.Pause("f/1") }, 1},
		"at another place": {"all", func(*hooks.Mutex) { hooks.Pause("f/2") }, 0},
		"with a lock":      {"all", func(m *hooks.Mutex) { m.Lock(); hooks.Pause("f/1"); m.Unlock() }, 0},
		"that another waits for with a lock": {"all", func(m *hooks.Mutex) {
			signal := make(chan bool)
			go func() { m.Lock(); signal <- true; m.Unlock() }()
			hooks.Pause("f/1")
			<-signal
		}, 0},
		"beside an RPC with a lock": {"next", func(m *hooks.Mutex) {
			go func() { m.Lock(); rpc.Call("", nil, nil); m.Unlock() }()
			hooks.Pause("f/1")
		}, 1},
		"woken by a Cond": {"all", func(m *hooks.Mutex) {
			cond := sync.NewCond(m)
			m.Lock()
			go cond.Signal()
			hooks.PauseAfterWait("f/1")
			cond.Wait()
			m.Unlock()
		}, 2},
	} {
		if got := waitingIn(c.goroutines, c.code); got != [2]int{c.want, 0} {
			t.Errorf("%s: %d wait, and %d after the pause; want %d and 0", name, got[0], got[1], c.want)
		}
	}
}
