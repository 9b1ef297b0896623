package report

import (
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestALeaderSendsNoEntriesThatASnapshotHasReplaced(t *testing.T) {
	cluster.Run(t, cluster.Options{NonVoters: 1}, func(c *cluster.Cluster) {
		defaults := raft.DefaultConfig()

		// Only n0 has a batch of "x". n1 and n2 commit "a", until their leader can compact those indexes.
		c.Partition([]int{1, 2})
		apply(c.Nodes[0], "x", defaults.MaxAppendEntries)
		leader := c.AwaitLeader(1, 2)
		c.Must(apply(c.Nodes[leader], "a", int(defaults.TrailingLogs)+2*defaults.MaxAppendEntries).Error())
		c.Must(c.Nodes[leader].Snapshot().Error())
		committed := c.Nodes[leader].Applied()

		// n0 installs the snapshot, and becomes the leader.
		c.Partition([]int{0, 1, 2})
		c.Await("n0 has caught up", func() bool { return c.Nodes[0].Applied() == committed })
		time.Sleep(20 * time.Second) // lets n0's replication of its first term end
		c.Transfer(leader, 0)
		c.AwaitLeader(0)

		// n3 returns. Before it gets a snapshot, the node with the whole log takes over.
		c.Intercept(func(_, _ int, request any, deliver func() error) error {
			if cluster.Is[raft.InstallSnapshotRequest](request) {
				return cluster.ErrLost
			}
			return deliver()
		})
		c.Partition([]int{0, 1, 2, 3})
		time.Sleep(time.Second)
		other := 3 - leader
		c.Transfer(0, other)
		c.Write(c.AwaitLeader(other), "b")
		c.Await("n3 has caught up", func() bool { return strings.HasSuffix(c.Nodes[3].Applied(), "b") })
		c.Intercept(nil)
		time.Sleep(time.Minute)
		if own := c.Nodes[3].Applied(); own != c.Nodes[other].Applied() {
			c.Errorf("n3 has applied %d commands that were never committed, and lacks %d committed ones",
				strings.Count(own, "x"), len(committed)-strings.Count(own, "a"))
		}
	})
}

func apply(node *cluster.Node, command string, times int) (last raft.Future) {
	for range times {
		last = node.Apply([]byte(command), 0)
	}
	return last
}
