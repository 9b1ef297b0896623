//go:build simgo

package adapter

import (
	"errors"
	"runtime"
	"slices"
	"time"

	"whitewater/course/hooks"
	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/goroutines"
	"whitewater/protocol"
)

// node is one server from its start to its crash.
type node struct {
	*adapter
	hooks.Node
	host *goroutines.Host
	raft *student.Raft
	size int
	roles
	disk
	service
	pending []*pending
}

// pending is a call of the student's code that has not returned.
type pending struct {
	what      string
	goroutine uint64
	since     time.Time
	isRPC     bool
}

func (a *adapter) start(host *goroutines.Host, call *protocol.Call) (goroutines.Library, error) {
	voters := call.Members.Voters
	if !slices.Contains(clusterSizes, len(voters)) || slices.Max(voters) >= len(voters) || call.ID >= len(voters) || len(call.Members.Learners) > 0 {
		return nil, errors.New("the course has only clusters of 3, 5 or 7 servers")
	}
	host.Jitter()
	host.Tick = a.Timeout / time.Duration(call.Options.ElectionTimeoutTicksMin)
	n := &node{adapter: a, host: host, size: len(voters)}
	if err := n.load(call); err != nil {
		return nil, err
	}
	if n.Enter(); call.Verbose {
		n.Node.Log = host.Log
	}
	n.raft = a.code.New(student.Surroundings{Me: call.ID, Size: n.size, Saved: n.saved, Call: n.call, Save: n.save})
	n.openService()
	n.openPauses(call)
	go n.watch("Make()", false, func() {
		n.raft.Make()
		n.checkRestart()
	})
	return n, nil
}

func (n *node) isMade() bool { return n.raft.Value.IsValid() }

func (n *node) memory() model.Live { return model.Live{Value: n.raft.Value} }

func (n *node) Do(call *protocol.Call) error {
	switch {
	case call.Call == "pause":
		n.SetPause(protocol.Pause{Place: call.Place, Goroutines: call.Goroutines})
		return nil
	case !n.isMade():
		return errors.New("Make() has not returned yet")
	case call.Call == "propose" && n.Part == "A":
		return errors.New("part A has no commands")
	case call.Call == "propose":
		return n.propose(call.Data)
	case call.Call == "snapshot":
		return n.offer(*call.Snapshot)
	}
	return errors.New("Snapshot() trims the log")
}

func (n *node) Report(out *protocol.Output) {
	n.Calls++
	n.allowForPauses()
	if n.isMade() && !n.HasEnded() {
		n.storeMemory()
		n.checkGap()
	}
	status := n.status()
	if n.hasWrites && n.isMade() {
		n.handOut(status.Commit, true)
	}
	n.findDeadlock()
	if out.Status = &status; n.Mistake != "" {
		out.AdapterError = n.Mistake
	} else if n.Failure != "" {
		out.Panic, out.Diagnosis, out.Stacks = n.Failure, &n.Diagnosis, n.Stacks
	}
}

// watch makes a call that must return.
func (n *node) watch(what string, isRPC bool, work func()) {
	own := &pending{what, runtime.SimGoroutine(), time.Now(), isRPC}
	n.pending = append(n.pending, own)
	work()
	// A handler that hangs while later ones return is a leak, which does no harm.
	n.pending = slices.DeleteFunc(n.pending, func(p *pending) bool { return p == own || isRPC && p.what == what && !p.since.After(own.since) })
}

func (n *node) findDeadlock() {
	// By then, any RPC has returned, and any timer has fired.
	late := model.CallTimeouts*n.Timeout + n.Longest
	n.FindDeadlock(n.Timeout/2, late)
	if len(n.pending) == 0 || time.Since(n.pending[0].since) < late+n.Timeout {
		return
	}
	if first := n.pending[0]; !first.isRPC || len(n.pending) >= 3 {
		blocked, _ := hooks.Blocked(first.goroutine)
		n.Fail("deadlock", "%s does not return: it %s", first.what, blocked)
	}
}
