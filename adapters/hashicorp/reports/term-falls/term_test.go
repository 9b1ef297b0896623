package report

import (
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestAnAcknowledgedWriteSurvivesARacingHeartbeat(t *testing.T) {
	open := func(folder string) (cluster.Store, error) {
		bolt, err := cluster.Bolt(folder)
		return &store{Store: bolt}, err
	}
	cluster.Run(t, cluster.Options{Open: open}, func(c *cluster.Cluster) {
		// n2 misses n1's election. n1's first heartbeat reaches it while it stores the term of n0's vote request.
		disk := c.Nodes[2].Store.(*store)
		disk.voteWrites, disk.hasVoted = make(chan struct{}), make(chan struct{})
		disk.voteTerm.Store(c.Nodes[2].CurrentTerm() + 2)
		var n0Campaigns, n2IsAsked atomic.Bool
		c.Intercept(func(from, to int, request any, deliver func() error) error {
			isVote := cluster.Is[raft.RequestVoteRequest](request)
			switch {
			case cluster.Is[raft.TimeoutNowRequest](request):
				n0Campaigns.Store(to == 0)
			case from == 0 && to == 2 && isVote && !n2IsAsked.Swap(true):
				defer close(disk.hasVoted)
			case from == 1 && to == 2 && cluster.IsHeartbeat(request):
				<-disk.voteWrites
			case from == 1 && to == 2 && !isVote:
				<-disk.hasVoted
				time.Sleep(time.Millisecond)
			case to == 2, n0Campaigns.Load():
				return cluster.ErrLost
			}
			return deliver()
		})
		c.Transfer(0, 1)
		time.Sleep(250 * time.Millisecond) // a heartbeat to n2 is now on its way
		c.Transfer(1, 0)

		// n2 has voted for n0, and so must not help n1 to commit.
		time.Sleep(3 * time.Second)
		if c.Nodes[1].Apply([]byte("a"), 0).Error() != nil {
			return
		}
		c.Partition([]int{0, 2})
		c.Intercept(nil)
		leader := c.AwaitLeader(0, 2)
		c.Write(leader, "b")
		if state := c.Nodes[leader].Applied(); state != "ab" {
			c.Errorf(`"a" and "b" were acknowledged, but the leader n%d has applied %q`, leader, state)
		}
	})
}

// store lets a write of an earlier term begin during the write of voteTerm, and end after it.
type store struct {
	cluster.Store
	voteTerm             atomic.Uint64
	voteWrites, hasVoted chan struct{}
	heartbeatWrites      atomic.Bool
}

func (s *store) SetUint64(key []byte, term uint64) error {
	if string(key) != "CurrentTerm" {
		return s.Store.SetUint64(key, term)
	}
	if s.voteTerm.CompareAndSwap(term, 0) && term != 0 {
		close(s.voteWrites)
		// Not time.Sleep: synctest's clock stands still while a heartbeat waits for a lock, as after a fix.
		for turns := 0; turns < 20_000_000 && !s.heartbeatWrites.Load(); turns++ {
			runtime.Gosched()
		}
	} else if s.hasVoted != nil {
		s.heartbeatWrites.Store(true)
		<-s.hasVoted
	}
	return s.Store.SetUint64(key, term)
}
