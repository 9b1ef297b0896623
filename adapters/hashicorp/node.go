package main

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

type node struct {
	*transport
	host    *goroutines.Host
	raft    *raft.Raft
	store   *store
	machine *machine
	status  protocol.Status
	reading map[string]bool
	// readIndex waits until a read is allowed.
	readIndex func() (uint64, error)
}

func start(host *goroutines.Host, call *protocol.Call) (goroutines.Library, error) {
	config, store := configOf(host, call), openStore(host, call)
	n := &node{host: host, store: store, machine: newMachine(host, store), reading: map[string]bool{}}
	n.transport = &transport{
		host: host, rpcs: make(chan raft.RPC),
		hasPipeline: call.Setting("pipeline") == 1, hasFastPath: call.Setting("heartbeatFastPath") == 1,
	}
	var fsm raft.FSM = n.machine
	if call.Setting("batchingFsm") == 1 {
		fsm = batchingMachine{n.machine}
	}
	n.readIndex = n.verifiedIndex
	if call.Setting("barrierReads") == 1 {
		n.readIndex = n.barrierIndex
	}
	store.onReceived = func() { n.machine.hurry(n.raft.AppliedIndex()) }
	if !call.Joins {
		err := raft.BootstrapCluster(config, store, store, store, n.transport, configurationOf(call.Members))
		if err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
			stopAfterStorageError(host, err)
			return nil, err
		}
	}
	var err error
	if n.raft, err = raft.NewRaft(config, fsm, store, store, store, n.transport); err != nil {
		stopAfterStorageError(host, err)
		panic(err) // a refusal would skip the test
	}
	store.hasStarted = true
	return n, nil
}

// stopAfterStorageError ends a start that an injected error has failed. The library does not always
// quote that error.
func stopAfterStorageError(host *goroutines.Host, err error) {
	if len(host.Out.Raised) > 0 {
		panic(fmt.Errorf("%w (%w)", err, protocol.ErrStorage))
	}
}

func (n *node) Report(out *protocol.Output) {
	n.machine.applyNoOps(n.raft.AppliedIndex())
	term := n.raft.CurrentTerm()
	_, leader := n.raft.LeaderWithID()
	n.status = protocol.Status{
		Role: n.role(term, out.Messages), Term: term, Vote: n.store.voteWrites.last(n.store.Vote).in(term),
		Leader: numberOf(leader), Commit: n.raft.CommitIndex(),
	}
	out.Status = &n.status
	for i := range out.Messages {
		if out.Messages[i].Kind == "timeout-now" { // the library's has no term
			out.Messages[i].Term = term
		}
	}
	if n.host.Log != io.Discard {
		out.View = n.view()
	}
}

// role tells apart what the library calls Candidate: a node that asks for pre-votes, one that has
// raised its term, and one that is only about to. A heartbeat can raise the term of any of them.
func (n *node) role(term uint64, sent []protocol.Message) string {
	switch n.raft.State() {
	case raft.Leader:
		return "leader"
	case raft.Follower, raft.Shutdown:
		return "follower"
	}
	for _, message := range sent {
		switch message.Kind {
		case "pre-vote-request":
			return "pre-candidate"
		case "vote-request":
			return "candidate"
		}
	}
	switch {
	case term != n.status.Term && term != n.heardTerm:
		return "candidate"
	case n.status.Role == "leader":
		return "follower"
	}
	return n.status.Role
}

func (n *node) view() string {
	stats := n.raft.Stats()
	fields := []string{
		"state", "term", "last_log_index", "last_log_term", "commit_index", "applied_index",
		"last_snapshot_index", "latest_configuration",
	}
	for i, name := range fields {
		fields[i] += "=" + stats[name]
	}
	return strings.Join(fields, " ")
}
