// Runs nodes of hashicorp/raft in Whitewater, through the library's public API.
package main

import (
	"flag"
	"io"
	"runtime/debug"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

var (
	trailingLogs = flag.Uint64("trailing-logs", 2, "the library's TrailingLogs")
	hasFastPath  = flag.Bool("fast-path", true, "serve heartbeats beside the main loop, as NetworkTransport does")
)

func main() {
	flag.Parse()
	goroutines.Run(protocol.About{
		Name:    "hashicorp raft",
		Version: version(),
		Can:     []string{"changes", "learners", "transfer", "reads", "snapshots", "lost-messages"},
		Options: []string{"preVote", "batchEntriesMax"},
		Fixed:   map[string]bool{"checkQuorum": true},
		Contract: &protocol.Contract{
			Configuration:        "append",
			FirstEntry:           "members",
			Snapshots:            "library",
			RPCTimeout:           13, // rpcTimeout, and the library's longest back-off of 10.24 seconds
			HeartbeatsPerTimeout: 5,
		},
	}, start)
}

// configOf keeps the library's defaults where it can. README.md gives the reason for each change.
func configOf(host *goroutines.Host, options protocol.Options) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, _ = namesOf(host.ID)
	config.PreVoteDisabled = !options.PreVote
	config.MaxAppendEntries = min(options.BatchEntriesMax, 1024) // the most that the library allows
	config.LeaderLeaseTimeout = config.HeartbeatTimeout
	config.TrailingLogs = *trailingLogs
	config.ShutdownOnRemove = false
	config.Logger = hclog.NewNullLogger()
	if host.Log != io.Discard {
		config.Logger = hclog.New(&hclog.LoggerOptions{Output: host.Log, Level: hclog.Debug, DisableTime: true})
	}
	return config
}

// version is the version of the library in this program.
func version() string {
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if module.Path == "github.com/hashicorp/raft" {
			return strings.TrimPrefix(module.Version, "v")
		}
	}
	return "unknown"
}
