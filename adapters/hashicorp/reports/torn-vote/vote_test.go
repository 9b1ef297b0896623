package report

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestAnAcknowledgedWriteSurvivesACrashDuringAVote(t *testing.T) {
	open := func(folder string) (cluster.Store, error) {
		bolt, err := cluster.Bolt(folder)
		return &store{Store: bolt}, err
	}
	cluster.Run(t, cluster.Options{Open: open}, func(c *cluster.Cluster) {
		// n2 has voted for n0. Vote requests between n1 and n2 are lost, and a TimeoutNow to n0 is delayed.
		late := make(chan func() error, 1)
		c.Intercept(func(from, to int, request any, deliver func() error) error {
			if cluster.Is[raft.TimeoutNowRequest](request) && to == 0 {
				late <- deliver
				return cluster.ErrLost
			}
			if cluster.Is[raft.RequestVoteRequest](request) && from != 0 && to != 0 {
				return cluster.ErrLost
			}
			return deliver()
		})
		c.Transfer(0, 1)
		c.Transfer(1, 0)

		// n1 commits "a" with n2, and n0 misses it.
		c.Partition([]int{1, 2})
		c.Write(1, "a")

		// n2 campaigns, and crashes after the first write of its vote for itself.
		c.Nodes[2].Store.(*store).crashes.Store(c.Nodes[2].Raft)
		c.Transfer(1, 2)
		c.Partition([]int{0, 2})
		c.Restart(2)

		// n0 campaigns in the same term, with a log that lacks "a".
		c.Must((<-late)())
		leader := c.AwaitLeader(0, 2)
		c.Write(leader, "b")
		if state := c.Nodes[leader].Applied(); state != "ab" {
			c.Errorf(`"a" and "b" were acknowledged, but the leader n%d has applied %q`, leader, state)
		}
	})
}

// store can stop its node after one write of a vote. No later write of a vote reaches the disk.
type store struct {
	cluster.Store
	crashes    atomic.Pointer[raft.Raft]
	hasCrashed bool
}

func (s *store) write(key []byte, write func() error) error {
	if node := s.crashes.Load(); node != nil && strings.HasPrefix(string(key), "LastVote") {
		if s.hasCrashed {
			return raft.ErrRaftShutdown
		}
		s.hasCrashed = true
		defer node.Shutdown()
	}
	return write()
}

func (s *store) Set(key, value []byte) error {
	return s.write(key, func() error { return s.Store.Set(key, value) })
}

func (s *store) SetUint64(key []byte, value uint64) error {
	return s.write(key, func() error { return s.Store.SetUint64(key, value) })
}
