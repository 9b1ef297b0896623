package report

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestANonVoterDoesNotConfirmTheLeader(t *testing.T) {
	cluster.Run(t, cluster.Options{NonVoters: 1}, func(c *cluster.Cluster) {
		c.Write(0, "a")
		readFromDeposedLeader(c, []int{0, 3}, "only a non-voter responded")
	})
}

func TestAnEarlierResponseDoesNotConfirmTheLeader(t *testing.T) {
	cluster.Run(t, cluster.Options{}, func(c *cluster.Cluster) {
		c.Write(0, "a")
		c.Intercept(func(from, to int, _ any, deliver func() error) error {
			if from == 0 && to == 2 {
				defer time.Sleep(300 * time.Millisecond) // the response is slow
			}
			return deliver()
		})
		time.Sleep(200 * time.Millisecond)
		readFromDeposedLeader(c, []int{0}, "only an earlier request was answered")
	})
}

// The leadership moves from n0 to n1, and the network splits as TimeoutNow arrives, so n0 does not notice.
func readFromDeposedLeader(c *cluster.Cluster, oldSide []int, although string) {
	c.Intercept(func(_, _ int, request any, deliver func() error) error {
		if cluster.Is[raft.TimeoutNowRequest](request) {
			c.Partition(oldSide, []int{1, 2})
			time.Sleep(time.Millisecond)
		}
		return deliver()
	})
	c.Transfer(0, 1)
	c.Write(c.AwaitLeader(1), "b")
	if err := c.Nodes[0].VerifyLeader().Error(); err == nil {
		c.Errorf("stale read of %q after %q: VerifyLeader succeeded although %s", c.Nodes[0].Applied(), c.Nodes[1].Applied(), although)
	}
}
