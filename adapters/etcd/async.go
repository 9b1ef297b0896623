//go:build !v3.5.4

package main

import (
	"flag"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/protocol"
)

var (
	isAlwaysAsync = flag.Bool("async", false, "use asynchronous storage writes on all nodes")
	stepsDown     = flag.Bool("step-down-on-removal", true, "set Config.StepDownOnRemoval")
)

// declare adds what version 3.5.4 does not have.
func declare(about *protocol.About) {
	about.Can = append(about.Can, "forget-leader", "slow-apply")
	if *stepsDown {
		about.Contract.RemovedLeader = "steps-down"
	}
	async := protocol.SettingRange{Name: "asyncWrites", Max: 1}
	if *isAlwaysAsync {
		async.Min, async.Usual = 1, 1
		about.Name += " with asynchronous writes"
		about.Can = append(about.Can, "concurrent-writes")
		about.Contract.Applies = "after-write"
	}
	about.Settings = append(about.Settings, async, protocol.SettingRange{Name: "maxInflightBytes", Max: sizeMax})
}

// configure sets what declare has added.
func (n *node) configure(config *raft.Config, call *protocol.Call) {
	n.isAsync = call.Setting("asyncWrites") == 1
	config.AsyncStorageWrites = n.isAsync
	config.StepDownOnRemoval = *stepsDown
	if bytes := uint64(call.Setting("maxInflightBytes")); bytes > 0 {
		config.MaxInflightBytes = max(bytes, config.MaxSizePerMsg) // the library demands it
	}
}

// stateToStore is in a message to the host if writes are asynchronous.
func (n *node) stateToStore() hardState {
	if !n.isAsync {
		return n.ready.HardState
	}
	state := &pb.HardState{}
	for _, m := range n.ready.Messages {
		if value(m.To) == raft.LocalAppendThread {
			state.Term, state.Vote, state.Commit = m.Term, m.Vote, m.Commit
		}
	}
	return field(state)
}

// split finds the messages that asynchronous writes send after a write, or after the application of
// entries. Some of them are for the node itself.
func split(messages []message) (now, afterWrite, afterApply []message) {
	for _, m := range messages {
		switch value(m.To) {
		case raft.LocalAppendThread:
			afterWrite = m.Responses
		case raft.LocalApplyThread:
			afterApply = m.Responses
		default:
			now = append(now, m)
		}
	}
	return now, afterWrite, afterApply
}
