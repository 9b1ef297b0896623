// Runs nodes of hashicorp/raft in Whitewater, through the library's public API.
package main

import (
	_ "embed"
	"io"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

//go:embed go.mod
var goMod string

func main() {
	goroutines.Run(protocol.About{
		Protocol:     5,
		FailOn:       "convention",
		AdapterFiles: []string{"*.go"},
		Name:         "hashicorp raft",
		Version:      protocol.VersionOf(goMod, "github.com/hashicorp/raft"),
		Can: []string{
			"changes", "learners", "transfer", "reads", "snapshots", "lost-messages", "slow-apply",
			"write-errors", "read-errors", "late-write-errors", "snapshot-errors", "start-errors", "shutdown",
			"reported-configuration",
		},
		Options: []string{"preVote", "batchEntriesMax"},
		Fixed:   map[string]bool{"checkQuorum": true},
		Settings: []protocol.SettingRange{
			{Name: "trailingLogs", Max: 20, Usual: 2},
			{Name: "commitTimeoutMilliseconds", Min: 50, Max: 200, Usual: 50},
			{Name: "batchApplyCh", Max: 1},
			{Name: "barrierReads", Max: 1},
			{Name: "restoreCommittedLogs", Max: 1, Scripted: true},
			{Name: "monotonicLogs", Max: 1, Shared: true},
			{Name: "batchingFsm", Max: 1, Usual: 1},
			{Name: "pipeline", Max: 1, Usual: 1},
			{Name: "heartbeatFastPath", Max: 1, Usual: 1},
			{Name: "shutdownOnRemove", Max: 1},
			{Name: "liveBootstrap", Max: 1},
			{Name: "notifyCh", Max: 1},
			{Name: "readsBeforeError", Max: 2},
		},
		Added: []protocol.Addition{
			{Name: "shutdownOnRemove", Edition: "0.9"},
			{Name: "liveBootstrap", Edition: "0.9"},
			{Name: "notifyCh", Edition: "0.9"},
			{Name: "readsBeforeError", Edition: "0.9"},
		},
		Operations: operations,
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
func configOf(host *goroutines.Host, call *protocol.Call) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, _ = namesOf(host.ID)
	config.PreVoteDisabled = !call.Options.PreVote
	config.MaxAppendEntries = min(call.Options.BatchEntriesMax, 1024) // the most that the library allows
	config.LeaderLeaseTimeout = config.HeartbeatTimeout
	config.TrailingLogs = uint64(call.Setting("trailingLogs"))
	config.CommitTimeout = time.Duration(call.Setting("commitTimeoutMilliseconds")) * time.Millisecond
	config.BatchApplyCh = call.Setting("batchApplyCh") == 1
	config.RestoreCommittedLogs = call.Setting("restoreCommittedLogs") == 1
	config.ShutdownOnRemove = call.Setting("shutdownOnRemove") == 1
	config.Logger = hclog.NewNullLogger()
	if host.Log != io.Discard {
		config.Logger = hclog.New(&hclog.LoggerOptions{Output: host.Log, Level: hclog.Debug, DisableTime: true})
	}
	return config
}
