package findings

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// verifyLeader fixes the size of the quorum and the peers that it asks as it begins.
func TestVerifyLeaderWaitsForARemovedMember(t *testing.T) {
	run(t, "VV", defaults, func(c *cluster) {
		c.partition()
		time.Sleep(10 * time.Millisecond)
		answer := make(chan error, 1)
		go func() { answer <- c.nodes[0].VerifyLeader().Error() }()
		time.Sleep(10 * time.Millisecond)
		c.must(c.nodes[0].RemoveServer(id(1), 0, 0).Error())
		time.Sleep(time.Minute)
		c.write(0, "a")
		c.harm(len(answer) == 0, "n0 commits, but after a minute VerifyLeader has given %d answers", len(answer))
	})
}

// replaceLeaderUnnoticed transfers the leadership to n1. The network splits as TimeoutNow arrives.
func (c *cluster) replaceLeaderUnnoticed(oldSide []int) {
	c.intercept(func(_, _ int, request any, deliver func() error) error {
		if is[raft.TimeoutNowRequest](request) {
			c.partition(oldSide, []int{1, 2})
			time.Sleep(time.Millisecond)
		}
		return deliver()
	})
	c.nodes[0].LeadershipTransferToServer(id(1), address(1))
	c.await("n1 leads", func() bool { return c.nodes[1].State() == raft.Leader })
}
