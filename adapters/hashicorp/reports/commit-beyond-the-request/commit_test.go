package report

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestAFollowerAppliesOnlyCommittedCommands(t *testing.T) {
	open := func(folder string) (cluster.Store, error) {
		bolt, err := cluster.Bolt(folder)
		return &store{Store: bolt}, err
	}
	small := func(config *raft.Config) { config.MaxAppendEntries = 1 }
	cluster.Run(t, cluster.Options{Open: open, Configure: small}, func(c *cluster.Cluster) {
		// Only n0 has "x". The others commit "b".
		c.Write(0, "a")
		time.Sleep(time.Second)
		c.Partition([]int{1, 2})
		c.Nodes[0].Apply([]byte("x"), 0)
		leader := c.AwaitLeader(1, 2)
		c.Write(leader, "b")
		time.Sleep(time.Minute) // lets n0's own replication end, which also reads the log

		// n0 returns, and fails to read the previous entry of one request.
		var hasFailed atomic.Bool
		c.Intercept(func(_, to int, request any, deliver func() error) error {
			if to == 0 && cluster.Is[raft.AppendEntriesRequest](request) && !cluster.IsHeartbeat(request) {
				c.Nodes[0].Store.(*store).failsRead.Store(!hasFailed.Swap(true))
			}
			return deliver()
		})
		c.Partition([]int{0, 1, 2})
		time.Sleep(time.Minute)
		if own, leaders := c.Nodes[0].Applied(), c.Nodes[leader].Applied(); own != leaders {
			c.Errorf("n0 has applied %q, and the leader has applied %q", own, leaders)
		}
	})
}

type store struct {
	cluster.Store
	failsRead atomic.Bool
}

func (s *store) GetLog(index uint64, log *raft.Log) error {
	if s.failsRead.Swap(false) {
		return errors.New("input/output error")
	}
	return s.Store.GetLog(index, log)
}
