package report

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestOnlyOneSideOfAPartitionCommits(t *testing.T) {
	open := func(folder string) (cluster.Store, error) {
		bolt, err := cluster.Bolt(folder)
		return &store{Store: bolt}, err
	}
	cluster.Run(t, cluster.Options{Open: open}, func(c *cluster.Cluster) {
		// n0 fails to store the removal of n2, steps down, and is elected again.
		c.Intercept(func(from, _ int, request any, deliver func() error) error {
			if cluster.Is[raft.RequestPreVoteRequest](request) && from != 0 {
				return cluster.ErrLost
			}
			return deliver()
		})
		c.Nodes[0].Store.(*store).failsWrite.Store(true)
		if c.Nodes[0].RemoveServer("2", 0, 0).Error() == nil {
			c.Fatal("setup failed: the removal was stored")
		}
		c.Await("n0 steps down", func() bool { return c.Nodes[0].State() != raft.Leader })
		c.Write(c.AwaitLeader(0), "a")

		// n0 is cut off, and is asked to remove n1.
		c.Partition([]int{1, 2})
		c.Intercept(nil)
		if c.Nodes[0].RemoveServer("1", 0, 0).Error() != nil {
			return // one of three voters commits nothing
		}
		c.Write(0, "x")
		other := c.AwaitLeader(1, 2)
		c.Write(other, "y")
		c.Errorf("split brain: n0 has applied %q, and the other leader %q", c.Nodes[0].Applied(), c.Nodes[other].Applied())
	})
}

type store struct {
	cluster.Store
	failsWrite atomic.Bool
}

func (s *store) StoreLogs(logs []*raft.Log) error {
	if s.failsWrite.Swap(false) {
		return errors.New("no space left on device")
	}
	return s.Store.StoreLogs(logs)
}
