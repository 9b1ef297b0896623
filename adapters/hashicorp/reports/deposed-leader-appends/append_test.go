package report

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestNodesApplyTheSameCommands(t *testing.T) {
	cluster.Run(t, cluster.Options{}, func(c *cluster.Cluster) {
		// A transfer times out, because its TimeoutNow is delayed. n0 goes on leading.
		late := make(chan func() error, 1)
		c.Intercept(func(_, _ int, request any, deliver func() error) error {
			if cluster.Is[raft.TimeoutNowRequest](request) {
				late <- deliver
				return cluster.ErrLost
			}
			return deliver()
		})
		c.Transfer(0, 1)
		time.Sleep(2 * time.Second)

		// TimeoutNow arrives, and n2 elects n1. The first that n0 hears of this is a heartbeat, and a
		// client calls Apply on n0 right after that heartbeat.
		done := make(chan struct{})
		c.Intercept(func(from, to int, request any, deliver func() error) error {
			if from != 0 && to != 0 {
				return deliver()
			}
			if from == 1 && cluster.IsHeartbeat(request) {
				err := deliver()
				c.Nodes[0].Apply([]byte("x"), 0)
				c.Intercept(nil)
				close(done)
				return err
			}
			return cluster.ErrLost
		})
		c.Must((<-late)())
		<-done

		c.Write(c.AwaitLeader(1), "a")
		time.Sleep(10 * time.Second)
		if old, now := c.Nodes[0].Applied(), c.Nodes[1].Applied(); old != now {
			c.Errorf("n0 has applied %q, and n1 has applied %q", old, now)
		}
	})
}
