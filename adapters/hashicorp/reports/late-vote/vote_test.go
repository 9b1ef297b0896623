package report

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestATermHasOneLeader(t *testing.T) {
	// With equal timeouts, it is left to chance whether n2 is elected before n1 campaigns again.
	patient := func(config *raft.Config) {
		if config.LocalID == "1" {
			config.ElectionTimeout = 8 * time.Second
		}
	}
	cluster.Run(t, cluster.Options{Configure: patient}, func(c *cluster.Cluster) {
		// n1 campaigns, and the votes for it are delayed. All that it hears from n2 is one heartbeat.
		var hasHeard atomic.Bool
		votesArrive := make(chan struct{})
		c.Intercept(func(from, to int, request any, deliver func() error) error {
			switch {
			case from == 1 && cluster.Is[raft.RequestVoteRequest](request):
				err := deliver()
				<-votesArrive
				return err
			case from == 0 && cluster.Is[raft.RequestPreVoteRequest](request), from == 1 && to == 2:
				return cluster.ErrLost
			case from == 2 && to == 1 && (!cluster.IsHeartbeat(request) || hasHeard.Swap(true)):
				return cluster.ErrLost
			}
			return deliver()
		})
		c.Transfer(0, 1)
		c.Write(c.AwaitLeader(2), "a")
		c.Await("n1 follows n2", func() bool { return c.Nodes[1].State() == raft.Follower })

		close(votesArrive)
		time.Sleep(50 * time.Millisecond)
		if one, two := c.Nodes[1], c.Nodes[2]; one.State() == raft.Leader && one.CurrentTerm() == two.CurrentTerm() {
			c.Write(1, "x")
			c.Errorf("n1 and n2 lead term %d; n1 has applied %q, and n2 has applied %q", one.CurrentTerm(), one.Applied(), two.Applied())
		}
	})
}
