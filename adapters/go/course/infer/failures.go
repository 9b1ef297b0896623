//go:build simgo

package infer

// A panic, a deadlock or an endless loop in a trial run is a bug. It is never a sign of an unwritten part.

import (
	"runtime"
	"slices"
	"time"

	"whitewater/course/hooks"
	"whitewater/course/student"
	"whitewater/protocol"
)

// returnTimeMax is how long a method may still block once the network is whole.
const returnTimeMax = 10 * time.Second

// A failure has ended a trial run.
type failure struct {
	protocol.Diagnosis
	// Methods are those of the course's interface that were called, and have not returned.
	Methods []string `json:"methods"`
	// part is the last part of the lab that the trial has used.
	part string
}

// An openCall is a call of the course's interface that has not returned.
type openCall struct {
	method    string
	goroutine uint64
}

// track makes a call of the course's interface.
func (c *cluster) track(method string, call func()) {
	own := &openCall{method, runtime.SimGoroutine()}
	c.openCalls = append(c.openCalls, own)
	call()
	c.openCalls = slices.DeleteFunc(c.openCalls, func(other *openCall) bool { return other == own })
}

func (c *cluster) getState(s *server) (term int, isLeader bool) {
	c.track("GetState", func() { term, isLeader = s.GetState() })
	return term, isLeader
}

func (c *cluster) installs(s *server, m student.Applied) (isInstalled bool) {
	c.track("CondInstallSnapshot", func() { isInstalled = s.Installs(m) })
	return isInstalled
}

// use notes that the trial goes on to a part of the lab.
func (c *cluster) use(part string) {
	if !c.hooks.HasEnded() {
		c.part = max(c.part, part)
	}
}

// findHang fails the trial if a call does not return, unless the trial itself holds it up.
func (c *cluster) findHang() {
	if len(c.openCalls) == 0 || c.isStalling() || c.lossTime > returnTimeMax {
		return
	}
	c.cutOnly()
	if c.until(returnTimeMax, func() bool { return len(c.openCalls) == 0 }) || len(c.openCalls) == 0 {
		return
	}
	c.hooks.FindDeadlock(returnTimeMax/2, returnTimeMax)
	first := c.openCalls[0]
	blocked, _ := hooks.Blocked(first.goroutine)
	c.hooks.Fail("deadlock", "%s() does not return: it %s", first.method, blocked)
}

// keepFailure ends a trial.
func (c *cluster) keepFailure() {
	if c.trouble == "" {
		c.trouble = c.hooks.Failure + c.hooks.Mistake
	}
	if c.hooks.Failure == "" {
		return
	}
	found := failure{Diagnosis: c.hooks.Diagnosis, Methods: []string{}, part: c.part}
	for _, call := range c.openCalls {
		if !slices.Contains(found.Methods, call.method) {
			found.Methods = append(found.Methods, call.method)
		}
	}
	c.failures = append(c.failures, found)
}

// hasFailedIn reports whether a trial has ended during a call of a method.
func (e *evidence) hasFailedIn(method string) bool {
	return slices.ContainsFunc(e.failures, func(f failure) bool { return slices.Contains(f.Methods, method) })
}

// failuresUpTo leaves out those that need a later part than the one that was asked for, if one was.
func (e *evidence) failuresUpTo(asked string) []failure {
	kept := []failure{}
	for _, f := range e.failures {
		if asked == "" || f.part <= asked {
			kept = append(kept, f)
		}
	}
	return kept
}
