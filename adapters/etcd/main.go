// Runs nodes of etcd's raft in Whitewater.
package main

import (
	"flag"
	"runtime/debug"
	"strings"

	"go.etcd.io/raft/v3"

	"whitewater/protocol"
)

var withLog = flag.Bool("log", false, "write the log of the library to standard error")

func main() {
	flag.Parse()
	about := protocol.About{
		Protocol: 2,
		Name:     "etcd raft",
		Version:  version(),
		Can: []string{
			"campaign", "timeouts", "changes", "joint-consensus", "learners", "transfer", "reads",
			"snapshots", "progress", "forced-campaigns", "exact-leader",
		},
		Options: []string{
			"electionTimeoutTicksMax", "preVote", "checkQuorum", "batchSizeMax", "inflightMax",
			"leaseReads",
		},
		Contract: &protocol.Contract{
			Configuration: "apply",
			Applies:       "during-write",
			RemovedLeader: removedLeader,
			IDs:           "never-reused",
		},
	}
	if _, ok := any(&raft.RawNode{}).(forgetter); ok {
		about.Can = append(about.Can, "forget-leader")
	}
	if *isAsync {
		about.Name += " with asynchronous writes"
		about.Contract.Applies = "after-write"
	}
	protocol.Run(about, start)
}

// version is the version of the library in this program.
func version() string {
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if strings.HasSuffix(module.Path, "/raft/v3") && module.Replace == nil {
			return strings.TrimPrefix(module.Version, "v")
		}
	}
	return "unknown"
}
