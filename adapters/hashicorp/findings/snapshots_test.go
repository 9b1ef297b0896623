package findings

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// With the default of 10,240, these stories need as many more entries.
func shortLogs(config *raft.Config) { config.TrailingLogs = 2 }

// leaveUncommitted cuts the leader n0 off with entries that only it has, and elects n1.
func (c *cluster) leaveUncommitted(commands ...string) {
	c.partition([]int{1, 2})
	for _, command := range commands {
		c.nodes[0].Raft.Apply([]byte(command), 0)
	}
	c.elect(1)
}

// installSnapshot keeps entries that conflict with the snapshot.
func TestAFollowerInstallsTheSameSnapshotForEver(t *testing.T) {
	run(t, "VVV", shortLogs, func(c *cluster) {
		c.leaveUncommitted("V", "W", "X", "Y", "Z")
		c.write(1, "a", "b", "c")
		c.must(c.nodes[1].Raft.Snapshot().Error())
		c.write(1, "d")
		c.heal()
		time.Sleep(time.Minute)
		n := c.nodes[0]
		c.harm(n.applied() != "abcd" && n.restores.Load() > 100,
			"after a minute, n0 has installed %d snapshots, and has %q of \"abcd\"", n.restores.Load(), n.applied())
	})
}

// appendEntries looks for the previous entry in the log, also if the snapshot ends with it.
func TestOneLostResponseAfterASnapshotStopsAFollower(t *testing.T) {
	run(t, "VVV", defaults, func(c *cluster) {
		c.partition([]int{0, 1})
		for range raft.DefaultConfig().TrailingLogs {
			c.nodes[0].Raft.Apply(nil, 0)
		}
		c.write(0, "")
		c.must(c.nodes[0].Raft.Snapshot().Error())
		c.heal()
		n := c.nodes[2]
		c.await("n2 installs the snapshot", func() bool { return n.restores.Load() == 1 })
		var isLost atomic.Bool
		c.intercept(func(_, to int, request any, deliver func() error) error {
			err := deliver()
			if to == 2 && hasEntries(request) && !isLost.Swap(true) {
				return errLost
			}
			return err
		})
		c.write(0, "a")
		time.Sleep(time.Minute)
		c.harm(n.applied() == "" && n.restores.Load() > 2,
			"after a minute, n2 has installed %d snapshots, and has %q of \"a\"", n.restores.Load(), n.applied())
	})
}

// The same defect, where only the follower has compacted its log.
func TestAFollowerRefusesWhatItsSnapshotCovers(t *testing.T) {
	run(t, "VVV", shortLogs, func(c *cluster) {
		c.intercept(func(_, to int, _ any, deliver func() error) error {
			if err := deliver(); to != 2 {
				return err
			}
			return errLost
		})
		c.write(0, "a", "b", "c")
		n := c.nodes[2]
		c.await("n2 applies", func() bool { return n.applied() == "abc" })
		c.must(n.Raft.Snapshot().Error())
		c.heal()
		c.write(0, "d")
		time.Sleep(time.Minute)
		c.harm(n.applied() == "abc", "after a minute, n2 has %q of \"abcd\"", n.applied())
	})
}

func hasEntries(request any) bool {
	q, ok := request.(*raft.AppendEntriesRequest)
	return ok && len(q.Entries) > 0
}
