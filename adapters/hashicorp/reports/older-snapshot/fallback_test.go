package report

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"reports/cluster"
)

func TestAnAcknowledgedWriteSurvivesADamagedSnapshot(t *testing.T) {
	noTrailingLogs := func(config *raft.Config) { config.TrailingLogs = 0 }
	cluster.Run(t, cluster.Options{Configure: noTrailingLogs}, func(c *cluster.Cluster) {
		writeAndSnapshot := func(letter string) {
			c.Write(0, letter)
			time.Sleep(200 * time.Millisecond)
			c.Must(c.Nodes[1].Snapshot().Error())
		}
		// n1 has one snapshot with "a", and one with "ab". n2 misses "b".
		writeAndSnapshot("a")
		c.Partition([]int{0, 1})
		writeAndSnapshot("b")

		// The newer snapshot no longer matches its checksum.
		files, err := filepath.Glob(filepath.Join(c.Nodes[1].Folder(), "snapshots", "*", "state.bin"))
		c.Must(err)
		for _, file := range files {
			state, err := os.ReadFile(file)
			c.Must(err)
			if string(state) == "ab" {
				c.Must(os.WriteFile(file, []byte("??"), 0o600))
			}
		}
		c.Partition([]int{1, 2})
		if c.TryRestart(1) != nil {
			return // a node that does not start loses nothing
		}

		leader := c.AwaitLeader(1, 2)
		c.Write(leader, "c")
		if state := c.Nodes[leader].Applied(); state != "abc" {
			c.Errorf(`"a", "b" and "c" were acknowledged, but the leader has applied %q`, state)
		}
	})
}
