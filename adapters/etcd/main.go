// Runs nodes of etcd's raft in Whitewater.
package main

import (
	_ "embed"
	"flag"

	"whitewater/protocol"
)

// sizeMax is the highest limit in bytes that is worth testing. A command has about 20.
const sizeMax = 400

var withLog = flag.Bool("log", false, "write the library's log to standard error")

//go:embed go.mod
var goMod string

func main() {
	flag.Parse()
	about := protocol.About{
		Protocol:     5,
		FailOn:       "convention",
		AdapterFiles: []string{"*.go"},
		Name:         "etcd raft",
		Version:      protocol.VersionOf(goMod, "go.etcd.io/etcd/raft/v3", "go.etcd.io/raft/v3"),
		Can: []string{
			"campaign", "timeouts", "changes", "joint-consensus", "learners", "transfer", "reads",
			"snapshots", "progress", "forced-campaigns", "exact-leader", "explicit-joint",
			"durable-state-machine", "read-errors", "start-errors", "unreachable-peers", "aborted-transfers",
			"reported-configuration",
		},
		Options: []string{
			"electionTimeoutTicksMax", "preVote", "checkQuorum", "batchSizeMax", "inflightMax",
			"leaseReads",
		},
		// The library's limits are off at 0.
		Settings: []protocol.SettingRange{
			{Name: "maxCommittedSizePerReady", Max: sizeMax},
			{Name: "maxUncommittedEntriesSize", Max: sizeMax},
			{Name: "forwarding", Max: 1},
			{Name: "oldChanges", Max: 1},
			{Name: "slowSnapshots", Max: 1},
		},
		Operations: []protocol.Operation{{Name: "updateMember"}, {Name: "status"}},
		WriteOrder: "entries-first",
		Contract: &protocol.Contract{
			Configuration: "apply",
			Applies:       "during-write",
			RemovedLeader: "keeps-leading",
			IDs:           "never-reused",
		},
	}
	declare(&about)
	protocol.Run(about, start)
}
