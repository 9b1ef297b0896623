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

// runFollower never campaigns without a vote in the latest configuration, even if that is not
// committed. Section 4.2.2 of the thesis has this example.
func TestAnInterruptedRemovalOfTheLeaderLeavesNone(t *testing.T) {
	run(t, "VV", defaults, func(c *cluster) {
		c.partition()
		c.nodes[0].RemoveServer(id(0), 0, 0)
		time.Sleep(time.Second)
		c.heal()
		c.expectNoLeader("both nodes run and are connected")
	})
}

// NewRaft looks for members only after the entries that RestoreCommittedLogs has applied.
func TestRestoringCommittedLogsLosesTheMembers(t *testing.T) {
	run(t, "VVV", func(config *raft.Config) { config.RestoreCommittedLogs = true }, func(c *cluster) {
		c.write(0, "a", "b")
		time.Sleep(time.Second)
		c.write(0, "c")
		time.Sleep(time.Second)
		for i := range c.nodes {
			c.restart(i)
		}
		c.expectNoLeader("all three nodes have restarted with their disks")
	})
}

// appendEntries leaves the target of a transfer a candidate, but notes its leader. runCandidate never
// clears that, and requestPreVote refuses whoever is not that leader.
func TestACandidateRefusesPreVotesForALeaderThatIsGone(t *testing.T) {
	run(t, "VVV", defaults, func(c *cluster) {
		late := make(chan func() error, 1)
		c.intercept(func(from, to int, request any, deliver func() error) error {
			if is[raft.TimeoutNowRequest](request) && to == 2 {
				late <- deliver
				return errLost
			}
			if is[raft.RequestVoteRequest](request) && (from == 2 || to == 2) || to == 2 && hasEntries(request) {
				return errLost
			}
			return deliver()
		})
		// The order to n2 is delayed, so n1 takes over, and both campaign in the same term.
		c.transfer(0, 2)
		c.partition([]int{0, 1})
		c.transfer(0, 1)
		c.must((<-late)())
		c.partition([]int{0, 1, 2})
		c.await("n2 hears from n1", func() bool { return c.nodes[2].Leader() == address(1) })

		c.partition([]int{0, 2})
		c.rule.Store(nil)
		c.expectNoLeader("n0 and n2 are two of three voters")
	})
}

func (c *cluster) expectNoLeader(although string) {
	c.Helper()
	c.candidate.Store(anyone)
	time.Sleep(10 * time.Minute)
	hasLeader := slices.ContainsFunc(c.nodes, func(n *node) bool { return n.State() == raft.Leader })
	c.harm(!hasLeader, "%s, and have no leader after ten minutes", although)
}

// transfer gives a transfer the time that it needs, whether or not it succeeds.
func (c *cluster) transfer(from, to int) {
	c.nodes[from].LeadershipTransferToServer(id(to), address(to))
	time.Sleep(100 * time.Millisecond)
}

// heartbeat takes every response for contact, and does not look at its term.
func TestRefusedHeartbeatsKeepAReplacedLeader(t *testing.T) {
	run(t, "VVV", defaults, func(c *cluster) {
		// After n2 was away, replication to it pauses for up to ten seconds, but heartbeats do not.
		c.partition([]int{0, 1})
		time.Sleep(12 * time.Second)
		c.heal()
		time.Sleep(time.Second)
		c.replaceLeaderUnnoticed([]int{0, 2})
		time.Sleep(5 * time.Second)
		c.harm(c.nodes[0].State() == raft.Leader, "ten leases after all others have left its term, n0 is a %v", c.nodes[0].State())
	})
}

// leadershipTransfer sends on triggerDeferErrorCh without watching stopCh. If the channel is full
// when replication ends, the transfer stays in progress until the node restarts.
func TestALeaderRefusesAllCommandsAfterTwoFailedTransfers(t *testing.T) {
	run(t, "VVV", defaults, func(c *cluster) {
		c.intercept(func(from, to int, request any, deliver func() error) error {
			if from == 0 && to == 2 && hasEntries(request) {
				time.Sleep(9 * time.Second)
			}
			return deliver()
		})
		c.write(0, "a")
		for range 2 {
			c.transfer(0, 2)
			time.Sleep(time.Second)
		}
		c.partition([]int{1, 2})
		c.elect(1)
		c.heal()
		time.Sleep(time.Minute)
		c.transfer(1, 0)
		time.Sleep(time.Minute)
		err := c.nodes[0].Raft.Apply([]byte("b"), 0).Error()
		c.harm(err == raft.ErrLeadershipTransferInProgress, "a minute after n0 was elected again, Apply returns: %v", err)
	})
}
