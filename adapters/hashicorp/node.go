package main

import (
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
	members protocol.Members // as in the call start
	reading map[string]bool
	// Whether the test has asked for a shutdown.
	isToShutDown bool
	// readIndex waits until a read is allowed.
	readIndex func() (uint64, error)
}

func (n *node) Report(out *protocol.Output) {
	n.machine.applyNoOps(n.raft.AppliedIndex())
	term := n.raft.CurrentTerm()
	_, leader := n.raft.LeaderWithID()
	n.status = protocol.Status{
		Role: n.role(term, out.Messages), Term: term, Vote: n.store.voteWrites.last(n.store.Vote).in(term),
		Leader: numberOf(leader), Commit: n.raft.CommitIndex(),
		Members: membersOf(n.raft.GetConfiguration().Configuration()),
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
	// This loses the library's last output, as if its process ended at once. The next call would be
	// too late: if the node's clock stands still, that call may come after it was added again.
	if n.raft.State() == raft.Shutdown && !n.isToShutDown {
		out.Stopped = "the library has shut itself down because of ShutdownOnRemove"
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
