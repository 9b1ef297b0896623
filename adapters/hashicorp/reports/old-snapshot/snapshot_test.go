package report

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"reports/cluster"
)

// The default of 10,240 would only need that many more entries.
func shortLog(config *raft.Config) { config.TrailingLogs = 2 }

func TestTheFSMDoesNotGoBack(t *testing.T) {
	cluster.Run(t, cluster.Options{Configure: shortLog}, func(c *cluster.Cluster) {
		deliverSnapshotLate(c)
		time.Sleep(10 * time.Second)
		if state := c.Nodes[2].Applied(); state != "abcd" {
			c.Errorf(`n2 had applied "abcd", and ten seconds later it has %q`, state)
		}
	})
}

func TestAnAcknowledgedWriteSurvivesWithRaftWAL(t *testing.T) {
	// Segments are tiny, so that a short log can be compacted.
	open := func(folder string) (cluster.Store, error) { return wal.Open(folder, wal.WithSegmentSize(128)) }
	cluster.Run(t, cluster.Options{Configure: shortLog, Open: open}, func(c *cluster.Cluster) {
		deliverSnapshotLate(c)
		c.Partition([]int{1, 2})
		c.Restart(2)
		leader := c.AwaitLeader(1, 2)
		c.Write(leader, "e")
		if state := c.Nodes[leader].Applied(); state != "abcde" {
			c.Errorf(`"abcde" was acknowledged, but the leader has applied %q`, state)
		}
	})
}

func deliverSnapshotLate(c *cluster.Cluster) {
	// n2 falls behind, and n0 compacts its log.
	c.Partition([]int{0, 1})
	c.Write(0, "abc")
	c.Must(c.Nodes[0].Snapshot().Error())

	// The first InstallSnapshot is delayed until n0 has given up on it. The retry succeeds.
	var late atomic.Pointer[func() error]
	c.Intercept(func(_, _ int, request any, deliver func() error) error {
		if cluster.Is[raft.InstallSnapshotRequest](request) && late.CompareAndSwap(nil, &deliver) {
			return cluster.ErrLost
		}
		return deliver()
	})
	c.Partition([]int{0, 1, 2})
	c.Await("n2 installs the snapshot", func() bool { return late.Load() != nil && c.Nodes[2].Applied() == "abc" })

	// n0 commits "d" with n2 alone. Then the first InstallSnapshot arrives.
	c.Partition([]int{0, 2})
	c.Write(0, "d")
	c.Await("n2 applies d", func() bool { return c.Nodes[2].Applied() == "abcd" })
	c.Must((*late.Load())())
}
