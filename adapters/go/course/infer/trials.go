//go:build simgo

package infer

// Scripts in which fields that are easily mistaken for each other have different values.

import (
	"time"

	"whitewater/course/student"
	"whitewater/protocol"
)

// changeLeaders has stale leaders, conflicting entries, and candidates that must be rejected.
func (c *cluster) changeLeaders(pause time.Duration) {
	for round := range 3 {
		leader := c.leader()
		if c.sample(0); leader == nil {
			return
		}
		if leader = c.agreeOrLead(2 + round); leader == nil {
			return
		}
		c.cutOnly(leader)
		for range 4 {
			c.start(leader)
		}
		c.sample(0)
		if leader = c.agreeOrLead(1); leader == nil {
			return
		}
		// The stale leader meets a server that is ahead of it.
		c.cutOnly(leader)
		c.agreeOrLead(1)
		c.cutOnly()
		c.wait(pause)
		if leader = c.agreeOrLead(1); leader == nil {
			return
		}
		c.cutOnly(c.next(leader))
		c.agreeOrLead(2)
		c.wait(2 * pause)
		c.sample(0)
		c.cutOnly(leader)
		c.agreeOrLead(1)
		c.cutOnly()
		c.wait(pause)
	}
}

// agreeOrLead lets the script go on with a Raft that has only elections.
func (c *cluster) agreeOrLead(count int) *server {
	if !c.hasAsked || c.hasStarted {
		if leader := c.agree(count); leader != nil {
			return leader
		}
	}
	leader := c.leader()
	c.sample(0)
	return leader
}

// stallService tells commitIndex from lastApplied.
func (c *cluster) stallService(pause time.Duration) {
	leader := c.agree(1)
	if leader == nil {
		return
	}
	leader.jobs <- func() { select {} }
	leader.isStalling = true
	for range 4 {
		index := c.start(leader)
		if !c.until(pause, func() bool { return index > 0 && c.next(leader).applied >= index }) {
			return
		}
		c.sample(int64(index))
	}
}

// takeSnapshots keeps entries after each snapshot. The later rounds leave a follower behind that needs
// one. The first do not, so that they show the log's shape even if a bug ends the trial then.
func (c *cluster) takeSnapshots(pause time.Duration) {
	for round := range 5 {
		leader := c.agree(1)
		if leader == nil {
			return
		}
		if round >= 2 {
			c.cutOnly(c.next(leader))
		}
		if leader = c.agree(2 + round%3); leader == nil {
			return
		}
		if c.hasOffered = true; !leader.Has("Snapshot") {
			return
		}
		c.use("D")
		snapshot := protocol.Snapshot{Index: uint64(leader.applied - 1)}
		for _, known := range c.commands {
			if known.isApplied && known.index == int64(snapshot.Index) && known.trial == c.trials {
				snapshot.Term = uint64(known.term)
			}
		}
		c.snapshotIndexes = append(c.snapshotIndexes, int64(snapshot.Index))
		for _, s := range c.servers {
			if !s.isCut && len(s.jobs) == 0 {
				s.jobs <- func() {
					c.track("Snapshot", func() { s.Snapshot(int(snapshot.Index), student.WriteSnapshot(snapshot)) })
				}
			}
		}
		c.wait(5 * pollTime)
		c.sample(0)
		c.agree(2)
		// A later term tells the snapshot's term from the current one.
		c.wait(pause)
		c.cutOnly()
		c.wait(pause)
		c.agree(1)
	}
}

// shutDown calls the methods that no scenario does, as the course's tester would at the end of a test.
func (c *cluster) shutDown(part string, pause time.Duration) {
	c.watch = ignoreRequests
	if part == "A" {
		c.leader()
	} else {
		c.agree(1)
	}
	c.callEverywhere("PersistBytes")
	c.wait(pause)
	if c.hooks.HasEnded() || len(c.openCalls) > 0 {
		return
	}
	c.cutOnly(c.servers...)
	c.callEverywhere("Kill")
	c.until(returnTimeMax, func() bool { return len(c.openCalls) == 0 })
	c.wait(pause)
	// A goroutine that spins after Kill() has returned only wastes time, but a panic ends the course's tests.
	if c.hooks.Diagnosis.Kind == "endless loop" && len(c.openCalls) == 0 {
		c.hooks.Failure = ""
	}
}

func (c *cluster) callEverywhere(method string) {
	for _, s := range c.servers {
		student.AtOnce(func() { c.track(method, func() { s.CallIfAny(method) }) })
	}
}
