package findings

import (
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// requestVote refuses a candidate that is no voter in the receiver's own configuration.
func TestAMajorityWithANewVoterElectsNoLeader(t *testing.T) {
	run(t, "VVVJ", defaults, func(c *cluster) {
		// n3 replaces n1 while n2 is away. Then n0 fails, and n2 comes back.
		c.partition([]int{0, 1, 3})
		c.must(c.nodes[0].AddVoter(id(3), address(3), 0, 0).Error())
		c.must(c.nodes[0].RemoveServer(id(1), 0, 0).Error())
		c.partition([]int{2, 3})
		c.expectNoLeader("n2 and n3 are two of three voters")
	})
}

func (c *cluster) expectNoLeader(although string) {
	c.Helper()
	c.candidate.Store(anyone)
	time.Sleep(10 * time.Minute)
	hasLeader := slices.ContainsFunc(c.nodes, func(n *node) bool { return n.State() == raft.Leader })
	c.harm(!hasLeader, "%s, and have no leader after ten minutes", although)
}
